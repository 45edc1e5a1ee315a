using System.Text.Json.Serialization;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a body has done with a resolution, by a vote that stands.</summary>
/// <param name="Verdict">Null if it referred it, or if a motion to approve it failed.</param>
/// <param name="Votes">Such as "27–8"; empty where nothing was counted.</param>
public sealed record ResolutionResult(Verdict? Verdict, LineChanges Changes, Destination? ReferredTo, string Votes)
{
    /// <summary>It was referred with <see cref="Changes"/>, which the body had adopted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReferredAsAmended { get; init; }

    /// <summary>The meeting ended without a verdict, after the body had adopted <see cref="Changes"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsPutOff { get; init; }
}

/// <summary>Motions on a conference's resolution, and what their votes mean for it.</summary>
public static class ResolutionMotionRules
{
    public static readonly Refusal NoResolution =
        new("NoResolutionUp", "That can’t be moved on this item. Choose one of the motions that the page offers.");

    public static readonly Refusal BadChange = new("BadLineChange",
        $"Keep a changed line to {LineChanges.MaxLineLength:N0} characters and {LineChanges.MaxAddedClauses} added clauses.");

    public static readonly Refusal AllStruck = new("AllLinesStruck", "That strikes every line. Vote against the resolution instead.");

    public static readonly Refusal GoesThereItself = new("ResolutionGoesThereItself",
        "A resolution reaches the Resolutions Committee and the General Assembly without a referral. Vote on it, and it goes on.");

    /// <summary>The words as they are recorded, or why they can't be moved.</summary>
    internal static (MotionWords? Words, Refusal? Refusal) Worded(MeetingContext context, MotionKind kind, ResolutionMotion moved)
    {
        var isOfSubstance = kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute;
        var text = context.Session.Item is { } item ? context.Plan.Find(item)?.Text.Resolution : null;
        if (text is null || !isOfSubstance || !text.Verdicts(context.Plan.Group).Contains(moved.Verdict))
            return (null, NoResolution);
        if (kind == MotionKind.Amend && context.Session.Top?.Kind is not (MotionKind.Main or MotionKind.Amend or MotionKind.Substitute))
            return (null, NoResolution);
        var typed = moved.Changes is { IsEmpty: false } some ? some.Lines : [];
        if (LineChanges.Of(text.Text, typed.Select(change => (change?.Line ?? 0, change?.Now))) is not { } changes)
            return (null, BadChange);
        return changes.Apply(text.Text).Any() ? (text.Words(context.Plan.Group, moved.Verdict, changes), null) : (null, AllStruck);
    }

    /// <summary>The resolutions on which something else stands after a vote than before it.</summary>
    internal static IEnumerable<MeetingEvent> Changed(MeetingPlan plan, Session before, Session after) =>
        from item in plan.Items
        let text = item.Text.Resolution
        where text is not null
        let result = ResultOn(after, item.Item)
        where result != ResultOn(before, item.Item)
        select new MeetingEvent.ResolutionDecided(text.Conference, text.Number, plan.Group, plan.GroupName, result);

    internal static Decision<MeetingEvent> Restate(Meeting meeting, int vote)
    {
        var session = (meeting as Meeting.Sitting)?.Session ?? (meeting as Meeting.Adjourned)?.Session;
        if (session?.Votes.ResultOf(vote) is not { Stands: true, Motion.Item: { } item })
            return Decision<MeetingEvent>.Accept();
        var plan = meeting.ItsPlan;
        if (plan.Find(item)?.Text.Resolution is not { } text || ResultOn(session, item) is not { } result)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ResolutionDecided(text.Conference, text.Number, plan.Group, plan.GroupName, result);
    }

    /// <summary>An adopted verdict outweighs a referral, which outweighs a failed motion. A postponed item has no result yet.</summary>
    internal static ResolutionResult? ResultOn(Session session, int item)
    {
        var votes = session.Results.Where(done => done.Stands && done.Motion.Item == item).ToList();
        var decided = votes.FindAll(done => done.Motion.Words.Resolution is not null && Decisions.Decides(session, done));
        if (decided.FindLast(done => done.IsAdopted) is { Motion.Words.Resolution: { } motion } adopted)
            return new(motion.Verdict, motion.Changes, null, VotesOf(adopted));
        if (votes.FindLast(done => done is { IsAdopted: true, Motion.To: not null }) is { Motion.To: { } to } sent)
        {
            var amended = AmendedBefore(sent);
            var referral = new ResolutionResult(null, amended ?? LineChanges.None, to, VotesOf(sent));
            return to.Meeting is null ? referral with { IsReferredAsAmended = amended is not null } : null;
        }

        var failed = decided.FindLast(done => done.Motion.Words.Resolution!.Verdict == Verdict.Approve);
        return failed is null ? null : new(null, LineChanges.None, null, VotesOf(failed));
    }

    /// <summary>The changes in the pending motion to approve, if the body had amended it before this vote; otherwise null.</summary>
    internal static LineChanges? AmendedBefore(VoteDone done) => AmendmentsIn(done.Motions[0]);

    /// <summary>An item as it leaves undecided: a resolution keeps the amendments that the body adopted.</summary>
    internal static AgendaItem AsLeft(Session? session, AgendaItem item) =>
        item.Text.Resolution is { } text && session is not null && AmendedSoFar(session, item.Item) is { } amended
            ? item with { Text = item.Text with { Resolution = text with { Carried = amended } } }
            : item;

    /// <summary>Tells the conference of the resolutions that the meeting amended and didn't decide.</summary>
    internal static IEnumerable<MeetingEvent> PutOff(MeetingPlan plan, Session session) =>
        from item in plan.Items.Concat(plan.Tabled.Select(tabled => tabled.Item))
        let text = item.Text.Resolution
        where text is not null && ResultOn(session, item.Item) is null
        let amended = AmendedSoFar(session, item.Item)
        where amended is not null
        select new MeetingEvent.ResolutionDecided(
            text.Conference, text.Number, plan.Group, plan.GroupName, new(null, amended, null, "") { IsPutOff = true });

    /// <summary>In the motion that is pending, or that was when the body put the item off.</summary>
    private static LineChanges? AmendedSoFar(Session session, int item)
    {
        if (session.Business.Motions is [var main, ..] && main.Item == item)
            return AmendmentsIn(main);
        var last = session.Results.LastOrDefault(done => done.Stands && done.Motions[0].Item == item);
        return last is { IsAdopted: true, Motion: { EndsItem: true } or { Kind: MotionKind.Adjourn } } ? AmendedBefore(last) : null;
    }

    private static LineChanges? AmendmentsIn(StatedMotion motion) =>
        motion is { Kind: MotionKind.Main, IsAmended: true, Words.Resolution: { Verdict: Verdict.Approve } moved } ? moved.Changes : null;

    private static string VotesOf(VoteDone done) => done.Why is { IsCounted: true, Count: var count } why
        ? $"{count.Yes}–{count.No}{(why.FailedDespiteMajority ? $", with {why.Needed} needed" : "")}"
            + (done.IsFromPaper ? $", {DecisionWords.FromPaper}" : "")
        : "";
}
