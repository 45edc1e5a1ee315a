namespace CalCities.Collab.Positions.StaffDesk;

/// <summary>A staff note that is being written. It outlasts its dialog.</summary>
public sealed class StaffNoteDraft
{
    public string Text { get; set; } = "";

    /// <summary>The note that its writer started from.</summary>
    public string Shown { get; init; } = "";
}
