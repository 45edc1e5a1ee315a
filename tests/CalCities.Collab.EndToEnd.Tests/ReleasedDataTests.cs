using System.Formats.Tar;
using System.IO.Compression;
using CalCities.Collab.Backups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Ledger;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>What people stored with each release opens whole. The words looked for are those that its own pages showed.</summary>
public sealed class ReleasedDataTests(Chromium chromium)
{
    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task The_archive_of_meetings_shows_its_results_with_their_reasons_and_its_minutes(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        Assert.Equal(7_735, (await Keeper(database).Restore(Repository.Released("meetings.backup"))).Events);
        await using var host = await HostProcess.Start(database, "--Demo:Enabled=true");

        await ShowsTheMeeting(host);
        var ledger = await KeptLedger.Of(host.Address);
        var past = ledger.Entries.Where(entry => entry.Kind != EntryKind.Seal).ToList();
        var closed = await database.Rows("select command from events where kind = 'meetings.vote-closed.v1'");
        Assert.Equal(closed.Length, past.Count(entry => entry is { Kind: EntryKind.VoteClosed, EnteredLater: true }));
        Assert.All(past.SelectMany(EntryRecount.Of), recount => Assert.True(recount.Agrees, recount.Sentence));

        await IsWhole(host, database);
        var found = await Keeper(database).Read(log => LedgerCheck.Run(log, TreeHead.FindIn(ledger.Head)!, default), default);
        Assert.Empty(found.Faults);
    }

    [Fact]
    public async Task The_SQLite_folder_is_checked_and_backed_up_as_it_is_and_upgraded_by_a_start_that_says_so()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        var folder = database.Folder;
        await Unpack("meetings-sqlite.tgz", folder);
        var found = await Keeper(database).Verify();
        Assert.Equal((7_735, 1_516, null), (found.Events, found.Streams, found.FirstFault));
        Assert.Equal(7_735, (await Keeper(database).BackUp(Path.Combine(folder, "before.backup"))).Events);

        await using (var upgrading = await HostProcess.Start(database))
        {
            // The upgrade adds events of its own, for the groups' sentences.
            Assert.Equal(["0"], await database.Rows(
                "select cast(count(*) as text) from checkpoints where name like 'index:%' and position < 7735"));
            Assert.StartsWith("The database was upgraded: 0027-words-of-members, ", upgrading.Output, StringComparison.Ordinal);
        }

        await using var host = await HostProcess.Start(database, "--Demo:Enabled=true");
        Assert.DoesNotContain("upgraded", host.Output, StringComparison.Ordinal);
        await ShowsTheMeeting(host);
        await IsWhole(host, database);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task The_archive_of_bills_shows_its_posts_a_letter_an_inbox_and_what_was_read(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        Assert.Equal(27_241, (await Keeper(database).Restore(Repository.Released("bills.backup"))).Events);
        await using var host = await HostProcess.Start(database, "--Demo:Enabled=true");
        await using var member = await chromium.Visit(host.Address);
        await member.SignIn("hced-member-05");

        await Shows(member, "/groups/hced", "57 new");
        await Shows(member, "/inbox", "opened the thread “SB 677: what should we tell the Board?”", "SB 92 passed in committee");
        await Shows(member, "/threads/092d206d9c2a46d0", "322 posts", "Summary so far: most cities are at support if amended.");
        var post = member.Posts().GetByRole(AriaRole.Article, new() { Name = "Post 263 by City Manager, Woodland" });
        await Assertions.Expect(post).ToContainTextAsync("Evacuation routes: one road out of the canyon.");
        await Shows(member, "/letters/202520260AB306/antioch/1",
            "On behalf of the City of Antioch, I write to oppose AB 306",
            "Four summers in a row had more than thirty days above 100 degrees.",
            "This position follows the legislative platform that our council adopted on January 21, 2025.");
        await member.Leave();

        await IsWhole(host, database);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task The_mixed_archive_shows_its_briefing_appointment_article_library_filing_and_roster(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        Assert.Equal(7_712, (await Keeper(database).Restore(Repository.Released("mixed.backup"))).Events);
        await using var host = await HostProcess.Start(database, "--Demo:Enabled=true");

        await ShowsTheFacts(host);

        await IsWhole(host, database);
    }

    [Fact]
    public async Task The_mixed_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await Unpack("mixed-sqlite.tgz", database.Folder);
        var found = await Keeper(database).Verify();
        Assert.Equal((7_712, 1_564, null), (found.Events, found.Streams, found.FirstFault));
        Assert.Equal(7_712, (await Keeper(database).BackUp(Path.Combine(database.Folder, "before.backup"))).Events);
        await using var host = await HostProcess.Start(database, "--Demo:Enabled=true");

        await ShowsTheFacts(host);

        await IsWhole(host, database);
    }

