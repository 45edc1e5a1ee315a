using System.Text;
using CalCities.Collab.Hosting;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Ledger;

public static class LedgerEndpoints
{
    private const string PlainText = "text/plain; charset=utf-8";

    /// <summary>After AddDemonstration, AddLive and AddInbox.</summary>
    public static void AddLedger(this WebApplicationBuilder builder)
    {
        var host = Uri.TryCreate(MailLinks.From(builder.Configuration, []), UriKind.Absolute, out var hub) ? hub.IdnHost : "localhost";
        builder.Services.AddSingleton(services => new Notary(services, host)).AddSingleton<LedgerReader>();
        builder.Services.AddHostedService<NotarySchedule>();
    }

    public static void MapLedger(this WebApplication app)
    {
        MapPublic("checkpoint", ledger => ledger.Head!.Checkpoint);
        MapPublic("key", ledger => $"{ledger.Keys[^1]}\n");
        MapPublic("keys", ledger => string.Concat(ledger.Keys.Select(key => $"{key}\n")));
        app.MapGet("/ledger/consistency", Consistency);
        app.MapGet("/ledger/entries/{id}/receipt.tlog-proof", Receipt);

        void MapPublic(string name, Func<LedgerView, string> text) => app.MapGet($"/ledger/{name}",
            async (LedgerReader reader, CancellationToken cancel) => await reader.Public(cancel) is { Head: not null } ledger
                ? Results.Text(text(ledger), PlainText)
                : new RefusalResult("The ledger has no entry yet. Try again in a minute.", StatusCodes.Status503ServiceUnavailable));
    }

    private static async Task<IResult> Consistency(LedgerReader reader, string? from, string? to, CancellationToken cancel)
    {
        var tree = (await reader.Public(cancel)).Tree;
        var (oldSize, size) = (SizeIn(from, 1), SizeIn(to, tree.Size));
        if (oldSize < 1 || oldSize > size || size > tree.Size)
        {
            var range = FormattableString.Invariant($"“from” and “to” are sizes of the ledger from 1 to {tree.Size}, the smaller first.");
            return Results.Text(range, PlainText, statusCode: StatusCodes.Status400BadRequest);
        }

        var hashes = tree.ConsistencyProof(oldSize, size).Select(Convert.ToBase64String);
        return Results.Text(string.Concat(hashes.Select(hash => $"{hash}\n")), PlainText);

        static int SizeIn(string? text, int usual) => text is null ? usual : int.TryParse(text, provider: null, out var given) ? given : 0;
    }

    private static async Task<IResult> Receipt(HttpContext http, LedgerReader reader, string id)
    {
        var viewer = await http.Viewer();
        var ledger = await reader.For(viewer, http.RequestAborted);
        if (!int.TryParse(id, provider: null, out var number) || ledger.Find(number) is not { } row)
            return new RefusalResult("There is no such entry. All entries are at /ledger.", StatusCodes.Status404NotFound);
        if (!await reader.MayRead(viewer, row, http.RequestAborted))
            return new RefusalResult(LedgerWords.OnlyForItsCaucus, StatusCodes.Status403Forbidden);
        var receipt = ledger.ReceiptOf(row, await reader.Entry(row, http.RequestAborted));
        return Results.File(Encoding.UTF8.GetBytes(receipt.Write()), PlainText, FormattableString.Invariant($"entry-{number}.tlog-proof"));
    }

    private sealed class NotarySchedule(Notary notary, LedgerReader reader, TimeProvider clock, ILogger<Notary> logger)
        : PeriodicJob(TimeSpan.FromSeconds(5), clock, logger)
    {
        /// <summary>So that the first head that anyone is shown seals all that the hub started with.</summary>
        public override async Task StartAsync(CancellationToken cancellationToken)
        {
            await reader.CatchUp(cancellationToken);
            await base.StartAsync(cancellationToken);
        }

        protected override Task RunOnce(CancellationToken cancel) => notary.CatchUp(cancel);
    }
}
