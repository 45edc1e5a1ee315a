using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Notices;
using Dapper;

namespace CalCities.Collab.Inbox;

/// <summary>
/// Where in the log each notice type began, so that an upgrade doesn't fill inboxes with the past. The positions are checkpoints, which a
/// rebuild leaves alone and a backup keeps.
/// </summary>
internal sealed class NoticeStarts(IReadOnlyDictionary<string, long> checkpoints)
{
    private const string Corrections = "notice:corrections";

    public static Task<NoticeStarts> Read(IHubDatabase database, CancellationToken cancel) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<(string Name, long Position)>(
            new CommandDefinition("select name, position from checkpoints where name like 'notice:%'", cancellationToken: cancel));
        return new NoticeStarts(rows.ToDictionary(row => row.Name, row => row.Position, StringComparer.Ordinal));
    }, cancel);

    /// <summary>Types that this hub has not run before begin at the end of its log. Of two runners, the first decides.</summary>
    public static async Task AddNewTypes(IHubDatabase database, long head, CancellationToken cancel)
    {
        const string Insert = "insert into checkpoints (name, version, position) values (@name, 1, @head) on conflict (name) do nothing";
        var known = await Read(database, cancel);
        var names = NoticeTypes.ByName.Values.Where(type => !known.Covers(type, long.MaxValue)).Select(NameOf);
        if (!known.CoversCorrections(long.MaxValue))
            names = names.Append(Corrections);
        var rows = names.Order(StringComparer.Ordinal).Select(name => new { name, head }).ToArray();
        if (rows.Length > 0)
            await database.Write((connection, transaction) => connection.ExecuteAsync(Insert, rows, transaction), cancel);
    }

    public bool Covers(NoticeType type, long position) => type.CoversWholeLog || HasBegun(NameOf(type), position);

    /// <summary>Before this, a wrong notice is replaced or removed without a word.</summary>
    public bool CoversCorrections(long position) => HasBegun(Corrections, position);

    private bool HasBegun(string name, long position) => checkpoints.TryGetValue(name, out var start) && position > start;

    private static string NameOf(NoticeType type) => $"notice:{type.Name}";
}