    private static async Task Unpack(string archive, string folder)
    {
        await using var packed = new GZipStream(File.OpenRead(Repository.Released(archive)), CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(packed, folder, overwriteFiles: false);
    }

    /// <summary>Each line of facts.txt that begins with an address: the page, who opens it, and a phrase that it shows.</summary>
    private async Task ShowsTheFacts(HostProcess host)
    {
        var facts = File.ReadLines(Repository.Released("facts.txt")).Where(line => line.StartsWith('/')).Select(line => line.Split('\t'));
        var byPersona = facts.ToLookup(fact => fact[1]);
        Assert.NotEmpty(byPersona);
        foreach (var persona in byPersona)
        {
            await using var visitor = await chromium.Visit(host.Address);
            if (persona.Key != "(nobody)")
                await visitor.SignIn(persona.Key);
            foreach (var fact in persona)
                await Shows(visitor, fact[0], fact[2]);
            await HasPdf(visitor, "/fppc/1.pdf");
            if (persona.Key == "eq-member-02")
                await HasPdf(visitor, "/briefings/wildfire-zones/certificate.pdf");
            await visitor.Leave();
        }
    }

    private static async Task HasPdf(Visitor visitor, string address)
    {
        await using var file = await visitor.Page.APIRequest.GetAsync(address);
        Assert.StartsWith("%PDF-", await file.TextAsync(), StringComparison.Ordinal);
    }

    private async Task ShowsTheMeeting(HostProcess host)
    {
        await using var member = await chromium.Visit(host.Address);
        await member.SignIn("eq-member-11");
        await Shows(member, "/meetings/eq-next",
            "Vote 4: failed", "Vote 5: void", "Vote 6: adopted", "The committee recommends “Watch” on AB 306.",
            "That is 17 of 33; 20 were Yes.", "It would have failed if 4 who voted Yes had voted No.");
        await Shows(member, "/meetings/eq-next/record",
            "Approved as corrected on Dec 23, 2026", "Remote (1): Mayor Pro Tem, San Rafael", "Adopted: 29 Yes, 3 No.",
            "No: Council Member, Bakersfield (5C00-C544)", "Mayor, Pasadena (9F61-B751, entered by the clerk)");
        await Shows(member, "/inbox", "Environmental Quality: next meeting: 4 updates",
            "voted on “Minutes of December 29”", "Adopted: 8 Yes, 0 No.");
        await member.Leave();
    }

    private static async Task Shows(Visitor visitor, string page, params string[] texts)
    {
        await visitor.Page.GotoAsync(page);
        foreach (var text in texts)
            await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Main)).ToContainTextAsync(text);
    }

    /// <summary>The log, and the lists that the host has made of it.</summary>
    private static async Task IsWhole(HostProcess host, HubDatabase database)
    {
        await host.Kill();
        var found = await Keeper(database).Verify();
        Assert.Null(found.FirstFault);
        Assert.NotEqual(0, found.Lists);
    }

    internal static DatabaseMaintenance Keeper(HubDatabase database) =>
        new(HubDatabaseSetting.Parse(database.ConnectionString), TimeProvider.System);
}
