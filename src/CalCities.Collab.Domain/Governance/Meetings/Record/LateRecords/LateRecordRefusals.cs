namespace CalCities.Collab.Meetings.Record;

/// <summary>What stands against entering a meeting from paper, or confirming it.</summary>
public static class LateRecordRefusals
{
    public static readonly Refusal OnlyTheClerkEnters = new("OnlyTheClerkEnters",
        "The clerk enters a meeting from paper, and the chair confirms it. Give your notes to the clerk.");

    public static readonly Refusal OnlyTheChairConfirms = new("OnlyTheChairConfirms",
        "The chair, the vice chair or whoever presided confirms this record. Ask one of them.");

    public static readonly Refusal EnteredItYourself = new("EnteredItYourself",
        "You entered some of this record, so another officer confirms it: the chair, a vice chair, the secretary or whoever presided. "
        + "If all of them entered some, discard it and let one person enter it.");

    public static readonly Refusal NotHeld = new("NotHeld",
        "This meeting is canceled, or its time has not come. If it was held on another day, change its date first.");

    public static readonly Refusal BadTimes = new("BadTimes",
        "Enter when the meeting began and ended. Both have passed, and it ended after it began.");

    public static readonly Refusal NoSuchOfficer = new("NoSuchOfficer", "Choose who presided: the chair, the vice chair or a member.");

    public static readonly Refusal OfficerNotListed = new("OfficerNotListed",
        "Whoever presided is not listed as present. Save the attendance with them, or change who presided.");

    public static readonly Refusal NotBegun = new("NotBegun", "Enter when the meeting was held and who presided first.");

    public static readonly Refusal MotionPending = new("MotionPending",
        "A motion is still pending on the meeting’s page. Finish its vote there, or withdraw it. Then enter the rest here.");

    public static readonly Refusal HasResult = new("HasResult",
        "The hub already has a result on this. If it is wrong, open the minutes and press Correct beside it.");

    public static readonly Refusal VoteOutsideMeeting = new("VoteOutsideMeeting",
        "The vote’s time is not between the meeting’s beginning and its end. Correct one of them.");

    public static readonly Refusal BallotsDontFit = new("BallotsDontFit",
        "A vote needs one answer for everyone listed as present. If the attendance has changed, remove the vote and enter it again.");

    public static readonly Refusal TooManyEntries = new("TooManyEntries",
        $"A record can have up to {MeetingLimits.MaxItems} entries. Have it confirmed, then begin another.");

    public static readonly Refusal Changed = new("LateRecordChanged",
        "The record has changed since you opened this page. Read it again first.");

    public static readonly Refusal NotSubmitted = new("NotSubmitted",
        "No record is waiting to be confirmed. The clerk may be changing it, or it is confirmed already.");

    public static Refusal SeatGone(string name) => new("SeatGone", $"{name} has no seat anymore. Save the attendance again.");
}
