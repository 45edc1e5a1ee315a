namespace CalCities.Collab.Rosters;

/// <summary>Everything that can have happened to an import of a roster. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record RosterEvent
{
    /// <summary>File is the hash of the upload, which is not kept, and Plan that of a stored file. No event holds an address.</summary>
    [Kind("rosters.begun.v1")]
    public sealed record Begun(string File, string Plan, int People, int Seats) : RosterEvent;

    [Kind("rosters.finished.v1")]
    public sealed record Finished : RosterEvent;

    [Kind("rosters.given-up.v1")]
    public sealed record GivenUp(string Reason) : RosterEvent;

    [Kind("rosters.undo-begun.v1")]
    public sealed record UndoBegun : RosterEvent;

    [Kind("rosters.undone.v1")]
    public sealed record Undone : RosterEvent;

    /// <summary>Reason says what could not be taken back.</summary>
    [Kind("rosters.partly-undone.v1")]
    public sealed record PartlyUndone(string Reason) : RosterEvent;
}
