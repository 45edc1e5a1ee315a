using System.Data.Common;
using System.Security.Cryptography;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Accounts;

/// <inheritdoc cref="IAccountBook"/>
internal sealed class AccountBook(IHubDatabase database) : IAccountBook
{
    /// <summary>Posts and ballots wait while rows are deleted.</summary>
    private const int DeletedAtOnce = 1_000;

    /// <summary>Posts and ballots wait while accounts are written, and SQLite binds a statement's parameters in quadratic time.</summary>
    private const int WrittenAtOnce = 20;

    public async Task<ImmutableDictionary<string, MemberId>> MembersOf(IReadOnlyCollection<string> emails, CancellationToken cancel = default)
    {
        var merges = await Merges(cancel);
        return (await HoldersOf(emails, cancel)).ToImmutableDictionary(
            held => held.Key, held => Successor(held.Value, merges), StringComparer.OrdinalIgnoreCase);
    }

    public async Task<MemberId> Successor(MemberId member, CancellationToken cancel = default) => Successor(member, await Merges(cancel));

    public async Task<ImmutableDictionary<string, MemberId>> NewMembersOf(IReadOnlyCollection<string> emails, CancellationToken cancel = default)
    {
        var found = ImmutableDictionary.CreateBuilder<string, MemberId>(StringComparer.OrdinalIgnoreCase);
        for (var others = 0; emails.Count > 0; others++)
        {
            var ids = await Candidates(emails, others, cancel);
            var taken = await EmailsOf(ids.Values, cancel);
            found.AddRange(ids.Where(pair => !taken.ContainsKey(pair.Value)));
            emails = [.. ids.Keys.Where(email => taken.ContainsKey(ids[email]))];
        }

        return found.ToImmutable();
    }

    public async Task<IdKey> KeyForIds(CancellationToken cancel = default)
    {
        if (await Stored() is { } secret)
            return IdKey.Of(secret);
        var made = RandomNumberGenerator.GetBytes(HMACSHA256.HashSizeInBytes);
        // Another host may be first, and then its key counts.
        await database.Write((connection, transaction) =>
            connection.ExecuteAsync("insert into id_key values (1, @made) on conflict (id) do nothing", new { made }, transaction), cancel);
        return IdKey.Of((await Stored())!);

        Task<byte[]?> Stored() => database.Read(connection => connection.ExecuteScalarAsync<byte[]?>("select secret from id_key"), cancel);
    }

    public async Task<ImmutableDictionary<MemberId, string>> EmailsOf(IReadOnlyCollection<MemberId> members, CancellationToken cancel = default)
    {
        var found = await With("id", [.. members.Select(member => member.Value)], cancel);
        return found.ToImmutableDictionary(row => new MemberId(row.Id), row => row.Email);
    }

    public async Task Save(IReadOnlyCollection<(MemberId Member, string Email)> accounts, CancellationToken cancel = default)
    {
        accounts = [.. accounts, .. await Exchanges(accounts, cancel)];
        try
        {
            await database.Write((connection, transaction) => Save(connection, transaction, accounts), cancel);
        }
        catch (DbException taken) when (taken.SqlState is "23505" || taken.Message.Contains("UNIQUE", StringComparison.Ordinal))
        {
            throw new AddressTakenException("Two accounts would have the same address.", taken);
        }
    }

    public Task Forget(IReadOnlyCollection<MemberId> members, CancellationToken cancel = default) =>
        Delete("accounts", "id", members, cancel);

    public async Task ForgetKeys(IReadOnlyCollection<MemberId> members, CancellationToken cancel = default)
    {
        await Delete("account_passkeys", "user_id", members, cancel);
        await Delete("account_logins", "user_id", members, cancel);
    }

    private static MemberId Successor(MemberId member, Dictionary<MemberId, MemberId> merges)
    {
        // Two accounts that were merged into each other at the same moment would make a circle.
        for (var steps = 0; steps < merges.Count && merges.TryGetValue(member, out var next); steps++)
            member = next;
        return member;
    }

    /// <summary>An id for each address. Someone who joined under an earlier release and then lost their account keeps their id.</summary>
    private async Task<Dictionary<string, MemberId>> Candidates(IReadOnlyCollection<string> emails, int others, CancellationToken cancel)
    {
        var key = await KeyForIds(cancel);
        var select = $"select stream from events where version = 1 and {Dialect.Among(database.IsPostgres, "stream", "@streams")}";
        string[] streams = [.. emails.Select(email => MemberId.OfEmail(IdKey.Unkeyed, email, others).Stream.ToString())];
        var joined = (await database.Read(db => db.QueryAsync<string>(select, new { streams }), cancel)).ToHashSet(StringComparer.Ordinal);
        return emails.ToDictionary(email => email, IdOf, StringComparer.Ordinal);

        MemberId IdOf(string email)
        {
            var earlier = MemberId.OfEmail(IdKey.Unkeyed, email, others);
            return joined.Contains(earlier.Stream.ToString()) ? earlier : MemberId.OfEmail(key, email, others);
        }
    }

