namespace CalCities.Collab.Alerts;

public static class AlertRefusals
{
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Only league staff can send action alerts. Suggest one in the bill's discussion.");
    public static readonly Refusal OnlyTheHub = new("OnlyTheHub", "Action alerts end automatically when the position changes. To end one sooner, withdraw it.");
    public static readonly Refusal NotAsked = new("NotAsked", "This alert wasn't sent to you. Tell league staff what you did in the bill's discussion.");
    public static readonly Refusal NothingInForce = new("NothingInForce", "An action alert needs a league position, and this bill has none. The Board decides, or staff take a position under existing policy.");
    public static readonly Refusal Declined = new("Declined", "The Board was asked whether this position still stands and voted No. Ask the chair to reopen it for the next agenda; send an alert once the Board decides.");
    public static readonly Refusal Stale = new("Stale",
        "The position was taken on an earlier text. Confirm on the bill's page that it still applies, then send the alert.");
    public static readonly Refusal OnBallot = new("OnBallot",
        "This is a ballot measure. Public resources may not be used to urge a vote on it (Government Code 54964), "
        + "so no alert can be sent.");
    public static readonly Refusal HasEnded = new("HasEnded", "The bill is no longer active, so action alerts are closed.");
    public static readonly Refusal NothingToAsk = new("NothingToAsk",
        "The league's position is Watch, Neutral or No position, so there is no action to request. "
        + "Send an alert once the Board supports or opposes the bill.");
    public static readonly Refusal BadAsk = new("BadAsk", $"Say what they should do, in 1 to {AlertDecider.MaxAskLength} characters, such as: Call your senator and ask for an aye vote.");
    public static readonly Refusal SubjectTooLong =
        new("SubjectTooLong", $"Shorten the subject to {AlertDecider.MaxSubjectLength} characters.");
    public static readonly Refusal BadDue = new("BadDue", "Choose a deadline within the next year.");
    public static readonly Refusal AfterHearing =
        new("AfterHearing", "That is after the hearing begins. Choose a deadline before it, so that cities act before the vote.");
    public static readonly Refusal AlreadyDecided =
        new("AlreadyDecided", "That hearing has its result. Ask cities to act on the bill’s next committee or floor vote.");
    public static readonly Refusal BadLetter = new("BadLetter", "Ask for either calls or a letter, and say who gets the letter.");
    public static readonly Refusal Nobody = new("Nobody", $"Choose recipients: cities, divisions or groups that have members, up to {AlertDecider.MaxMembers} people.");
    public static readonly Refusal TooMany = new("TooMany", $"{AlertDecider.MaxAlerts} action alerts have gone out on this bill. Post anything more in its discussion.");
    public static readonly Refusal NotOpen = new("NotOpen", "That alert has ended. No action is needed.");
    public static readonly Refusal NobodyToCall = new("NobodyToCall", "Name the committee or floor, and a legislator for each person.");
    public static readonly Refusal BadPoints = new("BadPoints",
        $"Shorten the talking points to {CallRules.MaxPointsLength} characters.");
    public static readonly Refusal BadReport = new("BadReport",
        $"Choose what you heard, and keep the note to {CallRules.MaxNoteLength} characters.");
    public static readonly Refusal OnlyDivisionOfficers = new("OnlyDivisionOfficers",
        "Coverage is for a division’s president and vice president, and for league staff. The bill’s page lists the letters sent.");
}
