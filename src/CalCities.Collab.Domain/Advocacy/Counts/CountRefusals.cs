namespace CalCities.Collab.Counts;

public static class CountRefusals
{
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Vote counts are for league staff. Tell them what you have heard.");
    public static readonly Refusal NoSuchBill = new("NoSuchBill", "The hub doesn’t have this bill. Import the latest extract first.");
    public static readonly Refusal BadLean = new("BadLean", "Choose a legislator from the list, and one of the five leans.");
    public static readonly Refusal OtherParty = new("OtherParty", "Not all of these legislators are of that party. Choose it again.");
    public static readonly Refusal LongReason = new("LongReason", $"Keep the reason to {CountDecider.MaxReasonLength} characters.");
    public static readonly Refusal BadNote = new("BadNote", $"Say what happened in 1 to {CountDecider.MaxNoteLength} characters.");
    public static readonly Refusal BadDay = new("BadDay", "Enter the day of the meeting: today, or a day in the last two years.");
    public static readonly Refusal NoSuchMeeting = new("NoSuchMeeting", "That note was removed. Save your text as a new meeting.");

    public static readonly Refusal BadNext = new("BadNext", "Choose another committee of the same house, or the floor.");

    public static readonly Refusal LeanChanged = new("LeanChanged",
        "This lean or its reason changed while you wrote. Read it as it is now, then save again.");

    public static readonly Refusal TooManyMeetings = new("TooManyMeetings",
        $"This count has {CountDecider.MaxMeetings} meetings and takes no more. Add to an earlier note, or remove one.");

    public static readonly Refusal TooMany = new("TooMany",
        $"This count has been changed {CountDecider.MaxLeans} times and takes no more. Keep further changes in your own notes.");
}
