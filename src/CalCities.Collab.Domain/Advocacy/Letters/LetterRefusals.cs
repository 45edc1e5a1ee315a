namespace CalCities.Collab.Letters;

public static class LetterRefusals
{
    public static readonly Refusal OnlyStaff = new("OnlyStaff",
        "Only league staff can write sample letters. Write your city's own letter from the bill's page.");
    public static readonly Refusal OnlyItsOfficials = new("OnlyItsOfficials", "Until a letter is sent, only that city's officials can read or edit it. Choose one of your city's letters.");
    public static readonly Refusal NoSuchMeasure = new("NoSuchMeasure", "Bill not found. Choose one from the list of bills.");
    public static readonly Refusal NothingInForce = new("NothingInForce", "Letters need a position, and the league has none on this bill. Wait for the Board's decision, or record your city's own position with its authority.");
    public static readonly Refusal OnBallot = new("OnBallot",
        "This is a ballot measure. Public resources may not be used to campaign (Gov. Code 54964), "
        + "so the league offers no letters on it. Your council may take a position by resolution in an open meeting.");
    public static readonly Refusal NothingToAsk = new("NothingToAsk", "There are no letters for Watch, Neutral or No position. To write one, record your city's own position first.");
    public static readonly Refusal Declined = new("Declined", "The Board was asked whether the league's position still stands and voted No. Wait until it decides again, or record your city's own position with its authority. Drafts are kept.");
    public static readonly Refusal HasEnded = new("HasEnded", "The bill is no longer active. Letters are closed. Drafts are kept.");
    public static readonly Refusal BadSample = new("BadSample", $"A sample letter can have up to {LetterText.MaxLength} characters and {LetterText.MaxFields} fields in braces, each up to {LetterText.MaxFieldLength} characters.");
    public static readonly Refusal SamePosition = new("SamePosition", "That is the league's position too. If your city had another, press “Use the league’s position again”; then begin your letter from the league's sample.");
    public static readonly Refusal BadWords = new("BadWords", "Choose the position that your city has taken. Support if amended and Oppose unless amended need a condition.");
    public static readonly Refusal BadAuthority = new("BadAuthority", "Enter the date your council adopted the legislative platform, or acted on this bill: today or earlier.");
    public static readonly Refusal BadAddressee = new("BadAddressee", "Choose a recipient: a committee, a house or the Governor.");
    public static readonly Refusal NothingToAskTheGovernor = new("NothingToAskTheGovernor", "The Governor can sign or veto, not amend. To write to the Governor, your position must be Support or Oppose.");
    public static readonly Refusal TooMany = new("TooMany",
        $"A city can have up to {LetterDecider.MaxLetters} letters on a bill. Reopen one that was not sent.");
    public static readonly Refusal NoSuchLetter = new("NoSuchLetter", "Letter not found. Start one from the bill's page.");
    public static readonly Refusal NotADraft = new("NotADraft", "This letter is finished. Reopen it to make changes, or start a new one if it was sent.");
    public static readonly Refusal NoSuchField = new("NoSuchField", "This letter has no such field. Reload the page.");
    public static readonly Refusal AnswerTooLong = new("AnswerTooLong", $"The limit is {LetterText.MaxAnswerLength} characters. Your text is still here; please shorten it.");
    public static readonly Refusal AnswerChanged = new("AnswerChanged",
        "Someone else from your city has changed this field while you were writing. Compare the two and keep one.");
    public static readonly Refusal PositionChanged = new("PositionChanged", "The position has changed since this letter was started. Start a new letter for the current one; what you wrote here is kept.");
    public static readonly Refusal Stale = new("Stale",
        "The league took its position on an earlier text, and nobody has said yet whether it still applies. "
        + "A letter can be finished as soon as staff confirm the position or the Board decides again.");
    public static readonly Refusal Replaced = new("Replaced",
        "The bill was gutted and amended after the league took its position. A letter can be finished when the Board has decided again.");
    public static readonly Refusal OfFormerSubject = new("OfFormerSubject", "The bill was gutted and amended after this letter was started. Start a new letter on what the bill is about now; what you wrote here is kept.");
    public static readonly Refusal OwnStale = new("OwnStale", "The bill was amended after your city's own position was recorded. If the position still applies, record it again, then finish the letter.");
    public static readonly Refusal NotFinished = new("NotFinished", "Only a finished letter can be marked as sent. Finish it first.");
    public static readonly Refusal NotSent = new("NotSent", "This letter is not marked as sent.");
    public static readonly Refusal BadDay = new("BadDay",
        "Enter the date the letter was sent: no later than today, and not before it was finished.");
    public static readonly Refusal OnlyLeagueStaff = new("OnlyLeagueStaff",
        "Only league staff write the league's own letters. Write your city's letter from the bill's page.");
    public static readonly Refusal LeagueHasOnePosition = new("LeagueHasOnePosition",
        "The league's letters state the league's position. Change it on the bill's page.");
    public static readonly Refusal NotYourLetterhead = new("NotYourLetterhead",
        "A city's officials set its letterhead, and league staff set the league's. Ask one of them.");
    public static readonly Refusal BadLetterhead = new("BadLetterhead", "That is not a stored picture. Upload the letterhead again.");
    public static readonly Refusal AddressTooLong = new("AddressTooLong",
        $"Shorten this to {LetterHeading.MaxLines} lines and {LetterHeading.MaxLength} characters.");

    public static readonly Refusal NoSuchHearing = new("NoSuchHearing", "The hub doesn’t know that hearing. Open it from Hearings.");

    public static readonly Refusal NotYourLegislator =
        new("NotYourLegislator", "Only calls to your city’s own legislators are counted. The hearing’s page lists them.");

    public static readonly Refusal TooManyCalls =
        new("TooManyCalls", $"Your city has recorded {HearingCalls.MaxCalls} calls on this bill already. Tell league staff of any more.");

    /// <summary>What is still empty, by its labels.</summary>
    public static Refusal Unfilled(IEnumerable<string> missing) => new("Unfilled", $"Fill in every field to finish the letter. Still empty: {string.Join("; ", missing)}.");
}
