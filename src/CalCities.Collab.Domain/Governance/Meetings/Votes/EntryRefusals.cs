using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>What stands against entering a member's vote, or correcting it after the close.</summary>
public static class EntryRefusals
{
    public static readonly Refusal VotedOnDevice = new("VotedOnDevice",
        "They voted on their own device, and that vote stands. They can change it there until the vote is closed.");
    public static readonly Refusal EnteredAlready = new("EnteredAlready",
        "A vote was already entered for them, and it stands. To replace it, enter this one again.");
    public static readonly Refusal OnlyTheClerkCorrectsBallots = new("OnlyTheClerkCorrectsBallots",
        "Only the clerk can correct a ballot. Tell the clerk how the member voted.");
    public static readonly Refusal NotClosed = new("NotClosed",
        "Only a closed vote can be corrected. While a vote is open, enter the ballot again.");
    public static readonly Refusal NotEnteredBallot = new("NotEnteredBallot",
        "Only a ballot that was entered for a member can be corrected. To change any other, the body must reconsider the vote.");
    public static readonly Refusal TooManyBallotCorrections = new("TooManyBallotCorrections",
        $"A vote can be corrected up to {BallotCorrection.MaxPerVote} times. Ask the body to vote again.");
    public static readonly Refusal VoteUnderWay = new("VoteUnderWay",
        "This correction changes a result, and another vote is under way. Enter it as soon as that vote is closed.");
    public static readonly Refusal VoidsOtherwise = new("VoidsOtherwise",
        "This correction now voids a different number of votes than you confirmed. Check what it does, then confirm it again.");
}
