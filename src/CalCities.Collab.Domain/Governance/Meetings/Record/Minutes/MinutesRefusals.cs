namespace CalCities.Collab.Meetings.Record;

/// <summary>What can stand against the clerk's changes to the minutes.</summary>
public static class MinutesRefusals
{
    public static readonly Refusal BadParagraph = new("BadParagraph",
        FormattableString.Invariant($"Write the paragraph in 1 to {MinutesBlock.MaxLength:N0} characters. For more, add a second one."));
    public static readonly Refusal NoSuchPlace = new("NoSuchPlace",
        "That place in the minutes wasn't found. Choose the heading or paragraph that the new one should follow.");
    public static readonly Refusal NotEditable = new("NotEditable",
        "Headings, ballots and results can't be edited. Add a paragraph below instead.");
    public static readonly Refusal StillBeingWritten = new("StillBeingWritten",
        "The hub is still writing this paragraph. Edit it after the meeting has adjourned, or add a paragraph below it now.");
    public static readonly Refusal ParagraphChanged = new("ParagraphChanged",
        "Someone just changed this paragraph. Read the new text, then save again.");
    public static readonly Refusal ApprovedAsTheLog = new("ApprovedAsTheLog",
        "These minutes were approved as a log, line by line. Correct a line on the meeting's page, under Record.");

    public static readonly Refusal CorrectionWaits = new("CorrectionWaits",
        "A correction still waits for a second officer. Have it confirmed or declined, then make the minutes final.");

    public static readonly Refusal TooManyStaff = new("TooManyStaff", FormattableString.Invariant(
        $"List the staff in up to {MeetingLimits.MaxWordsLength:N0} characters, and add a paragraph for more."));

    public static readonly Refusal NamesHiddenSeats = new("NamesHiddenSeats",
        "These minutes name members whose seats are hidden. They can be published once the roster is open and each has shown their seat.");

    public static readonly Refusal LogIsForMembers = new("LogIsForMembers",
        "These minutes were approved as a log, with every ballot's receipt, so the hub doesn't publish them. Download the PDF instead.");
}
