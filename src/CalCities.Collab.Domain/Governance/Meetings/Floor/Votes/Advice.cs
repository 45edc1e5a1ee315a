using CalCities.Collab.BillNumbers;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A motion on a bill, in the words that were voted on.</summary>
public sealed record AdoptedMotion(int Vote, BillId Bill, string Text)
{
    /// <inheritdoc cref="VoteDone.IsFromPaper" />
    public bool IsFromPaper { get; init; }
}

/// <summary>What a body that takes no positions, such as a division, has adopted on bills. It can send that on as its view.</summary>
internal static class Advice
{
    /// <summary>Only votes that stand: none that was voided or reconsidered.</summary>
    public static ImmutableArray<AdoptedMotion> Of(MeetingPlan plan, Session session) => Parliamentarian.TakesPositions(session) ? [] :
    [
        .. from done in session.Results
           where done.Stands && Parliamentarian.Disposes(session, done.Motion.Kind)
           from number in done.Motion.Items
           let item = plan.Subject(number)?.Text
           let words = done.Motion.Covers.IsEmpty ? done.Motion.Words : item?.Recommends
           where item?.Bill is not null && words is { Position: null } && done.OutcomeOn(number) == VoteOutcome.Adopted
           select new AdoptedMotion(done.Vote.Vote, item!.Bill!.Value, words!.InWords()) { IsFromPaper = done.IsFromPaper },
    ];

    /// <summary>The bills on which something else stands after a vote than before it.</summary>
    public static IEnumerable<MeetingEvent> Changed(MeetingPlan plan, Session before, Session after)
    {
        var (stood, stands) = (Of(plan, before), Of(plan, after));
        return stood.Except(stands).Concat(stands.Except(stood)).Select(motion => motion.Bill).Distinct()
            .Select(bill => new MeetingEvent.AdviceChanged(bill));
    }
}
