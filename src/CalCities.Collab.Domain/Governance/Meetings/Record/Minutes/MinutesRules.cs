using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The clerk edits the minutes, and a later meeting of the same body approves them.</summary>
internal static class MinutesRules
{
    public static Decision<MeetingEvent> ListStaff(MeetingContext context, MeetingCommand.ListStaff c)
    {
        var (minutes, names) = (context.Plan.Minutes, OnOneLine(c.Names));
        var asker = MeetingRights.ToChair(context.By.Member, context.By.Profile, context.Plan.Group, context.Meeting.ItsSession);
        if (MeetingRights.ListStaff.Validate(asker) is { } refusal)
            return refusal;
        if (context.Meeting.ItsSession is null)
            return MeetingRefusals.NoMinutesYet;
        if (minutes.AreFinal)
            return MeetingRefusals.MinutesApproved;
        if (minutes.AreTheLog)
            return MinutesRefusals.ApprovedAsTheLog;
        if (names.Length > MeetingLimits.MaxWordsLength)
            return MinutesRefusals.TooManyStaff;
        if (Edits.WouldOverwrite(c.Replaces, minutes.Staff, names))
            return Edits.SavedMeanwhile;
        return names == minutes.Staff ? Decision<MeetingEvent>.Accept() : new MeetingEvent.StaffListed(names, context.Byline);
    }

    private static string OnOneLine(string? names) => string.Join("; ", PlainText.Lines(names).Split('\n')
        .Select(name => PlainText.Line(name).TrimEnd(';', ',')).Where(name => name.Length > 0));

    public static Decision<MeetingEvent> ApproveMinutes(Meeting meeting, MeetingCommand.ApproveMinutes c, DecisionContext context)
    {
        if (NotToSettle(meeting, context) is { } refusal)
            return refusal;
        var minutes = meeting.ItsPlan.Minutes;
        if (c.Group != meeting.ItsPlan.Group)
            return MeetingRefusals.OfAnotherGroup;
        if (minutes.Approved?.TimeOf(c.In, c.Vote) is { } known)
        {
            var isSameDay = California.Day(known) == California.Day(c.Adopted);
            return isSameDay ? Decision<MeetingEvent>.Accept() : new MeetingEvent.ApprovalRedated(c.In, c.Vote, c.Adopted);
        }

        if (minutes.Approved is not null)
            return c.AsCorrected ? new MeetingEvent.MinutesAmended(c.In, c.Vote, c.Title, c.Adopted) : MeetingRefusals.MinutesApproved;
        var corrections = minutes.Corrections.Count(made => made <= c.Adopted);
        return new MeetingEvent.MinutesApproved(c.In, c.Vote, c.Title, c.Adopted, corrections)
        {
            AsCorrected = c.AsCorrected,
            Form = MinutesForms.OfNewApproval,
        };
    }

    public static Decision<MeetingEvent> FinishCorrections(MeetingContext context)
    {
        if (context.Lacks(MeetingRights.Correct) is { } refusal)
            return refusal;
        if (context.Plan.Minutes.Approved is null)
            return MeetingRefusals.NotAwaitingCorrections;
        if (context.Plan.Minutes.AreFinal)
            return Decision<MeetingEvent>.Accept();
        if (!context.Plan.Minutes.Proposed.IsEmpty)
            return MinutesRefusals.CorrectionWaits;
        return new MeetingEvent.CorrectionsFinished(context.Byline);
    }

