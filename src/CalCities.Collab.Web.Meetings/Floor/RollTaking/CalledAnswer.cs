namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>What the clerk can enter for a name that is called. roll-commands.js makes a command of each.</summary>
internal enum CalledAnswer
{
    Yes,
    No,
    Abstain,
    NoAnswer,
    NotVoting,
}
