using CalCities.Collab.Backups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Ledger;

namespace CalCities.Collab;

/// <summary>What people stored with each release opens whole. The words looked for are those that its own pages showed.</summary>
public sealed class ReleasedDataTests
{
    /// <summary>The public could read it until the upgrade made its caucus private.</summary>
    private const string CaucusAgenda = "/agendas/womens-winter";

    private static readonly TheoryData<string> Both = ["SQLite", "PostgreSQL"];

    /// <summary>The gate opens these hubs' own SQLite folders, so it restores their archives on PostgreSQL alone.</summary>
    public static TheoryData<string> DatabasesBesideFolder => Effort.Of(gate: ["PostgreSQL"], full: Both);

    public static TheoryData<string> DatabasesWithoutFolder => Effort.Of(gate: ["SQLite"], full: Both);

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_archive_of_meetings_shows_its_results_with_their_reasons_and_its_minutes(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "c5e01fa/meetings.backup", 7_735);
        KeptLedger ledger;
        await using (var hub = await ReleasedPages.Start(database))
        {
            await ShowsTheMeeting(hub);
            ledger = await KeptLedger.Of(hub.Address);
        }

        var past = ledger.Entries.Where(entry => entry.Kind != EntryKind.Seal).ToList();
        var closed = await database.Rows("select command from events where kind = 'meetings.vote-closed.v1'");
        Assert.Equal(closed.Length, past.Count(entry => entry is { Kind: EntryKind.VoteClosed, EnteredLater: true }));
        Assert.All(past.SelectMany(EntryRecount.Of), recount => Assert.True(recount.Agrees, recount.Sentence));
        await IsWhole(database);
        var found = await Keeper(database).Read(log => LedgerCheck.Run(log, [TreeHead.FindIn(ledger.Head)!], default), default);
        Assert.Empty(found.Faults);
    }

    [Fact]
    public async Task The_SQLite_folder_is_checked_and_backed_up_as_it_is_and_upgraded_by_a_start_that_says_so()
    {
        const string Migrations = "select scriptname from migrations";
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "c5e01fa/meetings-sqlite.tgz", 7_735, 1_516);

        await using (var upgrading = await HostProcess.Start(database))
        {
            // The upgrade adds events of its own, for the groups' sentences.
            Assert.Equal(["0"], await database.Rows(
                "select cast(count(*) as text) from checkpoints where name like 'index:%' and position < 7735"));
            Assert.StartsWith("The database was upgraded: 0027-words-of-members, ", upgrading.Output, StringComparison.Ordinal);
        }

        var migrations = await database.Rows(Migrations);
        await using (var hub = await ReleasedPages.Start(database))
            await ShowsTheMeeting(hub);
        Assert.NotEmpty(migrations);
        Assert.Equal(migrations, await database.Rows(Migrations));
        await IsWhole(database);
    }

    [Theory, MemberData(nameof(DatabasesWithoutFolder))]
    public async Task The_archive_of_bills_shows_its_posts_a_letter_an_inbox_and_what_was_read(string kind)
    {
        const string Member = "hced-member-05";
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "c5e01fa/bills.backup", 27_241);

        await using (var hub = await ReleasedPages.Start(database))
        {
            await hub.Shows(Member, "/groups/hced", "57 new");
            await hub.Shows(Member, "/inbox", "started the discussion “SB 677: what should we tell the Board?”",
                "SB 92 passed in committee");
            await hub.Shows(Member, "/threads/092d206d9c2a46d0", "322 posts", "Summary so far: most cities are at support if amended.");
            Assert.Contains("Evacuation routes: one road out of the canyon.",
                await hub.Text(Member, "/threads/092d206d9c2a46d0", "article[aria-label^='Post 263 by City Manager, Woodland']"),
                StringComparison.Ordinal);
            await hub.Shows(Member, "/letters/202520260AB306/antioch/1",
                "On behalf of the City of Antioch, I write to oppose AB 306",
                "Four summers in a row had more than thirty days above 100 degrees.",
                "This position follows the legislative platform that our council adopted on January 21, 2025.");
        }

        await IsWhole(database);
    }

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_second_archive_shows_its_briefing_appointment_article_library_filing_and_roster(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "201dec6f/mixed.backup", 7_712);

        await HoldsTheSecondRelease(database);
    }

    [Fact]
    public async Task The_second_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "201dec6f/mixed-sqlite.tgz", 7_712, 1_564);

        await HoldsTheSecondRelease(database);
    }

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_third_archive_shows_its_resolutions_elections_and_minutes_and_matches_its_ledger_head(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "5add9183/mixed.backup", 14_143);

        await HoldsTheThirdRelease(database);
    }

    [Fact]
    public async Task The_third_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "5add9183/mixed-sqlite.tgz", 14_143, 2_174);
        await MatchesTheHead(database, "5add9183");

        await HoldsTheThirdRelease(database);
    }

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_fourth_archive_shows_its_notes_and_requests_hides_what_was_withheld_and_matches_its_ledger_head(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "6a6d8ddc/mixed.backup", 12_819);

        await HoldsTheFourthRelease(database);
    }

    [Fact]
    public async Task The_fourth_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "6a6d8ddc/mixed-sqlite.tgz", 12_819, 2_176);
        await MatchesTheHead(database, "6a6d8ddc");

        await HoldsTheFourthRelease(database);
    }

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_fifth_archive_shows_its_corrections_moved_discussions_and_hearings_and_matches_its_ledger_head(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "75c6b092/mixed.backup", 13_214);

        await HoldsTheFifthRelease(database);
    }

    [Fact]
    public async Task The_fifth_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "75c6b092/mixed-sqlite.tgz", 13_214, 2_203);
        await MatchesTheHead(database, "75c6b092");

        await HoldsTheFifthRelease(database);
    }

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_sixth_archive_shows_its_elections_and_disputes_hides_a_hidden_seat_and_matches_its_ledger_head(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "c141bbaf/mixed.backup", 8_342);

        await HoldsTheSixthRelease(database);
    }

    [Fact]
    public async Task The_sixth_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "c141bbaf/mixed-sqlite.tgz", 8_342, 1_595);
        await MatchesTheHead(database, "c141bbaf");

        await HoldsTheSixthRelease(database);
    }

    [Theory, MemberData(nameof(DatabasesBesideFolder))]
    public async Task The_seventh_archive_shows_its_conditions_officers_and_open_vote_and_matches_its_ledger_head(string kind)
    {
        await using var database = await HubDatabase.On(kind);
        await Restore(database, "fc572780/mixed.backup", 8_327);

        await HoldsTheSeventhRelease(database);
    }

    [Fact]
    public async Task The_seventh_SQLite_folder_is_checked_and_backed_up_as_it_is_and_shows_the_same()
    {
        await using var database = HubDatabase.OnSqlite("hub.db");
        await UnpackCheckAndBackUp(database, "fc572780/mixed-sqlite.tgz", 8_327, 1_602);
        await MatchesTheHead(database, "fc572780");

        await HoldsTheSeventhRelease(database);
    }

    [Theory]
    [InlineData("5add9183", "entry-65.tlog-proof", """{"entry":65,"size":104,"recounted":1,"agrees":true}""")]
    [InlineData("6a6d8ddc", "entry-51.tlog-proof", """{"entry":51,"size":54,"recounted":1,"agrees":true}""")]
    [InlineData("75c6b092", "entry-57.tlog-proof", """{"entry":57,"size":64,"recounted":1,"agrees":true}""")]
    [InlineData("c141bbaf", "entry-8.tlog-proof", """{"entry":8,"size":15,"recounted":1,"agrees":true}""")]
    [InlineData("fc572780", "entry-6.tlog-proof", """{"entry":6,"size":6,"recounted":1,"agrees":true}""")]
    public async Task A_released_receipt_is_accepted_and_recounted(string release, string receipt, string result)
    {
        await using StringWriter output = new(), errors = new();

        var code = await LedgerCommands.VerifyProof(
            Repository.Released($"{release}/{receipt}"), Repository.Released($"{release}/ledger-key.txt"), output, errors);

        Assert.Equal((0, ""), (code, errors.ToString()));
        Assert.EndsWith(result, output.ToString().TrimEnd(), StringComparison.Ordinal);
    }

    internal static DatabaseMaintenance Keeper(HubDatabase database) =>
        new(HubDatabaseSetting.Parse(database.ConnectionString), TestClock.Shared);

    private static async Task Restore(HubDatabase database, string archive, long events) =>
        Assert.Equal(events, (await Keeper(database).Restore(Repository.Released(archive))).Events);

    private static async Task UnpackCheckAndBackUp(HubDatabase database, string archive, long events, int streams)
    {
        Repository.UnpackReleased(archive, database.Folder);
        var found = await Keeper(database).Verify();
        Assert.Equal((events, streams, null), (found.Events, found.Streams, found.FirstFault));
        Assert.Equal(events, (await Keeper(database).BackUp(Path.Combine(database.Folder, "before.backup"))).Events);
    }

    private static async Task HoldsTheSecondRelease(HubDatabase database)
    {
        await using (var hub = await ReleasedPages.Start(database))
        {
            await ShowsTheFacts(hub, "201dec6f");
            Assert.StartsWith("%PDF-", await hub.Get(ReleasedPages.Nobody, "/fppc/1.pdf"), StringComparison.Ordinal);
            var certificate = await hub.Get("eq-member-02", "/briefings/wildfire-zones/certificate.pdf");
            Assert.StartsWith("%PDF-", certificate, StringComparison.Ordinal);
        }

        await IsWhole(database);
    }

    private static async Task HoldsTheThirdRelease(HubDatabase database)
    {
        await using (var hub = await ReleasedPages.Start(database))
        {
            await ShowsTheFacts(hub, "5add9183");
            // That release left 28–6 in the trail after the clerk had corrected a ballot.
            await hub.Shows("staff", "/conferences/annual/4", "as amended, 29–5");
            const string Attachment = "posts/f5486780a06046a190c9/files/708f2b55b2cf56d4ebf0bbcd77332640ec29b12c7cd7c3989204b5bb31eb6e05";
            const string Report = "files/01aa0635b0e7c2297fa64729265eeb38801134f07340cbfcbdd3c2b3728d980e";
            Assert.StartsWith("%PDF-", await hub.Get("ps-chair", $"/threads/hydrant-fees/{Attachment}"), StringComparison.Ordinal);
            Assert.StartsWith("%PDF-", await hub.Get("staff", $"/meetings/cs-next/{Report}"), StringComparison.Ordinal);
            Assert.NotEmpty(await hub.Get("cs-member-32", "/elections/secret-president/election.bel"));
        }

        await IsWhole(database);
        await MatchesTheHead(database, "5add9183");
    }

    private static async Task HoldsTheFourthRelease(HubDatabase database)
    {
        await using (var hub = await ReleasedPages.Start(database, new(2026, 12, 31, 2, 0, 0, TimeSpan.Zero)))
        {
            await ShowsTheFacts(hub, "6a6d8ddc");
            await hub.Shows(ReleasedPages.Nobody, CaucusAgenda, "Agenda not found");
            Assert.StartsWith("%PDF-", await hub.Get(ReleasedPages.Nobody, "/agendas/eq-next/minutes.pdf"), StringComparison.Ordinal);
            Assert.StartsWith("PK", await hub.Get(ReleasedPages.Nobody, "/agendas/eq-next/minutes.docx"), StringComparison.Ordinal);
            foreach (var reader in (string[])["ps-chair", "ps-member-05", "ps-member-08", "staff"])
                Assert.DoesNotContain("912,000 dollars", await hub.Get(reader, "/threads/siren-tests"), StringComparison.Ordinal);
        }

        await IsWhole(database);
        await MatchesTheHead(database, "6a6d8ddc");
    }

    private static async Task HoldsTheFifthRelease(HubDatabase database)
    {
        await using (var hub = await ReleasedPages.Start(database, new(2027, 1, 3, 12, 30, 0, TimeSpan.Zero)))
        {
            await ShowsTheFacts(hub, "75c6b092");
            await hub.Shows("ps-member-05", "/groups/latino?tab=people", "This roster is private.");
            await hub.Shows("ps-member-05", "/groups/latino?tab=meetings", "Only its members see its meetings.");
            await hub.Shows("eq-member-36", "/inbox", "Latino is now private");
        }

        await IsWhole(database);
        await MatchesTheHead(database, "75c6b092");
    }

    private static async Task HoldsTheSixthRelease(HubDatabase database)
    {
        await using (var hub = await ReleasedPages.Start(database, new(2027, 1, 5, 13, 30, 0, TimeSpan.Zero)))
        {
            await ShowsTheFacts(hub, "c141bbaf");
            Assert.DoesNotContain("Latino", await hub.Text("ps-member-05", "/people/hced-member-36", "main"), StringComparison.Ordinal);
        }

        await IsWhole(database);
        await MatchesTheHead(database, "c141bbaf");
    }

    private static async Task HoldsTheSeventhRelease(HubDatabase database)
    {
        await using (var hub = await ReleasedPages.Start(database, new(2027, 1, 9, 12, 45, 0, TimeSpan.Zero)))
        {
            await ShowsTheFacts(hub, "fc572780");
            Assert.DoesNotContain("LGBTQ", await hub.Text("ps-member-05", "/people/eq-member-33", "main"), StringComparison.Ordinal);
            Assert.Contains("aide.rivera@example.org", await hub.Get("ps-member-05", "/me/notices"), StringComparison.Ordinal);
            var hearing = await hub.Get("staff", "/hearings/CX16-2027-01-09");
            Assert.Contains("https://example.org/hearings/room-1100", hearing, StringComparison.Ordinal);
        }

        await IsWhole(database);
        await MatchesTheHead(database, "fc572780");
    }

    /// <summary>What "verify --head" adds to "verify".</summary>
    private static async Task MatchesTheHead(HubDatabase database, string release)
    {
        await using var said = new StringWriter();
        await LedgerCommands.CompareWithHead(Keeper(database), Repository.Released($"{release}/checkpoint.txt"), said, said, default);
        Assert.StartsWith("Nothing has changed in the record up to ", said.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Each line of facts.txt that begins with an address: the page, who opens it, and a phrase that it shows.</summary>
    private static async Task ShowsTheFacts(ReleasedPages hub, string release)
    {
        var facts = File.ReadLines(Repository.Released($"{release}/facts.txt")).Where(line => line.StartsWith('/')).ToList();
        Assert.NotEmpty(facts);
        await Assert.AllAsync(facts.Select(line => line.Split('\t')),
            fact => hub.Shows(fact[0] == CaucusAgenda ? "staff" : fact[1], fact[0], fact[2]));
    }

    private static async Task ShowsTheMeeting(ReleasedPages hub)
    {
        const string Member = "eq-member-11";
        await hub.Shows(Member, "/meetings/eq-next",
            "Vote 4: failed", "Vote 5: void", "Vote 6: adopted", "The committee recommends “Watch” on AB 306.",
            "That is 17 of 33; 20 were Yes.", "It would have failed if 4 who voted Yes had voted No.");
        await hub.Shows(Member, "/meetings/eq-next/record",
            "Approved as corrected on Dec 23, 2026", "Remote (1): Mayor Pro Tem, San Rafael", "Adopted: 29 Yes, 3 No.",
            "No: Council Member, Bakersfield (5C00-C544)", "Mayor, Pasadena (9F61-B751, entered by the clerk)");
        await hub.Shows(Member, "/inbox", "20 Yes, 13 No.3 earlier updates",
            "on “Minutes of December 29”", "8 Yes, 0 No.");
    }

    /// <summary>The log, and the lists that the host has made of it.</summary>
    private static async Task IsWhole(HubDatabase database)
    {
        var found = await Keeper(database).Verify();
        Assert.Null(found.FirstFault);
        Assert.NotEqual(0, found.Lists);
    }
}
