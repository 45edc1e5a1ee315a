using CalCities.Collab.Cities;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Groups;

/// <summary>A group in a list: how many seats are filled, what it deals with, and what it does with positions.</summary>
public sealed record GroupRow(GroupId Group, string Name, GroupKind Kind, string Scope, int Seats)
{
    public GroupPower Power { get; init; }

    /// <summary>Merged or retired.</summary>
    public bool HasEnded { get; init; }

    /// <summary>How many cities its <see cref="Eligibility"/> lists.</summary>
    public int Cities { get; init; }

    public bool IsRosterPrivate { get; init; }
}

/// <summary>A person in a roster: name where one is known, "Mayor", "Davis" (null for the league's own people), who appointed them, and for an alternate whose holder's.</summary>
public sealed record RosterRow(MemberId Member, string Office, string? City, Role Role)
{
    public string? Name { get; init; }
    public Appointer? By { get; init; }
    public MemberId? AlternateFor { get; init; }

    /// <summary>The city's id where its name doesn't tell it, as after a renaming.</summary>
    public CityId? HomeId { get; init; }

    public CityId? Home => Profile.HomeOf(HomeId, City);

    /// <summary>Sits on a council or commission at home.</summary>
    public bool IsElected { get; init; }

    public bool IsSuspended { get; init; }

    public string DisplayName => string.Join(", ", new[] { Name, Office, City }.OfType<string>());
}

/// <summary>A seat that someone holds, with the group's name and who appointed them.</summary>
public sealed record SeatRow(MemberId Member, GroupId Group, string Name, Role Role, Appointer? By);

/// <summary>Lists of groups and of the people in them, from the Groups index; every signed-in person may read them.</summary>
public sealed class GroupQueries(IHubDatabase database)
{
    /// <summary>The name of the index that these queries read.</summary>
    public const string Index = "groups";

    /// <summary>Told when any group is founded, renamed or has ended.</summary>
    public const string TopicOfAll = "groups/all";

    /// <summary>The policy committees, which are the areas that bills are sorted into.</summary>
    public async Task<ImmutableArray<GroupRow>> Areas() => (await All()).RemoveAll(group => group.Kind != GroupKind.PolicyCommittee);

    /// <summary>All groups by kind and name; those that have ended only when asked for.</summary>
    public Task<ImmutableArray<GroupRow>> All(bool withEnded = false) => database.Read(async connection =>
    {
        var rows = await connection
            .QueryAsync<(string Slug, string Name, long Kind, string Scope, long Seats, long Power, long Ended, long Cities, long Private)>(
            """
            select slug, name, cast(kind as bigint), scope, (select count(*) from seats_list s where s.group_slug = g.slug),
                cast(power as bigint), cast(ended as bigint), cities, private_roster
            from groups_list g where ended = 0 or @ended = 1 order by kind, name
            """, new { ended = withEnded ? 1 : 0 });
        return rows.Select(row => new GroupRow(new(row.Slug), row.Name, (GroupKind)row.Kind, row.Scope, (int)row.Seats)
        {
            Power = (GroupPower)row.Power,
            HasEnded = row.Ended == 1,
            Cities = (int)row.Cities,
            IsRosterPrivate = row.Private == 1,
        }).OrderBy(group => group.Kind).ThenBy(group => group.Name, SearchText.Alphabetical).ToImmutableArray();
    });

