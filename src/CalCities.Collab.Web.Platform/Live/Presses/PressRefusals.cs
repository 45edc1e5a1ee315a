namespace CalCities.Collab.Live.Presses;

/// <summary>Why a press never reached a decider.</summary>
public static class PressRefusals
{
    /// <summary>The press has no command that a button may send. Another version of the hub drew its button.</summary>
    public static readonly Refusal OutOfDate = new("OutOfDate",
        "This was pressed before the hub was updated, and may not be recorded. Check the page, then press again if it is missing.");

    public static readonly Refusal NothingToUndo = new("NothingToUndo", "What this would undo was never recorded.");
}
