using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Accounts;

/// <summary>A person as the keepers of accounts see them; Email is null for who has no account.</summary>
public sealed record AccountRow(
    MemberId Member, string DisplayName, Duty Duty, string? Email, DateTimeOffset? Invited, DateTimeOffset? SignedIn)
{
    public MemberId? MergedInto { get; init; }
}

/// <summary>Lists of people with their accounts, for those who run accounts alone.</summary>
public sealed class AccountDirectory
{
    /// <summary>What a page shows; whoever looks for one among more types more of their name.</summary>
    public const int MaxFound = 50;

    /// <summary>The index that writes members_list.</summary>
    private const string MemberIndex = "members";

    private readonly IHubDatabase database;
    private readonly IEventStore store;
    private readonly IGrainFactory grains;

    internal AccountDirectory(IHubDatabase database, IEventStore store, IGrainFactory grains) =>
        (this.database, this.store, this.grains) = (database, store, grains);

    /// <summary>Whether an admin has an account to sign in to, as far as the lists have read the log.</summary>
    public Task<bool> HasAdmin(CancellationToken cancel = default) => database.Read(
        async connection => await connection.ExecuteScalarAsync<long>(
            "select count(*) from members_list m join accounts a on a.id = m.member where m.duty = @admin and m.suspended = 0",
            new { admin = (int)Duty.Admin }) > 0,
        cancel);

    /// <summary>Whether no admin has an account. Waits, however long, until the list of members is current.</summary>
    public async Task<bool> NeedsFirstAdmin(CancellationToken cancel)
    {
        var feed = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        var head = await store.Head(cancel);
        for (var reached = await feed.Reached(); reached.Of(MemberIndex) < head;)
            reached = await feed.WaitForIndex(MemberIndex, head).WaitAsync(cancel);
        return !await HasAdmin(cancel);
    }

    /// <summary>People whose name, office, city or address holds these words, by city and office; the first of them.</summary>
    public async Task<ImmutableArray<AccountRow>> Find(string words, CancellationToken cancel = default)
    {
        var like = LikePattern.Holding(words);
        var byAddress = await database.Read(connection => connection.QueryAsync<string>(
            "select id from accounts where lower(email) like @like escape '!' order by id limit @MaxFound", new { like, MaxFound }), cancel);
        var parameters = new DynamicParameters(new { MaxFound });
        var fits = LikePattern.EveryWord("words", TypedName.Sought(words), parameters);
        var byName = await database.Read(names => names.QueryAsync<string>(
            $"select member from members_list where {fits} order by city, office, member limit @MaxFound", parameters), cancel);
        return await Rows([.. byName.Union(byAddress, StringComparer.Ordinal).Take(MaxFound)], cancel);
    }

    /// <summary>The first of those with an address who were never invited, never signed in, and are not suspended.</summary>
    public async Task<ImmutableArray<MemberId>> NotInvited(int most, CancellationToken cancel = default)
    {
        var ids = await database.Read(connection => connection.QueryAsync<string>(
            """
            select id from accounts where signed_in is null and invited is null and email is not null
                and id not in (select member from members_list where suspended = 1)
            order by id limit @most
            """,
            new { most }), cancel);
        return [.. ids.Select(id => new MemberId(id))];
    }

    /// <summary>Everyone in the list of members.</summary>
    public Task<ImmutableArray<AccountRow>> All(CancellationToken cancel = default) => Rows(ids: null, cancel);

    /// <summary>One person.</summary>
    public async Task<AccountRow?> Of(MemberId member, CancellationToken cancel = default) => (await Rows([member.Value], cancel)).FirstOrDefault();

    /// <summary>Everyone who has an address and knows of the hub: they were invited or have signed in.</summary>
    public async Task<ImmutableArray<MemberId>> Reachable(CancellationToken cancel = default)
    {
        var ids = await database.Read(connection => connection.QueryAsync<string>(
            "select id from accounts where email is not null and (signed_in is not null or invited is not null) order by id"), cancel);
        return [.. ids.Select(id => new MemberId(id))];
    }

    /// <summary>Notes that an invitation was sent.</summary>
    public Task NoteInvited(MemberId member, DateTimeOffset at) => Note("update accounts set invited = @at where id = @id", member, at);

    /// <summary>Notes that someone came in.</summary>
    public Task NoteSignedIn(MemberId member, DateTimeOffset at) => Note("update accounts set signed_in = @at where id = @id", member, at);

    private Task Note(string sql, MemberId member, DateTimeOffset at) => database.Write((connection, transaction) =>
        connection.ExecuteAsync(sql, new { id = member.Value, at = at.ToUnixTimeMilliseconds() }, transaction));

    /// <param name="ids">Null for everyone.</param>
    private async Task<ImmutableArray<AccountRow>> Rows(string[]? ids, CancellationToken cancel)
    {
        string Where(string column) => ids is null ? "" : $"where {Dialect.Among(database.IsPostgres, column, "@ids")}";

        var accounts = (await database.Read(connection => connection.QueryAsync<(string Id, string? Email, long? Invited, long? SignedIn)>(
            $"select id, email, invited, signed_in from accounts {Where("id")}", new { ids = ids ?? [] }), cancel))
            .ToDictionary(account => account.Id, StringComparer.Ordinal);
        var named = $"select member, name, office, city, cast(duty as bigint), merged_into from members_list {Where("member")}";
        var people = (await database.Read(names =>
                names.QueryAsync<(string Member, string? Name, string Office, string? City, long Duty, string? Into)>(
                    named, new { ids = ids ?? [] }), cancel))
            .ToDictionary(person => person.Member, StringComparer.Ordinal);
        return
        [
            .. from id in ids ?? [.. people.Keys]
               let account = accounts.GetValueOrDefault(id)
               let person = people.GetValueOrDefault(id)
               where account.Id is not null || person.Member is not null
               select new AccountRow(new MemberId(id), person.Member is null ? id : string.Join(", ", new[] { person.Name, person.Office, person.City }.OfType<string>()), (Duty)person.Duty,
                   account.Email, Time(account.Invited), Time(account.SignedIn))
               { MergedInto = person.Into is null ? null : new MemberId(person.Into) },
        ];
    }

    private static DateTimeOffset? Time(long? milliseconds) => milliseconds is { } at ? DateTimeOffset.FromUnixTimeMilliseconds(at) : null;
}
