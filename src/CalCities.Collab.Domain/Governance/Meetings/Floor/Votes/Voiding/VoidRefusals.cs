namespace CalCities.Collab.Meetings.Floor;

public static class VoidRefusals
{
    public static readonly Refusal NotInTheRoom = new("OnlyTheRoomAgreesToVoid",
        "Only the clerk, an officer or a member who has checked in can agree, and nobody who is recused from this item.");

    public static readonly Refusal NotProposed = new("VoidNotProposed",
        "Nobody is asking to void this vote now. The chair can ask again, or correct the record.");

    public static readonly Refusal OwnProposal = new("OwnVoidProposal",
        "You asked to void this vote, so someone else must agree. Ask a member or the clerk.");

    public static Refusal JustMarkedAway(int minutes) => new("JustMarkedAway",
        "You have seen the tally, and the quorum is missing by your own entries. Ask to void the vote, and have a member or the clerk "
        + $"agree. If nobody can, try this again in {Plural.Of(minutes, "minute")}.");
}
