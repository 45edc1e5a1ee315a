namespace CalCities.Collab.Demo.Actors;

/// <summary>What actors do next in one stream, and how many seconds they rest after it.</summary>
internal sealed record DemoCue(ImmutableArray<(MemberId By, ICommand Command)> Acts, int Rest)
{
    /// <summary>For the bar under the banner. Empty for what is too small, or not for all members to read.</summary>
    public string News { get; init; } = "";

    public static DemoCue Of(MemberId by, ICommand command, int rest) => new([(by, command)], rest);
}

/// <summary>Who is looking, and when.</summary>
internal sealed record DemoMoment(DateTimeOffset Now, ImmutableArray<DemoVisitor> Visitors)
{
    /// <summary>Personas that a visitor had lately, and may come back to from a static page or a locked phone.</summary>
    public ImmutableHashSet<MemberId> Recent { get; init; } = [];

    /// <summary>A tour is about to begin, so the meeting waits for nobody.</summary>
    public bool IsHurried { get; init; }

    /// <summary>The bill to call next, whatever the agenda's order.</summary>
    public BillNumbers.BillId? Wanted { get; init; }

    /// <summary>The tour that the meeting waits for. Its visitor may be on another page.</summary>
    public Tour? Expected { get; init; }

    /// <summary>When a visitor last cast a first ballot in the live meeting.</summary>
    public DateTimeOffset LastBallot { get; init; }

    public bool IsVisitor(MemberId member) => Visitors.Any(visitor => visitor.Member == member);

    /// <summary>Whether actors may act as this persona. A tour's steps are left for whoever takes it.</summary>
    public bool IsFree(MemberId member) =>
        !IsVisitor(member) && !Recent.Contains(member) && Tour.All.All(tour => tour.Persona != member.Value);

    public bool IsOpen(string page) => Visitors.Any(visitor => visitor.Page == page);
}
