using CalCities.Collab.Design;

namespace CalCities.Collab.Admin;

/// <summary>A row of the status table on /admin. Null lines are left out.</summary>
internal sealed record StatusRow(string Name, Tone Tone, params string?[] Lines)
{
    /// <summary>The model of the form that the row offers.</summary>
    public object? Form { get; init; }
}
