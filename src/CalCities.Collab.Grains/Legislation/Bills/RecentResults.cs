using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Bills;

/// <summary>
/// The bills whose status comes from a hearing's result, because their history doesn't have it yet. The table "bills" stores the
/// history's status, so a query by status or committee takes these bills from here.
/// </summary>
internal sealed class RecentResults(Dictionary<string, BillOutlook> outlooks)
{
    /// <summary>The results that may be news. <see cref="BillOutlook"/> says which are.</summary>
    private const string Select = $"""
        select b.bill as Bill, bills.progress as Progress, h.id as Hearing, coalesce(nullif(h.name, ''), c.name, h.code) as Committee,
            b.outcome as Outcome
        from bills join hearing_bills b on b.bill = bills.bill join hearings_list h on h.id = b.hearing
            left join {BillQueries.LatestCommittees} c on c.code = h.code
        where bills.state < @ended and bills.progress is not null and b.outcome is not null and h.day >= bills.last_date
            and {HearingFilter.IsListed}
        order by h.day, {HearingListReader.Clock} nulls last, h.id
        """;

    public static RecentResults None { get; } = new(new(StringComparer.Ordinal));

    public string[] Bills => [.. outlooks.Keys];

    public IEnumerable<BillState> States => outlooks.Values.Select(outlook => outlook.Status.State);

    public string[] Holders => [.. outlooks.Values.Select(outlook => outlook.Holder?.Code).OfType<string>()];

    public static async Task<RecentResults> Read(IHubDatabase database, CancellationToken cancel)
    {
        var values = new { ended = BillQueries.FirstEndedState, gone = (int)HearingStatus.Gone };
        var rows = await database.Read(
            connection => connection.QueryAsync<Row>(new CommandDefinition(Select, values, cancellationToken: cancel)), cancel);
        Dictionary<string, BillOutlook> outlooks = new(StringComparer.Ordinal);
        foreach (var results in rows.GroupBy(row => row.Bill, StringComparer.Ordinal))
        {
            var progress = JsonSerializer.Deserialize<BillProgress>(results.First().Progress, Kinds.Json)!;
            if (BillOutlook.AfterResults(progress, results.Select(row => row.ToHearingRow())) is { Heard: not null } outlook)
                outlooks[results.Key] = outlook;
        }

        return new(outlooks);
    }

    public string[] WithStatus(string filter) => [.. outlooks.Where(bill => bill.Value.Status.Matches(filter)).Select(bill => bill.Key)];

    public string[] HeldBy(string committee) => [.. outlooks.Where(bill => bill.Value.Holder?.Code == committee).Select(bill => bill.Key)];

    /// <summary>Null for a bill whose history says it all.</summary>
    public string? StatusOf(string bill) => outlooks.GetValueOrDefault(bill)?.Status.Words;

    /// <summary>The same text as long as every filter finds the same of these bills.</summary>
    public string Fingerprint()
    {
        var all = string.Join(' ', outlooks.Select(bill => $"{bill.Key}:{bill.Value.Status.State}:{bill.Value.Holder?.Code}"));
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(all)));
    }

    private sealed class Row
    {
        public string Bill { get; init; } = "";
        public string Progress { get; init; } = "";
        public string Hearing { get; init; } = "";
        public string Committee { get; init; } = "";
        public string Outcome { get; init; } = "";

        /// <summary>It has only what a status is made of.</summary>
        public HearingRow ToHearingRow()
        {
            var hearing = new HearingId(Hearing);
            var heard = new HearingBillRow(new BillId(Bill), "", HearingStatus.Set, null, ByLeague: false, ForLetters: false)
            {
                Outcome = JsonSerializer.Deserialize<HearingOutcome>(Outcome, Kinds.Json),
            };
            var name = HearingListReader.NameOf(hearing, Committee);
            return new(hearing, name, null, "", IsCancelled: false, default, IsDueKnown: false, null, 1, [heard]);
        }
    }
}
