using System.Text.RegularExpressions;

namespace CalCities.Collab.Hearings;

/// <summary>A committee of the Legislature by its code in the extract: "CX10".</summary>
public readonly partial record struct CommitteeId(string Value) : IAggregateId<CommitteeCommand, CommitteeEvent>
{
    public StreamId Stream => new("committee", Value);

    /// <summary>Whether any committee can be called so.</summary>
    public bool IsWellFormed => Pattern().IsMatch(Value ?? "");

    public override string ToString() => Value;

    [GeneratedRegex(@"\AC[XS][0-9]{2}\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Pattern();
}
