namespace CalCities.Collab.Weekly;

/// <summary>What staff add to "This week at the league". The hub assembles the rest when it is read.</summary>
public readonly record struct WeeklyId(string Value)
    : IAggregateId<WeeklyCommand, WeeklyEvent>, IViewedId<WeeklyVisibility, WeeklyView, WeeklyEvent>
{
    public static WeeklyId League { get; } = new("league");

    public StreamId Stream => new("weekly", Value);

    public override string ToString() => Value;
}