    /// <summary>A group's roster: chair, vice chair, then by city.</summary>
    public Task<ImmutableArray<RosterRow>> Roster(GroupId group) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<Row>(
            """
            select s.member as Member, m.name as Name, m.office as Office, m.city as City, s.role as Role, s.appointer as Appointer,
                s.alternate_for as AlternateFor, m.body as Body,
                m.city_slug as Home, m.suspended as Suspended
            from seats_list s join members_list m on m.member = s.member
            where s.group_slug = @slug
            """, new { slug = group.Value });
        return InOrder(rows.Select(row => RowOf(row, new Held((Role)row.Role, row.Appointer is null ? null : new Appointer(row.Appointer),
            row.AlternateFor is null ? null : new MemberId(row.AlternateFor)))));
    });

    /// <summary>Who leads the Board, and with it the General Assembly.</summary>
    public async Task<IEnumerable<RosterRow>> Leaders() => (await Roster(GroupId.Board)).Where(row => row.Role is Role.Chair or Role.ViceChair);

    /// <summary>A prepared roster in the same order; who has no account is left out.</summary>
    public Task<ImmutableArray<RosterRow>> Roster(NextTerm next, CancellationToken cancel = default) => Roster(next.Seats, cancel);

    /// <summary>The same of any seats, by member.</summary>
    public async Task<ImmutableArray<RosterRow>> Roster(IReadOnlyDictionary<string, Held> seats, CancellationToken cancel = default)
    {
        var query = new CommandDefinition(
            $"""
            select member as Member, name as Name, office as Office, city as City, body as Body, city_slug as Home, suspended as Suspended
            from members_list where {Dialect.Among(database.IsPostgres, "member", "@ids")}
            """, new { ids = seats.Keys.ToArray() }, cancellationToken: cancel);
        var rows = await database.Read(connection => connection.QueryAsync<Row>(query), cancel);
        return InOrder(rows.Select(row => RowOf(row, seats[row.Member])));
    }

    private static ImmutableArray<RosterRow> InOrder(IEnumerable<RosterRow> rows) =>
    [
        .. rows.OrderBy(row => row.Role switch { Role.Chair => 0, Role.ViceChair => 1, _ => 2 })
            .ThenBy(row => row.City, SearchText.Alphabetical).ThenBy(row => row.Office, SearchText.Alphabetical)
            .ThenBy(row => row.Member.Value, StringComparer.Ordinal),
    ];

    /// <summary>The seats of some people in groups that have not ended, by the group's name.</summary>
    public async Task<ImmutableArray<SeatRow>> SeatsOf(IReadOnlyCollection<MemberId> members, CancellationToken cancel = default)
    {
        if (members.Count == 0)
            return [];
        var parameters = new { ids = members.Select(member => member.Value).ToArray() };
        var rows = await database.Read(connection => connection.QueryAsync<(string Member, string Slug, string Name, long Role, string? By)>(new CommandDefinition(
            $"""
            select s.member, s.group_slug, g.name, cast(s.role as bigint), s.appointer
            from seats_list s join groups_list g on g.slug = s.group_slug
            where {Dialect.Among(database.IsPostgres, "s.member", "@ids")} order by g.name
            """, parameters, cancellationToken: cancel)), cancel);
        return [.. rows.Select(row => new SeatRow(new(row.Member), new(row.Slug), row.Name, (Role)row.Role, row.By is null ? null : new Appointer(row.By)))];
    }

    /// <summary>The groups that have someone on the roster of their next term. A group's own view says who may know that.</summary>
    public async Task<ImmutableArray<GroupId>> NextTermsOf(MemberId member, CancellationToken cancel = default)
    {
        var query = new CommandDefinition(
            "select group_slug from next_seats_list where member = @member", new { member = member.Value }, cancellationToken: cancel);
        var slugs = await database.Read(connection => connection.QueryAsync<string>(query), cancel);
        return [.. slugs.Select(slug => new GroupId(slug))];
    }

    private static RosterRow RowOf(Row row, Held held) => new(new(row.Member), row.Office, row.City, held.Role)
    {
        Name = row.Name,
        By = held.By,
        AlternateFor = held.AlternateFor,
        HomeId = row.Home is { } home ? new CityId(home).UnlessOf(row.City) : null,
        IsElected = row.Body is not null,
        IsSuspended = row.Suspended == 1,
    };

    private sealed class Row
    {
        public string Member { get; init; } = "";
        public string? Name { get; init; }
        public string Office { get; init; } = "";
        public string? City { get; init; }
        public int Role { get; init; }
        public string? Appointer { get; init; }
        public string? AlternateFor { get; init; }
        public string? Body { get; init; }
        public string? Home { get; init; }
        public int Suspended { get; init; }
    }
}
