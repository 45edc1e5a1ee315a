using System.Diagnostics;
using CalCities.Collab.Ledger;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Receipts and heads as someone uses them who doesn't trust the hub.</summary>
public sealed class LedgerTests(Chromium chromium) : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("collab-ledger-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task A_member_goes_from_a_result_to_its_receipt_which_the_program_checks_without_a_database()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        var vote = (await KeptLedger.Of(host.Address)).Entries.First(entry => entry.Votes is [{ Ballots.IsEmpty: false }]);
        await using var member = await chromium.Visit(host.Address);
        await member.SignIn("eq-member-02");
        await member.Page.GotoAsync(vote.Address);
        await member.Page.GetByRole(AriaRole.Link, new() { Name = "Check this result" }).ClickAsync();
        await member.Page.GetByRole(AriaRole.Link, new() { Name = vote.Title }).ClickAsync();

        var (receipt, key) = (await Download("Download the receipt"), await Download("Download the key"));
        var (code, output, errors) = await HostProcess.RunToEnd(folder, "verify-proof", receipt, "--key", key);

        Assert.Equal((0, ""), (code, errors));
        Assert.StartsWith(vote.Title, output, StringComparison.Ordinal);
        Assert.EndsWith("\"recounted\":1,\"agrees\":true}\n", output, StringComparison.Ordinal);
        Assert.Equal(2, Directory.GetFileSystemEntries(folder).Length);

        async Task<string> Download(string link)
        {
            var file = await member.Page.RunAndWaitForDownloadAsync(
                () => member.Page.GetByRole(AriaRole.Link, new() { Name = link }).ClickAsync());
            await file.SaveAsAsync(Path.Combine(folder, file.SuggestedFilename));
            return file.SuggestedFilename;
        }
    }

    [Theory]
    [InlineData("SQLite", "PostgreSQL")]
    [InlineData("PostgreSQL", "SQLite")]
    public async Task A_head_holds_after_a_move_and_then_names_a_changed_word_a_changed_ballot_and_a_cut_end(string from, string to)
    {
        await using var old = await HubDatabase.ForDemonstration(from);
        await using var moved = await HubDatabase.On(to);
        var before = await Keep(old);
        await ReleasedDataTests.Keeper(old).BackUp(Path.Combine(folder, "hub.backup"), Cancel);
        await ReleasedDataTests.Keeper(moved).Restore(Path.Combine(folder, "hub.backup"), Cancel);
        var after = await Keep(moved);
        Assert.Equal($"{before.Key}\n{after.Key}\n", after.Keys);
        Assert.NotEqual(VerifierKey.Parse(before.Key)!.Name, VerifierKey.Parse(after.Key)!.Name);
        await using var errors = new StringWriter();
        var oldReceipt = Path.Combine(folder, await Saved("old", before.Receipts[0]));
        Assert.Equal((0, ""), (await LedgerCommands.VerifyProof(oldReceipt, after.Keys, TextWriter.Null, errors), errors.ToString()));
        Assert.Equal("", await Compare(moved, before.Head));

        var post = await Change(moved, "threads.posted.v1", " the ", " a ");
        var ballot = await Change(moved, "meetings.voted.v1", "\"No\"", "\"Yes\"");
        // The command is the same on both databases, so one process shows that it prints what the comparison finds.
        var named = to == "SQLite" ? await Verify(moved, before.Head) : await Compare(moved, before.Head);
        Assert.Equal([.. new[] { post, ballot }.Order(StringComparer.Ordinal)],
            named.Split('\n').Where(line => line.EndsWith(" was changed.", StringComparison.Ordinal)).Order(StringComparer.Ordinal));

        await moved.Tamper("delete from events where position between 11 and 13");
        Assert.Contains("positions 11 to 13 were removed.", await Compare(moved, before.Head), StringComparison.Ordinal);

        await old.Tamper("delete from events where position = (select max(position) from events where stream = 'ledger/main')");
        Assert.Contains("The end of its record was cut off", await Compare(old, before.Head), StringComparison.Ordinal);
    }

    [Fact, Long]
    public async Task Go_s_own_libraries_accept_each_receipt_and_refuse_a_changed_one()
    {
        await using var database = await HubDatabase.ForDemonstration();
        var kept = await Keep(database);
        var source = Path.Combine(Repository.Root, "docs", "check-receipt.go");
        Assert.Equal(0, await Run(Needs.Program("Go (golang-go, golang-golang-x-mod-dev)", "go"), "build", "-o", "check", source));
        foreach (var receipt in kept.Receipts)
            Assert.Equal(0, await Check(receipt));
        var real = EntryReceipt.Read(kept.Receipts[0]);
        Assert.Equal(1, await Check((real with { Entry = [.. real.Entry, 32] }).Write()));
        Assert.Equal(1, await Check((real with { Head = real.Head with { Size = real.Head.Size + 1 } }).Write()));

        async Task<int> Check(string receipt) => await Run(Path.Combine(folder, "check"), await Saved("receipt", receipt), kept.Key);
    }

    private static async Task<KeptLedger> Keep(HubDatabase database)
    {
        await using var host = await WholeHost.StartDemo(database);
        return await KeptLedger.Of(host.Address);
    }

    /// <summary>Changes the first such event, and returns the sentence that should name it.</summary>
    private static async Task<string> Change(HubDatabase database, string kind, string was, string now)
    {
        var first = $"position = (select min(position) from events where kind = '{kind}' and replace(body, '{was}', '') <> body)";
        var name = await database.Rows($"select stream || ', version ' || version || ' (position ' || position from events where {first}");
        await database.Tamper($"update events set body = replace(body, '{was}', '{now}') where {first}");
        return $"{name.Single()}, {kind}) was changed.";
    }

    /// <summary>The errors of a "verify --head" that fails.</summary>
    private async Task<string> Verify(HubDatabase database, string head)
    {
        var (code, _, errors) = await HostProcess.RunToEnd(
            folder, "verify", $"--head={await Saved("head", head)}", $"--ConnectionStrings:Hub={database.ConnectionString}");
        Assert.Equal(1, code);
        return errors;
    }

    /// <summary>The faults that "verify --head" adds to those of "verify".</summary>
    private async Task<string> Compare(HubDatabase database, string head)
    {
        await using var errors = new StringWriter();
        var file = Path.Combine(folder, await Saved("head", head));
        var changes = await LedgerCommands.CompareWithHead(ReleasedDataTests.Keeper(database), file, TextWriter.Null, errors, Cancel);
        Assert.Equal(changes == 0, errors.ToString() == "");
        return errors.ToString();
    }

    private async Task<string> Saved(string name, string text)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, name), text, Cancel);
        return name;
    }

    /// <summary>Go finds Debian's packages here, and fetches none.</summary>
    private async Task<int> Run(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            Environment = { ["GO111MODULE"] = "off", ["GOPATH"] = "/usr/share/gocode", ["GOCACHE"] = Path.Combine(folder, "cache") },
        })!;
        await process.StandardOutput.ReadToEndAsync(Cancel);
        await process.WaitForExitAsync(Cancel);
        return process.ExitCode;
    }
}
