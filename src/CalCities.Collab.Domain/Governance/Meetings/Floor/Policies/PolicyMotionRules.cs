using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Motions that add, amend or repeal a policy, and what their votes mean outside the meeting.</summary>
public static class PolicyMotionRules
{
    public static readonly Refusal NotHere = new("NoPolicyOnThisItem",
        "A change to the policy book is moved in a policy committee or the Board, on an item without a bill, minutes or a resolution.");

    public static bool Allows(Session session, ItemText? item, MotionKind kind)
    {
        if (!Allows(item) || !Parliamentarian.TakesPositions(session) || session.Business.IsOnCalendar)
            return false;
        var amended = session.Business.Motions.LastOrDefault(motion => motion.Kind != MotionKind.Amend);
        return (kind == MotionKind.Amend ? amended?.Kind : kind) is MotionKind.Main or MotionKind.Substitute;
    }

    internal static bool Allows(ItemText? item) => item is { Bill: null, Resolution: null } && item.Recommends?.Approves is null;

    internal static IEnumerable<MeetingEvent> Changed(MeetingPlan plan, Session before, Session after)
    {
        var (stood, stands) = (Adopted(plan, before), Adopted(plan, after));
        return
        [
            .. from was in stood where !stands.Exists(now => IsSameMotion(was, now)) select was with { Stands = false },
            .. from now in stands.Except(stood)
               select now with { IsRestated = stood.Exists(was => IsSameMotion(was, now) && was.Words == now.Words) },
        ];
    }

    private static bool IsSameMotion(MeetingEvent.PolicyDecided one, MeetingEvent.PolicyDecided other) =>
        (one.Motion, one.Item, one.Words.Policy?.Book) == (other.Motion, other.Item, other.Words.Policy?.Book);

    /// <summary>A motion that covers several items is still one change, but each item of a consent calendar is its own.</summary>
    private static List<MeetingEvent.PolicyDecided> Adopted(MeetingPlan plan, Session session) =>
    [
        .. from done in session.Results
           where done.Stands && Parliamentarian.TakesPositions(session) && Decisions.Decides(session, done)
           let isCalendar = !done.Motion.Covers.IsEmpty
           let isOneChange = done.Motion.Words.Policy is not null
           from number in isOneChange ? done.Motion.Items.Take(1) : done.Motion.Items
           let item = plan.Subject(number)
           let words = isCalendar ? item?.Text.Recommends : done.Motion.Words
           let isProposal = session.Power == GroupPower.Recommends && words?.Position is not null && Allows(item?.Text)
           where (words?.Policy is not null || isProposal) && done.OutcomeOn(number) == VoteOutcome.Adopted
           let why = done.Apart.FirstOrDefault(apart => apart.Item == number)?.Why ?? done.Why!
           select new MeetingEvent.PolicyDecided(done.Motion.Motion, isOneChange ? 0 : number, plan.Group, plan.GroupName, session.Power,
               words!, why.IsCounted ? FormattableString.Invariant($"{why.Count.Yes}–{why.Count.No}") : "",
               done.Vote.TakenOnPaper ?? done.Vote.Opened, AgendaItem.PolicyCommitteeOf(item?.Source), Stands: true)
           { Proposal = isProposal ? item!.Text.Title : null, IsFromPaper = done.IsFromPaper },
    ];
}
