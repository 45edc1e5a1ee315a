namespace CalCities.Collab.Meetings.Record;

/// <summary>The clerk adds, edits and removes paragraphs of the minutes until they are final. Facts are corrected instead.</summary>
internal static class ParagraphRules
{
    public static Decision<MeetingEvent> AddParagraph(MeetingContext context, MeetingCommand.AddParagraph c)
    {
        if (ValidateWriting(context) is { } refusal)
            return refusal;
        if (c.Line < 1 || c.Part < 0)
            return MinutesRefusals.NoSuchPlace;
        if (Cleaned.Line(c.Words, MinutesBlock.MaxLength) is not { } words)
            return MinutesRefusals.BadParagraph;
        return new MeetingEvent.ParagraphAdded(c.Line, c.Part, words, context.Byline);
    }

    public static Decision<MeetingEvent> EditParagraph(MeetingContext context, MeetingCommand.EditParagraph c)
    {
        if (ValidateChanging(context, new(c.Line, c.Part), c.Revision, c.Reason) is { } refusal)
            return refusal;
        if (Cleaned.Line(c.Words, MinutesBlock.MaxLength) is not { } words)
            return MinutesRefusals.BadParagraph;
        return new MeetingEvent.ParagraphEdited(c.Line, c.Part, words, PlainText.Line(c.Reason), context.Byline);
    }

    public static Decision<MeetingEvent> RemoveParagraph(MeetingContext context, MeetingCommand.RemoveParagraph c)
    {
        if (ValidateChanging(context, new(c.Line, c.Part), c.Revision, c.Reason) is { } refusal)
            return refusal;
        return new MeetingEvent.ParagraphRemoved(c.Line, c.Part, PlainText.Line(c.Reason), context.Byline);
    }

    private static Refusal? ValidateWriting(MeetingContext context)
    {
        var minutes = context.Plan.Minutes;
        if (context.Lacks(MeetingRights.Correct) is { } refusal)
            return refusal;
        if (context.Meeting is not (Meeting.Sitting or Meeting.Adjourned))
            return MeetingRefusals.NoMinutesYet;
        if (minutes.AreFinal)
            return MeetingRefusals.MinutesApproved;
        if (minutes.AreTheLog)
            return MinutesRefusals.ApprovedAsTheLog;
        return minutes.Revisions.Values.Sum() >= MeetingLimits.MaxCorrections ? MeetingRefusals.TooManyCorrections : null;
    }

    /// <summary>Until adjournment the hub's paragraphs still grow, and an edit would hide what comes after it.</summary>
    private static Refusal? ValidateChanging(MeetingContext context, ParagraphKey key, int seen, string? reason)
    {
        if (ValidateWriting(context) is { } refusal)
            return refusal;
        var minutes = context.Plan.Minutes;
        var revision = minutes.RevisionOf(key);
        if (revision == 0 && !(minutes.Lines.Contains(key.Line) && key.Part is >= 0 and < ParagraphKey.HeadingPart))
            return MinutesRefusals.NotEditable;
        if (revision == 0 && context.Meeting.Journal.At(key.Line)!.Event is var step
            && (CorrectableSteps.IsStatedBy(step, key.Part) || !MinutesFold.IsCorrectable(step)))
            return CorrectionRefusals.IsAFact;
        if (revision == 0 && context.Meeting is not Meeting.Adjourned)
            return MinutesRefusals.StillBeingWritten;
        if (revision != seen)
            return MinutesRefusals.ParagraphChanged;
        return PlainText.Line(reason).Length > MeetingLimits.MaxReasonLength ? MeetingRefusals.BadReason : null;
    }
}
