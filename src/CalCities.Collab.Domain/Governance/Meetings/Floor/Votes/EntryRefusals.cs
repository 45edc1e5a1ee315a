namespace CalCities.Collab.Meetings.Floor;

/// <summary>What stands against entering a member's vote.</summary>
public static class EntryRefusals
{
    public static readonly Refusal VotedOnDevice = new("VotedOnDevice",
        "They voted on their own device, and that vote stands. They can change it there until the vote is closed.");
    public static readonly Refusal OwnVoteStays = new("OwnVoteStays", "Your own vote can only be changed. Enter the right one.");
    public static readonly Refusal EnteredAlready = new("EnteredAlready",
        "A vote was already entered for them, and it stands. To replace it, enter this one again.");
}
