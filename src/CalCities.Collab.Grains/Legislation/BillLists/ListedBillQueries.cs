using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.BillLists;

/// <summary>Looks up bills to put on a list.</summary>
public sealed class ListedBillQueries(IHubDatabase database)
{
    private const string Select = "select bill, subject, authors from bills";

    /// <summary>The bills of every kind and session that have one of these numbers now.</summary>
    public async Task<ImmutableArray<BillOutline>> WithNumbers(IEnumerable<int> numbers, CancellationToken cancel = default)
    {
        var sql = $"{Select} where {Dialect.Among(database.IsPostgres, "number", "@asked")} and state <> {BillQueries.Renumbered}";
        return [.. await Read(sql, new { asked = numbers.ToArray() }, cancel)];
    }

    public async Task<ImmutableArray<BillOutline>> OfSession(string years, CancellationToken cancel = default) =>
        [.. await Read($"{Select} where years = @years", new { years }, cancel)];

    private async Task<IEnumerable<BillOutline>> Read(string sql, object values, CancellationToken cancel)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Bill, string Subject, string Authors)>(
            new CommandDefinition(sql, values, cancellationToken: cancel)), cancel);
        return rows.Select(row => new BillOutline(new BillId(row.Bill), row.Subject, row.Authors));
    }
}
