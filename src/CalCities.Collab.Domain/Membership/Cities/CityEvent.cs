using CalCities.Collab.Groups;

namespace CalCities.Collab.Cities;

/// <summary>Everything that can have happened to a city. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record CityEvent
{
    [Kind("cities.registered.v1")]
    public sealed record Registered(string Name, string County, GroupId Division) : CityEvent;

    [Kind("cities.renamed.v1")]
    public sealed record Renamed(string Name) : CityEvent;

    [Kind("cities.moved.v1")]
    public sealed record Moved(GroupId Division) : CityEvent;

    [Kind("cities.admitted.v1")]
    public sealed record Admitted(DateOnly From) : CityEvent;

    [Kind("cities.withdrawn.v1")]
    public sealed record Withdrawn(DateOnly From) : CityEvent;

    [Kind("cities.body-sized.v1")]
    public sealed record BodySized(string Body, int Size) : CityEvent;

    /// <summary>Former are those who were designated before and are no longer.</summary>
    [Kind("cities.designated.v1")]
    public sealed record Designated(MemberId Delegate, ImmutableArray<MemberId> Alternates, DateOnly CouncilActedOn, ImmutableArray<MemberId> Former) : CityEvent;
}
