namespace CalCities.Collab.Positions;

public static class PositionRefusals
{
    public static readonly Refusal NoSuchMeasure = new("NoSuchMeasure", "Bill not found. Choose one from the list of bills.");
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "League staff advise on positions and confirm them. Share your view in the bill's discussion.");
    public static readonly Refusal OnlyByVote = new("OnlyByVote", "A committee's recommendation and the Board's decision come from their votes: put it on an agenda.");
    public static readonly Refusal OnlyTheLegislature = new("OnlyTheLegislature", "A bill's outcome comes from the Legislature's own records.");
    public static readonly Refusal OnlyItsChair = new("OnlyItsChair", "The chair or vice chair of the body that decided this can put it before the body again.");
    public static readonly Refusal BadWords = new("BadWords",
        $"Support if amended and Oppose unless amended need a condition, in up to {PositionDecider.MaxWordsLength} characters. "
        + "Enter one, or choose another position.");
    public static readonly Refusal AnalysisTooLong = new("AnalysisTooLong",
        $"An analysis can have up to {PositionDecider.MaxAnalysisLength} characters. Attach a longer one to the agenda item.");
    public static readonly Refusal PolicyMissing = new("PolicyMissing", $"Cite the existing policy that settles this position, in up to {PositionDecider.MaxWordsLength} characters.");
    public static readonly Refusal Declined = new("Declined", "The Board was asked whether this position still stands and voted No, so staff can’t confirm it. The chair can reopen it for the next agenda.");
    public static readonly Refusal NeedsBoard = new("NeedsBoard",
        "Only the Board takes a position on a ballot measure or a proposal to sponsor. Recommend one, or enter what the Board decided.");
    public static readonly Refusal FailedThatDay = new("FailedThatDay",
        "That position failed in the body’s vote on that day. Check the date, or have that meeting’s record corrected.");
    public static readonly Refusal HasPosition = new("HasPosition",
        "The league already has a position on it. Open the bill to change that.");
    public static readonly Refusal SamePosition = new("SamePosition",
        "That is already the league’s position, so nothing changed. To replace it, choose another position, condition or policy.");
    public static readonly Refusal BodyDecided = new("BodyDecided", "The Board has decided on this bill. Its position stands until the Board decides otherwise.");
    public static readonly Refusal OnlyStaffEnter = new("OnlyStaffEnter", "League staff enter what bodies decided elsewhere. Votes taken here are entered automatically.");
    public static readonly Refusal NoSuchBody = new("NoSuchBody", "Choose the Board, the General Assembly or a committee that recommends positions. Other groups don't take positions.");
    public static readonly Refusal BadDay = new("BadDay", "Enter the date of the decision: today or earlier, and not before the bill was introduced.");
    public static readonly Refusal BadPrint = new("BadPrint", "Choose the version of the bill that the body had before it: one that was printed by that day.");
    public static readonly Refusal SourceMissing = new("SourceMissing",
        "Say where the decision is recorded, such as “Minutes of June 3” or a link to them, "
        + $"in up to {PositionDecider.MaxReasonLength} characters.");
    public static readonly Refusal NotEntered = new("NotEntered", "Only what staff entered can be taken back. A vote is voided in its meeting.");
    public static readonly Refusal TakeBackReason = new("TakeBackReason", $"Say why the entry was a mistake, in 1 to {PositionDecider.MaxReasonLength} characters.");
    public static readonly Refusal NothingInForce = new("NothingInForce", "The league has no position on this bill.");
    public static readonly Refusal CantConfirmReplaced = new("CantConfirmReplaced", "The bill was gutted and amended. Staff can't confirm the position alone: ask the chair to put it before the body.");
    public static readonly Refusal AmendedAgain = new("AmendedAgain", "The bill was just amended again. Review what changed, then confirm.");
    public static readonly Refusal BadReason = new("BadReason",
        $"Give the reason and the body’s direction that allows it, each up to {PositionDecider.MaxReasonLength} characters.");
    public static readonly Refusal BadMeasure = new("BadMeasure", $"Name the ballot measure as voters will see it, in up to {PositionDecider.MaxReasonLength} characters, such as Proposition 33.");
    public static readonly Refusal NotStale = new("NotStale", "The position was taken on the current text. To change it, reopen it.");
    public static readonly Refusal OfAnotherBody = new("OfAnotherBody", "Another body decided this position. Its chair can put it before that body again.");

    public static readonly Refusal SummaryTooLong = new("SummaryTooLong",
        $"Shorten the summary to {PositionDecider.MaxSummaryLength} characters. Put the details in the analysis.");
}