    /// <summary>If they were reopened since that line, the text may be outdated. A later command stores them.</summary>
    public static Decision<MeetingEvent> StoreMinutes(Meeting meeting, MeetingCommand.StoreMinutes c, DecisionContext context)
    {
        if (MeetingRights.Approve.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        var last = meeting.Journal.Steps.FindLast(step => step.Event is MeetingEvent.MinutesApproved or MeetingEvent.CorrectionsFinished);
        if (last?.Version != c.Line || meeting.ItsPlan.Minutes is not { AreFinal: true, AreTheLog: false })
            return Decision<MeetingEvent>.Accept();
        return context.GetFact<WrittenMinutes>(context.To) is { } written
            ? new MeetingEvent.MinutesStored(written.Document)
            : MeetingRefusals.NoMinutesYet;
    }

    public static Decision<MeetingEvent> UndoApproval(Meeting meeting, MeetingCommand.UndoApproval c, DecisionContext context)
    {
        if (NotToSettle(meeting, context) is { } refusal)
            return refusal;
        if (IsAmendedBy(meeting, c.In, c.Vote))
            return new MeetingEvent.AmendmentUndone(c.In, c.Vote);
        if (!IsApprovedBy(meeting, c.In, c.Vote))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ApprovalUndone(c.In, c.Vote);
    }

    /// <summary>What stands against putting another meeting's minutes on this agenda. Approved ones come back only to be amended.</summary>
    public static Refusal? ValidateApproving(MeetingPlan plan, MeetingId of, bool isCorrected, DecisionContext context)
    {
        if (!of.IsAcceptable || context.GetFact<MeetingFact>(of.Stream) is not { HasMinutes: true } held || held.Group != plan.Group)
            return MeetingRefusals.NoSuchMinutes;
        return held.HasApprovedMinutes && !isCorrected ? MeetingRefusals.MinutesApproved : null;
    }

    /// <summary>Whether a vote at this time would approve a meeting's minutes on a day before it was held.</summary>
    public static bool IsBeforeHeld(MeetingId? minutes, DateTimeOffset at, DecisionContext context) =>
        minutes is { } of && context.GetFact<MeetingFact>(of.Stream)?.Held is { } held && California.Day(at) < California.Day(held);

    /// <summary>The meeting whose minutes an item is about, if any.</summary>
    public static MeetingId? MinutesOf(MeetingPlan plan, int? item) => item is { } at ? plan.Find(at)?.Text.Recommends?.Approves : null;

    /// <summary>What becomes of other meetings' minutes where a vote is closed or voided: adopted, or not any more.</summary>
    public static IEnumerable<MeetingEvent> Changed(MeetingPlan plan, Session before, Session after) =>
        Changed([.. Adopted(plan, before)], [.. Adopted(plan, after)]);

    /// <summary>An adoption that only has another date is told again, and not undone.</summary>
    public static IEnumerable<MeetingEvent> Changed(List<MeetingEvent.MinutesAdopted> stood, List<MeetingEvent.MinutesAdopted> stand)
    {
        var undone = stood.Where(was => !stand.Exists(now => now with { At = was.At } == was));
        return [.. undone.Select(was => new MeetingEvent.AdoptionUndone(was.Of, was.Item, was.Vote)), .. stand.Except(stood)];
    }

    public static IEnumerable<MeetingEvent.MinutesAdopted> Adopted(MeetingPlan plan, Session session) =>
        from done in session.Results
        where done is { Stands: true, IsAdopted: true } && Parliamentarian.Disposes(session, done.Motion.Kind)
        from item in done.Motion.Items
        where !done.Motion.Covers.IsEmpty || done.Motion.Words.Approves is not null
        let minutes = done.Motion.Covers.IsEmpty && item == done.Motion.Item ? done.Motion.Words.Approves : MinutesOf(plan, item)
        where minutes is not null && done.OutcomeOn(item) == VoteOutcome.Adopted
        select new MeetingEvent.MinutesAdopted(minutes.Value, item, done.Vote.Vote, plan.Group, plan.Title)
        {
            AsCorrected = (done.Motion.Covers.IsEmpty ? done.Motion.Words : plan.Find(item)!.Text.Recommends!).AsCorrected,
            At = done.Vote.TakenOnPaper,
        };

    private static Refusal? NotToSettle(Meeting meeting, DecisionContext context)
    {
        if (MeetingRights.Approve.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (meeting is Meeting.Unscheduled)
            return MeetingRefusals.NoSuchMeeting;
        return meeting is Meeting.Adjourned ? null : MeetingRefusals.NoMinutesYet;
    }

    private static bool IsAmendedBy(Meeting meeting, MeetingId later, int vote) =>
        meeting.ItsPlan.Minutes.Approved?.Amendments.Exists(one => (one.In, one.Vote) == (later, vote)) == true;

    private static bool IsApprovedBy(Meeting meeting, MeetingId later, int vote) =>
        meeting.ItsPlan.Minutes.Approved is { } approved && (approved.In, approved.Vote) == (later, vote);
}
