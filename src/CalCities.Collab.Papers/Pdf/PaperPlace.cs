namespace CalCities.Collab.Papers;

/// <summary>Where a part or a table's row begins: its page, from 0, and its distance from the top there, in points.</summary>
public sealed record PaperPlace(int Page, float Top = 0);
