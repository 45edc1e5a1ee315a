using System.Runtime.InteropServices;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Members;

/// <summary>A person in the directory: a name where one is known, office, city (null for the league's own people), and the council or commission they sit on.</summary>
public sealed record MemberRow(MemberId Member, string? Name, string Office, string? City, Duty Duty, string? Body, bool IsSuspended)
{
    /// <summary>The city's id, as <see cref="Profile.Home"/>.</summary>
    public CityId? Home { get; init; }

    /// <inheritdoc cref="MemberView.HasLeft"/>
    public bool HasLeft { get; init; }

    public string DisplayName => string.Join(", ", new[] { Name, Office, City }.OfType<string>());
}

/// <summary>People, from the Members index; every signed-in person may read who is in the league.</summary>
public sealed class MemberQueries(IHubDatabase database)
{
    /// <summary>What one looks through; a longer search has a word more.</summary>
    public const int MaxRows = 100;

    /// <summary>Told when anyone joins or is described anew.</summary>
    public const string TopicOfAll = "members/all";

    private static readonly Memo<ImmutableDictionary<MemberId, MemberRow>, MemberRow[]> Unseated = new(1);

    private volatile Known? known;

    public static string TopicOf(CityId city) => $"members/{city}";

    /// <summary>People whose name, office or city hold every word of the text, by city and office; suspended ones only when asked for.</summary>
    public Task<ImmutableArray<MemberRow>> Find(string text, bool withSuspended = false, CancellationToken cancel = default) => database.Read(async connection =>
    {
        var parameters = new DynamicParameters(new { limit = MaxRows, suspended = withSuspended ? 1 : 0 });
        var fits = LikePattern.EveryWord("words", TypedName.Sought(text), parameters);
        var found = Rows(await connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where (suspended = 0 or @suspended = 1) and {fits} order by city, office, name, member limit @limit",
            parameters, cancellationToken: cancel)));
        return ByOffice(found).OrderBy(row => row.City, SearchText.Alphabetical).ToImmutableArray();
    }, cancel);

    /// <summary>A city's officials, by office.</summary>
    public Task<ImmutableArray<MemberRow>> Of(CityId city, CancellationToken cancel = default) => database.Read(async connection =>
        ByOffice(Rows(await connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where city_slug = @city order by member", new { city = city.Value }, cancellationToken: cancel)))), cancel);

    /// <summary>League staff who can sign in, by office.</summary>
    public Task<ImmutableArray<MemberRow>> Staff(CancellationToken cancel = default) => database.Read(async connection =>
        ByOffice(Rows(await connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where duty = @duty and suspended = 0", new { duty = (int)Duty.Staff }, cancellationToken: cancel)))), cancel);

    /// <summary>Those of these people who have an account.</summary>
    public Task<ImmutableDictionary<MemberId, MemberRow>> Named(IReadOnlyCollection<MemberId> members, CancellationToken cancel = default)
    {
        var query = new CommandDefinition($"{Select} where {Dialect.Among(database.IsPostgres, "member", "@asked")}",
            new { asked = members.Select(member => member.Value).ToArray() }, cancellationToken: cancel);
        return database.Read(async db => Rows(await db.QueryAsync<Row>(query)).ToImmutableDictionary(row => row.Member), cancel);
    }

    /// <summary>All who have an account. Many pages ask, so it is read again only once the index has taken a member's event.</summary>
    public async Task<ImmutableDictionary<MemberId, MemberRow>> Everyone(CancellationToken cancel = default)
    {
        var before = known;
        var position = (await Checkpoints.Read(database, "index:members"))?.Position ?? 0;
        if (before is not null && before.Position <= position && !await HasMemberEvent(before.Position, position, cancel))
        {
            known = before with { Position = position };
            return before.People;
        }

        var rows = await database.Read(db => db.QueryAsync<Row>(new CommandDefinition(Select, cancellationToken: cancel)), cancel);
        var people = Rows(rows).ToImmutableDictionary(row => row.Member);
        known = new(position, people);
        return people;
    }

    /// <summary>Active mayors and council members who sit on no body, so the open-meeting guard doesn't count them.</summary>
    public async Task<ImmutableArray<MemberRow>> WithoutCouncil(CancellationToken cancel = default) =>
        ImmutableCollectionsMarshal.AsImmutableArray(Unseated.Get(await Everyone(cancel), everyone =>
        [
            .. everyone.Values
                .Where(row => row is { Body: null, IsSuspended: false, Home: { } city } && CouncilOffices.Includes(row.Office, city))
                .OrderBy(row => row.City, SearchText.Alphabetical).ThenBy(row => row.Office, SearchText.Alphabetical)
                .ThenBy(row => row.Name, SearchText.Alphabetical).ThenBy(row => row.Member.Value, StringComparer.Ordinal),
        ]));

    private Task<bool> HasMemberEvent(long after, long until, CancellationToken cancel) => database.Read(async connection =>
        await connection.ExecuteScalarAsync<long?>(new CommandDefinition(
            "select position from events where position > @after and position <= @until and stream like 'member/%' limit 1",
            new { after, until }, cancellationToken: cancel)) is not null, cancel);

    private const string Select = """
        select member as Member, name as Name, office as Office, city as City, duty as Duty, body as Body, suspended as Suspended,
            has_left as HasLeft, city_slug as Home
        from members_list
        """;

    private static ImmutableArray<MemberRow> Rows(IEnumerable<Row> rows) =>
    [
        .. rows.Select(row => new MemberRow(new(row.Member), row.Name, row.Office, row.City, (Duty)row.Duty, row.Body, row.Suspended == 1)
        {
            Home = row.Home is { } home ? new(home) : null,
            HasLeft = row.HasLeft == 1,
        }),
    ];

    private static ImmutableArray<MemberRow> ByOffice(ImmutableArray<MemberRow> rows) =>
        [.. rows.OrderBy(row => row.Office, SearchText.Alphabetical).ThenBy(row => row.Name, SearchText.Alphabetical)];

    /// <param name="Position">The index had read the log at least this far.</param>
    private sealed record Known(long Position, ImmutableDictionary<MemberId, MemberRow> People);

    private sealed class Row
    {
        public string Member { get; init; } = "";
        public string? Name { get; init; }
        public string Office { get; init; } = "";
        public string? City { get; init; }
        public int Duty { get; init; }
        public string? Body { get; init; }
        public int Suspended { get; init; }
        public int HasLeft { get; init; }
        public string? Home { get; init; }
    }
}
