using CalCities.Collab.Groups;

namespace CalCities.Collab.Cities;

/// <summary>A city in a list; Council is its council's size, 0 where nobody has given it.</summary>
public sealed record CityRow(CityId City, string Name, string County, GroupId Division, bool IsMember, int Council)
{
    /// <inheritdoc cref="AssumedCouncil"/>
    public bool IsCouncilAssumed { get; init; }

    public bool IsCouncilChecked => Council > 0 && !IsCouncilAssumed;
}