    private async Task<Dictionary<MemberId, MemberId>> Merges(CancellationToken cancel) =>
        (await database.Read(connection => connection.QueryAsync<(string From, string Into)>(
            "select member, merged_into from members_list where merged_into is not null"), cancel))
        .ToDictionary(row => new MemberId(row.From), row => new MemberId(row.Into));

    private async Task<Dictionary<string, MemberId>> HoldersOf(IEnumerable<string> emails, CancellationToken cancel)
    {
        Dictionary<string, MemberId> found = new(StringComparer.OrdinalIgnoreCase);
        foreach (var (id, email) in await With("normalized_email", [.. emails.Select(Normalized)], cancel))
            found[email] = new MemberId(id);
        return found;
    }

    /// <summary>Where someone is given the address of their own merged account, that one takes their former address, or has none.</summary>
    private async Task<List<(MemberId, string)>> Exchanges(
        IReadOnlyCollection<(MemberId Member, string Email)> accounts, CancellationToken cancel)
    {
        List<(MemberId, string)> exchanges = [];
        if (await Merges(cancel) is not { Count: > 0 } merges)
            return exchanges;
        var holders = await HoldersOf(accounts.Select(account => account.Email), cancel);
        foreach (var (member, email) in accounts)
        {
            if (!holders.TryGetValue(email.Trim(), out var holder) || holder == member || Successor(holder, merges) != member)
                continue;
            if ((await EmailsOf([member], cancel)).TryGetValue(member, out var former))
                exchanges.Add((holder, former));
            else
                await Forget([holder], cancel);
        }

        return exchanges;
    }

    private async Task Delete(string table, string column, IReadOnlyCollection<MemberId> members, CancellationToken cancel)
    {
        var delete = $"delete from {table} where {Dialect.Among(database.IsPostgres, column, "@ids")}";
        foreach (var ids in members.Select(member => member.Value).Chunk(DeletedAtOnce))
            await database.Write((connection, transaction) => connection.ExecuteAsync(delete, new { ids }, transaction), cancel);
    }

    private async Task Save(DbConnection connection, DbTransaction transaction, IReadOnlyCollection<(MemberId Member, string Email)> all)
    {
        // First nobody has an address, so that two who change theirs for each other's don't meet.
        var forget = $"update accounts set normalized_email = null where {Dialect.Among(database.IsPostgres, "id", "@ids")}";
        await connection.ExecuteAsync(forget, new { ids = all.Select(account => account.Member.Value).ToArray() }, transaction);
        foreach (var some in all.Chunk(WrittenAtOnce))
            await Insert(connection, transaction, some);
    }

    /// <summary>The accounts that have an address, and one of these values in a column.</summary>
    private Task<IEnumerable<(string Id, string Email)>> With(string column, string[] some, CancellationToken cancel) => database.Read(
        connection => connection.QueryAsync<(string, string)>(
            $"select id, email from accounts where {Dialect.Among(database.IsPostgres, column, "@some")} and email is not null", new { some }),
        cancel);

    private static Task<int> Insert(DbConnection connection, DbTransaction transaction, (MemberId Member, string Email)[] accounts)
    {
        var values = new DynamicParameters();
        foreach (var (i, (member, email)) in accounts.Index())
        {
            values.Add($"i{i}", member.Value);
            values.Add($"e{i}", email.Trim());
            values.Add($"n{i}", Normalized(email));
            values.Add($"s{i}", Guid.NewGuid().ToString());
        }

        return connection.ExecuteAsync(
            $"""
            insert into accounts (id, email, normalized_email, concurrency_stamp) values {string.Join(", ", accounts.Index().Select(row => $"(@i{row.Index}, @e{row.Index}, @n{row.Index}, @s{row.Index})"))}
            on conflict (id) do update set email = excluded.email, normalized_email = excluded.normalized_email,
                concurrency_stamp = excluded.concurrency_stamp,
                invited = case when lower(accounts.email) = lower(excluded.email) then accounts.invited end
            """, values, transaction);
    }

    /// <summary>As Identity's own normalizer spells it.</summary>
    internal static string Normalized(string email) => email.Trim().Normalize().ToUpperInvariant();
}
