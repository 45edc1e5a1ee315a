using CalCities.Collab.Ledger;
using CalCities.Collab.Testing;

namespace CalCities.Collab;

/// <summary>All that a doubting member would keep of a hub's ledger: its head, its keys and each receipt.</summary>
internal sealed record KeptLedger(string Head, string Key, string Keys, IReadOnlyList<string> Receipts)
{
    public IEnumerable<LedgerEntry> Entries => Receipts.Select(receipt => LedgerEntry.Read(EntryReceipt.Read(receipt).Entry));

    public static async Task<KeptLedger> Of(Uri host)
    {
        using var anyone = new HttpClient { BaseAddress = host };
        using var cookies = new HttpClientHandler { CookieContainer = (await HubSession.SignIn(host, "staff")).Cookies };
        using var member = new HttpClient(cookies) { BaseAddress = host };
        var head = await Get(anyone, "checkpoint");
        List<string> receipts = [];
        for (var number = 1; number <= TreeHead.FindIn(head)!.Size; number++)
            receipts.Add(await Get(member, FormattableString.Invariant($"entries/{number}/receipt.tlog-proof")));
        return new(head, (await Get(anyone, "key")).Trim(), await Get(anyone, "keys"), receipts);

        static Task<string> Get(HttpClient client, string name) =>
            client.GetStringAsync(new Uri($"/ledger/{name}", UriKind.Relative), TestContext.Current.CancellationToken);
    }
}
