namespace CalCities.Collab.Meetings.Record;

/// <summary>What stands against undoing a step or correcting a fact.</summary>
public static class CorrectionRefusals
{
    public static readonly Refusal OnlyOfficersCorrect = new("OnlyOfficersCorrect",
        "The clerk, the chair or a vice chair corrects the record. Tell one of them what is wrong.");

    public static readonly Refusal NeedsSecondOfficer = new("NeedsSecondOfficer",
        "A second person confirms a correction, and one of the two is the chair, a vice chair or whoever presided. Ask one of them.");

    public static readonly Refusal CannotUndo = new("CannotUndo",
        "That is no longer your last step, or someone has acted on it. Open the minutes and press Correct beside it.");

    public static readonly Refusal VoteNotOver = new("VoteNotOver", "A vote is under way. Finish it, then correct the record.");

    public static readonly Refusal NoSuchFact = new("NoSuchFact",
        "The record has no such step, or it can’t be corrected that way. Open the minutes and press Correct beside what is wrong.");

    public static readonly Refusal NothingToCorrect = new("NothingToCorrect", "The record says that already. Change what is wrong first.");

    public static readonly Refusal NoSuchProposal = new("NoSuchProposal",
        "That correction is no longer waiting. It was confirmed, declined or withdrawn. The minutes show what stands.");

    public static readonly Refusal EffectChanged = new("CorrectionEffectChanged",
        "The record has changed since you opened this page. Read again what the correction changes.");

    public static readonly Refusal TooManyProposals = new("TooManyProposals",
        $"{CorrectionRules.MaxProposed} corrections are waiting already. Have them confirmed first.");

    public static readonly Refusal NotAbsent = new("NotAbsent",
        "That member is recorded as attending too. Mark the one who wasn’t there as absent, then correct the other’s ballots.");

    public static readonly Refusal BadFactTime = new("BadFactTime",
        "Enter a time that has passed, and that keeps the meeting’s steps between its call to order and its adjournment.");

    public static readonly Refusal ApprovedBeforeHeld = new("ApprovedBeforeHeld",
        "Minutes would then be approved before their meeting was held. Enter another day, or correct the other meeting’s day first.");

    public static readonly Refusal NotThatItem = new("NotThatItem",
        "What was done can’t be moved to that item. Say that this item was never called, or void its vote, and take the other one up.");

    public static readonly Refusal TakenUpByItself = new("TakenUpByItself",
        "That item was then taken up by itself, so it can’t go back on the consent calendar. Correct that first, or void its vote.");

    public static readonly Refusal CouldNotPreside = new("CouldNotPreside",
        "That member was not the chair or a vice chair then. Choose one who was.");

    public static readonly Refusal CannotPutBack = new("CannotPutBack",
        "This meeting has an election, a record from paper or approved minutes, so it can’t be put back. Correct its steps one by one.");

    public static readonly Refusal IsAFact = new("IsAFact",
        "This paragraph states a fact of the record. Press Correct beside it, or add a paragraph below it.");

    public static Refusal OwnBallot(string name, int vote) => new("OwnBallot", FormattableString.Invariant(
        $"{name} voted from their own device in vote {vote}, and nobody else may change that ballot or what it was for. ")
        + "Void that vote instead, and the body can take it again.");

    public static Refusal NotThere(string name, string act) => new("NotThere",
        $"{name} would {act} while absent or recused. Correct that step or the attendance first.");

    public static Refusal BallotWithoutSeat(string name) => new("BallotWithoutSeat",
        $"{name} is recorded as absent or recused for that vote. Correct that first.");

    public static Refusal TooManyHands(int vote) => new("TooManyHands", FormattableString.Invariant(
        $"Vote {vote} would have more hands than members present. Correct the count or the attendance first."));
}
