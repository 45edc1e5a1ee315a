using System.Text.Json.Serialization;

namespace CalCities.Collab.Rosters;

/// <summary>Everything that can be asked of an import of a roster.</summary>
public closed record RosterCommand : ICommand
{
    /// <summary>Begins an import. File is the hash of the upload, which isn't kept. Plan is that of the stored changes.</summary>
    [Kind("rosters.begin")]
    public sealed record Begin(string File, string Plan, int People, int Seats) : RosterCommand;

    /// <summary>All of it is in the log.</summary>
    [Kind("rosters.finish")]
    public sealed record Finish : RosterCommand;

    /// <summary>It could not be brought in whole, so what was brought in was taken back.</summary>
    [Kind("rosters.give-up")]
    public sealed record GiveUp(string Reason) : RosterCommand;

    /// <summary>Begins to take back what was brought in.</summary>
    [Kind("rosters.undo")]
    public sealed record Undo : RosterCommand;

    /// <summary>All of it was taken back that could be.</summary>
    [Kind("rosters.finish-undo")]
    public sealed record FinishUndo : RosterCommand
    {
        /// <summary>What could not be, and why.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Refused { get; init; }
    }
}
