using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Positions;
using Dapper;

namespace CalCities.Collab.Bills;

/// <summary>When the hub last recorded anything that can be news of a bill, so that Today reads only the bills that have moved.</summary>
internal sealed class BillMoveIndex(IEventStore store, Kinds kinds) : IIndex
{
    public const string IndexName = "bill-moves", Key = "all";

    private readonly ViewCache views = new(store, kinds);

    public string Name => IndexName;
    public int Version => 2;
    public IReadOnlyList<string> Tables => ["bill_moves"];

    public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var recorded in events)
            await Add(recorded, batch, cancel);
    }

    private async ValueTask Add(Recorded<object> recorded, IndexBatch batch, CancellationToken cancel)
    {
        IEnumerable<string> bills = recorded.Event switch
        {
            // Whatever an import tells of a bill ends with one of these.
            BillEvent.Observed or BillEvent.SessionEnded or BillEvent.DeadlineChecked or PositionEvent => [recorded.Stream.Key],
            BillEvent when recorded.Actor.Member is not null => [recorded.Stream.Key],
            HearingEvent.Listed e => e.Bills.Select(listed => listed.Bill.Value),
            HearingEvent e =>
                (await views.After<HearingView, HearingEvent>(recorded.With(e), cancel)).BillsAffectedBy(e).Select(bill => bill.Value),
            _ => [],
        };
        foreach (var bill in bills)
        {
            batch.Run(
                """
                insert into bill_moves (bill, position, at) values (@bill, @Position, @at)
                on conflict (bill) do update set position = excluded.position, at = excluded.at
                """, new { bill, recorded.Position, at = recorded.Time.ToUnixTimeMilliseconds() });
            batch.Touch(Key);
        }
    }
}

/// <summary>The last event about a bill: its position in the log, and its day.</summary>
public sealed record BillMove(long Position, DateOnly Day);

/// <summary>The bills that have moved lately.</summary>
public sealed record BillMoves(ImmutableDictionary<BillId, BillMove> Latest);

/// <summary>Which bills have moved; every signed-in person may read it.</summary>
public sealed class BillMoveQueries(IHubDatabase database)
{
    public const string Topic = $"{BillMoveIndex.IndexName}/{BillMoveIndex.Key}";

    /// <summary>Ten sessions' bills, the latest moves first.</summary>
    private const int MaxRows = 50_000;

    public async Task<BillMoves> Since(DateOnly day, CancellationToken cancel = default)
    {
        var since = California.At(day, TimeOnly.MinValue).ToUnixTimeMilliseconds();
        var rows = await database.Read(connection => connection.QueryAsync<(string Bill, long Position, long At)>(new CommandDefinition(
            "select bill, position, at from bill_moves where at >= @since order by at desc limit @limit",
            new { since, limit = MaxRows }, cancellationToken: cancel)), cancel);
        return new(rows.ToImmutableDictionary(
            row => new BillId(row.Bill),
            row => new BillMove(row.Position, California.Day(DateTimeOffset.FromUnixTimeMilliseconds(row.At)))));
    }
}
