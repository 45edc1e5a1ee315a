using System.Diagnostics;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>The minutes: what the clerk corrects in them, and that a later meeting of the same body approves them. Ballots and results are corrected by nobody: the body votes again.</summary>
public sealed partial class MeetingDecider
{
    /// <summary>A meeting in which half of a long record reads otherwise was written by somebody else.</summary>
    public const int MaxCorrections = 500;

    /// <summary>The longest line that the log can say: a motion's words and names around them.</summary>
    private const int MaxWasLength = 3_000;

    private static Decision<MeetingEvent> CorrectLine(Meeting state, MeetingCommand.CorrectLine c, Actor.Person by)
    {
        var minutes = PlanOf(state).Minutes;
        var words = PlainText.Line(c.Words);
        return MeetingRights.Correct.Against(by.Standing.To(PlanOf(state).Group)) is { } refusal ? refusal
            : state is not (Meeting.Sitting or Meeting.Adjourned) ? MeetingRefusals.NoMinutesYet
            : minutes.Approved is not null ? MeetingRefusals.MinutesApproved
            : !minutes.Lines.Contains(c.Line) ? MeetingRefusals.NoSuchLine
            : minutes.Corrected.TryGetValue(c.Line, out var reads) && reads != c.Was ? MeetingRefusals.LineChanged
            : IsBlank(words, MaxWordsLength) || PlainText.Line(c.Was) is not { Length: > 0 and <= MaxWasLength } was ? MeetingRefusals.BadLine
            : words == was ? Decision<MeetingEvent>.Accept()
            : Reason(c.Reason) is not { } reason ? MeetingRefusals.BadReason
            : minutes.Corrections.Length >= MaxCorrections ? MeetingRefusals.TooManyCorrections
            : new MeetingEvent.LineCorrected(c.Line, was, words, reason, Line(state, by));
    }

    /// <summary>A rule of the hub tells what a later meeting adopted.</summary>
    private static Decision<MeetingEvent> SettleMinutes(Meeting state, MeetingCommand command) => (state, command) switch
    {
        (Meeting.Unscheduled, _) => MeetingRefusals.NoSuchMeeting,
        (Meeting.Adjourned m, MeetingCommand.ApproveMinutes c) =>
            c.Group != m.Plan.Group ? MeetingRefusals.OfAnotherGroup
            : m.Plan.Minutes.Approved is { } approved ? (approved.In, approved.Vote) == (c.In, c.Vote) ? Decision<MeetingEvent>.Accept() : MeetingRefusals.MinutesApproved
            : new MeetingEvent.MinutesApproved(c.In, c.Vote, c.Title, c.Adopted, m.Plan.Minutes.Corrections.Count(made => made <= c.Adopted)),
        (Meeting.Adjourned m, MeetingCommand.UndoApproval c) =>
            m.Plan.Minutes.Approved is { } approved && (approved.In, approved.Vote) == (c.In, c.Vote) ? new MeetingEvent.ApprovalUndone(c.In, c.Vote) : Decision<MeetingEvent>.Accept(),
        _ => MeetingRefusals.NoMinutesYet,
    };

    /// <summary>What stands against putting these words before a body, as far as they approve minutes: they must be there, of the same group, and not approved.</summary>
    private static Refusal? NotToApprove(MeetingPlan plan, MotionWords? words, Circumstances given) =>
        words?.Approves is not { } meeting ? null
        : !meeting.IsAcceptable || given.Fact<MeetingFact>(meeting.Stream) is not { HasMinutes: true } told || told.Group != plan.Group ? MeetingRefusals.NoSuchMinutes
        : told.HasApprovedMinutes ? MeetingRefusals.MinutesApproved
        : null;

    /// <summary>An amendment still approves what the motion did that it amends; any other words say so themselves.</summary>
    private static MotionWords Approving(Session session, MotionKind kind, MotionWords words) =>
        kind == MotionKind.Amend ? words with { Approves = session.Top?.Words.Approves } : words;

    /// <summary>Only a motion of substance approves minutes, and only those that its item is about.</summary>
    private static bool ApprovesOthers(Meeting.Sitting m, MotionKind kind, MotionWords words) =>
        words.Approves is { } meeting && kind != MotionKind.Amend && (kind is not (MotionKind.Main or MotionKind.Substitute) || ItemsMinutes(m.Plan, m.Session.Item) != meeting);

    private static MeetingId? ItemsMinutes(MeetingPlan plan, int? item) => item is { } number ? plan.Find(number)?.Text.Recommends?.Approves : null;

    /// <summary>The minutes that stand adopted by the votes of a meeting, with the item and vote that did it.</summary>
    private static IEnumerable<(MeetingId Of, int Item, int Vote)> Adopted(MeetingPlan plan, Session session) =>
        from done in session.Results
        where done is { Stands: true, Why.Outcome: VoteOutcome.Adopted } && Parliamentarian.Disposes(session, done.Motion.Kind)
        from item in done.Motion.Covers.IsEmpty ? done.Motion.Item is { } alone ? [alone] : [] : done.Motion.Covers
        let minutes = done.Motion.Covers.IsEmpty ? done.Motion.Words.Approves : ItemsMinutes(plan, item)
        where minutes is not null && (done.Apart.FirstOrDefault(apart => apart.Item == item)?.Why ?? done.Why!).Outcome == VoteOutcome.Adopted
        select (minutes.Value, item, done.Vote.Vote);

    /// <summary>What becomes of others' minutes where a vote is closed or voided: adopted, or (the vote voided, the motion taken up again) not any more.</summary>
    private static IEnumerable<MeetingEvent> MinutesSettled(MeetingPlan plan, Session before, Session after)
    {
        var (stood, stand) = (Adopted(plan, before).ToArray(), Adopted(plan, after).ToArray());
        return stood.Except(stand).Select(undone => (MeetingEvent)new MeetingEvent.AdoptionUndone(undone.Of, undone.Item, undone.Vote))
            .Concat(stand.Except(stood).Select(adopted => new MeetingEvent.MinutesAdopted(adopted.Of, adopted.Item, adopted.Vote, plan.Group, plan.Title)));
    }

    /// <summary>The plan with what the minutes are after an event of the meeting.</summary>
    private static Meeting Written(Meeting state, Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.LineCorrected e => WithMinutes(state, minutes => minutes with { Corrected = minutes.Corrected.SetItem(e.Line, e.Words), Corrections = minutes.Corrections.Add(recorded.Time) }),
        MeetingEvent.MinutesApproved e => WithMinutes(state, minutes => minutes with { Approved = new Approval(e.In, e.Vote, e.Title, e.Adopted, e.Corrections) }),
        MeetingEvent.ApprovalUndone => WithMinutes(state, minutes => minutes with { Approved = null }),
        var happened when Minutes.IsCorrectable(happened) => WithMinutes(state, minutes => minutes with { Lines = minutes.Lines.Add(recorded.Version) }),
        _ => state,   // it writes no line that can be corrected
    };

    private static Meeting WithMinutes(Meeting state, Func<MinutesState, MinutesState> change) => state switch
    {
        Meeting.Planned m => m with { Plan = m.Plan with { Minutes = change(m.Plan.Minutes) } },
        Meeting.Sitting m => m with { Plan = m.Plan with { Minutes = change(m.Plan.Minutes) } },
        Meeting.Adjourned m => m with { Plan = m.Plan with { Minutes = change(m.Plan.Minutes) } },
        Meeting.Cancelled => state,   // nothing was held, and nothing is approved
        _ => throw new UnreachableException($"{state.GetType().Name} has no minutes."),
    };
}
