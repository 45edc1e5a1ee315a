namespace CalCities.Collab.Meetings.Record;

/// <summary>What stands against disputing an entry, or answering that.</summary>
public static class DisputeRefusals
{
    public static readonly Refusal NoSuchEntry = new("NoSuchEntry",
        "That entry is not in your name, or has been corrected. Read the list again.");

    public static readonly Refusal NotAnAnswer = new("NotAnAnswer", "Choose what is true from the list.");

    public static readonly Refusal SayWhatIsWrong = new("SayWhatIsWrong",
        $"Say what is wrong, in up to {MeetingLimits.MaxReasonLength} characters.");

    public static readonly Refusal DisputedAlready = new("DisputedAlready",
        "You have disputed this entry already, and the minutes say so. You can raise it again when they come up for approval.");

    public static readonly Refusal MinutesAreFinal = new("MinutesAreFinal",
        "These minutes are approved. To change them, move to amend them at the group’s next meeting.");

    public static readonly Refusal ClosedByApproval = new("ClosedByApproval",
        "The body has approved these minutes with the dispute in them, so the entry stands. To change that, move to amend the minutes.");

    public static readonly Refusal NotAnnounced = new("DisputeNotAnnounced",
        "A member disputes an entry in these minutes. Read the dispute to the body first: it is the chair’s next step.");

    public static readonly Refusal MadeTheEntry = new("MadeTheEntry",
        "You had a part in this member’s entries, so another officer or the league’s clerk answers. You can propose a correction.");

    public static readonly Refusal SayWhyDeclined = new("SayWhyDeclined",
        $"Tell the member why the entry stands, in up to {MeetingLimits.MaxReasonLength} characters.");

    public static readonly Refusal NeedsAnOfficer = new("NeedsAnOfficer",
        "The hub can’t tell how the record should read. Open the minutes and press Correct beside what is wrong.");
}
