using CalCities.Collab.Kernel;

namespace CalCities.Collab.Groups;

/// <summary>A body of the league by its slug: a committee's short form ("eq"), else its name in kebab case ("los-angeles-county").</summary>
[GenerateSerializer, Immutable, Alias("groups.id")]
public readonly record struct GroupId(string Value)
    : IAggregateId<GroupCommand, GroupEvent>, IViewedId<GroupSight, GroupView, GroupEvent>, IFactId<GroupFact>
{
    /// <summary>The league's Board of Directors.</summary>
    public static GroupId Board { get; } = new("board");

    /// <summary>Every member city's voting delegate, under the league's president.</summary>
    public static GroupId Assembly { get; } = new("general-assembly");

    public StreamId Stream => new("group", Value);
    public override string ToString() => Value;
}
