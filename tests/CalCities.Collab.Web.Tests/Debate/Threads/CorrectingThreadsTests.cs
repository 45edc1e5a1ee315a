using System.IO.Compression;
using System.Net;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Records;
using CalCities.Collab.Rosters;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Attachments;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>What was posted by mistake, or to too many, on the whole program by real requests.</summary>
public sealed class CorrectingThreadsTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private static readonly GroupId Eq = new("eq");
    private static readonly PostId Post = new("memo");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_withheld_post_and_its_erased_file_are_listed_with_the_reason_on_the_page_and_in_the_record()
    {
        var (thread, author, file) = await Posted("withheld", Readers.GroupOnly, "Counsel says zymurgy.");
        using HttpClient own = await league.Host.Browser(author), staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var address = WithholdPage.AddressOf(thread, Post);

        var page = await own.Press(await own.Read(address), "Send the request", ("reason", "Privileged"));
        Assert.Contains(WithholdingRefusals.NothingChosen.Sentence, page.Body!.TextContent, StringComparison.Ordinal);
        await own.Press(page, "Send the request", ("text", "Withhold"), ("files", file.Hash));
        Assert.Contains("erase a file for good, and to withhold post #1", await Text(staff, "/inbox"), StringComparison.Ordinal);
        await staff.Press(await staff.Read(address), "Confirm and erase for good");

        Assert.Equal(HttpStatusCode.NotFound, await own.StatusOf(AttachmentFiles.AddressOf(thread, Post, file)));
        foreach (var shown in new[] { await Text(own, $"/threads/{thread}"), await Record(own) })
        {
            Assert.DoesNotContain("zymurgy", shown, StringComparison.Ordinal);
            Assert.Matches("ithheld on [^:]+ by Mayor, Lodi and Staff: Privileged", shown);
            Assert.Matches("[Aa] file .*erased on [^:]+: Privileged", shown);
        }

        Assert.DoesNotContain("## Post", await Record(own, ("subject", "zymurgy")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erased_file_loses_its_name_on_the_page_and_in_the_record_while_its_post_stands()
    {
        var (thread, author, file) = await Posted("erased", Readers.GroupOnly, "See the attached.");
        using HttpClient own = await league.Host.Browser(author), staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var address = WithholdPage.AddressOf(thread, Post);

        await own.Press(await own.Read(address), "Send the request", ("reason", "Privileged"), ("files", file.Hash));
        await staff.Press(await staff.Read(address), "Confirm and erase for good");

        foreach (var shown in new[] { await Text(own, $"/threads/{thread}"), await Text(staff, address), await Record(own) })
        {
            Assert.Contains("See the attached.", shown, StringComparison.Ordinal);
            Assert.DoesNotContain(file.Name, shown, StringComparison.Ordinal);
        }

        Assert.DoesNotContain("## Post", await Record(own, ("subject", file.Name)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_narrowed_thread_leaves_an_outsider_s_lists_search_and_inbox_and_its_new_title_shows_in_all_of_them()
    {
        var outsider = await league.Host.Join("outsider", "Mayor", "Chico");
        var (thread, author, _) = await Posted("narrowed", Readers.AllMembers, "Quokkas, @Mayor, Chico", outsider);
        using HttpClient own = await league.Host.Browser(author), other = await league.Host.Browser(outsider);

        await own.Press(await own.Read($"/threads/{thread}/edit"), "Save the title", ("title", "Corrected title"));
        Assert.Equal("thread list search inbox", await Finds(other));
        await own.Press(await own.Read($"/threads/{thread}/edit"), "Limit it to the group");
        Assert.Equal("", await Finds(other));
        Assert.Equal("thread list search", await Finds(own));

        async Task<string> Finds(HttpClient browser)
        {
            await SearchIsCurrent();
            string[] places = [$"/threads/{thread}", "/threads?show=all", "/search?q=quokkas", "/inbox"];
            var pages = await Task.WhenAll(places.Select(async place => await (await browser.Open(place)).Text()));
            Assert.All(pages, page => Assert.DoesNotContain("Title of narrowed", page, StringComparison.Ordinal));
            string[] names = ["thread", "list", "search", "inbox"];
            return string.Join(' ', names.Where((_, i) => pages[i].Contains("Corrected title", StringComparison.Ordinal)));
        }
    }

    [Fact]
    public async Task A_moved_thread_goes_from_one_group_s_lists_search_and_inbox_to_the_other_s_and_a_removed_one_leaves_them()
    {
        var parks = new GroupId("cs");
        var former = await league.Host.Join("former", "Mayor", "Weed", Duty.None, (Eq, Role.Member));
        var (thread, author, file) = await Posted("moved", Readers.GroupOnly, "Wombats, @Mayor, Weed", former);
        await league.Host.Do(parks, new GroupCommand.FillSeat(author, Role.Member));
        using var current = await league.Host.Browser(await league.Host.Join("current", "Mayor", "Ojai", Duty.None, (parks, Role.Member)));
        using HttpClient own = await league.Host.Browser(author), old = await league.Host.Browser(former);
        var edit = $"/threads/{thread}/edit";
        await league.CaughtUp();

        await own.Press(await own.Read(edit), "Move the discussion", ("group", "cs"));
        await own.Press(await own.Read(edit), "Save the title", ("title", "Burrows"));

        Assert.Equal((0, 4), (await Finds(old, "Wombats|Burrows"), await Finds(current, "Burrows")));
        Assert.Contains("moved “Title of moved” to Community Services", await Text(old, "/inbox"), StringComparison.Ordinal);
        Assert.Contains("Lodi · Community Services", await Text(current, "/search?q=wombats"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await old.StatusOf(AttachmentFiles.AddressOf(thread, Post, file)));
        Assert.Contains("Wombats", await Text(own, "/threads?show=mine"), StringComparison.Ordinal);

        await league.Host.Dispatcher.Execute(author, thread, new("withdraw"), new ThreadCommand.Withdraw(Post), Cancel);
        var removed = await own.Press(await own.Read(edit), "Remove the discussion");
        Assert.DoesNotMatch("Burrows", await Text(current, "/threads") + await Text(current, "/search?q=burrows"));
        await own.Press(removed, "Reopen discussion");
        Assert.Contains("Burrows", await Text(current, "/threads"), StringComparison.Ordinal);

        async Task<int> Finds(HttpClient browser, string words)
        {
            await SearchIsCurrent();
            string[] places = [$"/threads/{thread}", "/threads?show=all", "/search?q=wombats", "/inbox"];
            var pages = await Task.WhenAll(places.Select(async place => await (await browser.Open(place)).Text()));
            return pages.Count(page => words.Split('|').Any(word => page.Contains(word, StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData(Readers.GroupOnly, 1)]
    [InlineData(Readers.AllMembers, 0)]
    public async Task Downloads_of_a_group_only_file_are_audited_once_a_day(Readers readers, int entries)
    {
        var (thread, author, file) = await Posted($"audited-{entries}", readers, "Attached.");
        using var browser = await league.Host.Browser(author);
        var address = AttachmentFiles.AddressOf(thread, Post, file);

        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.OK], [await browser.StatusOf(address), await browser.StatusOf(address)]);

        var audit = await league.Host.Services.GetRequiredService<AuditQueries>().Before(null, author.Value, AuditActions.FileDownloaded);
        Assert.Equal(Enumerable.Repeat($"A group-only file of eq: {address}", entries), audit.Select(entry => entry.Detail));
    }

    [Fact]
    public async Task A_record_is_limited_to_the_days_and_the_subject_that_were_asked_for()
    {
        var (_, author, _) = await Posted("limited", Readers.AllMembers, "Our landfills are full, whatever SB 54 says.");
        using var browser = await league.Host.Browser(author);
        var today = California.Day(TestClock.Now);
        (string, string)[] finding = [("subject", "Landfill"), ("subject", "parks, sb54"), ("from", $"{today:o}"), ("to", $"{today:o}")];
        (string, string)[] missing =
            [("subject", "landfill parks"), ("subject", "SB 5"), ("from", $"{today.AddDays(1):o}"), ("to", $"{today.AddDays(-1):o}")];

        foreach (var limit in finding.Concat(missing))
        {
            var record = await Record(browser, limit);
            Assert.Equal((limit, finding.Contains(limit)), (limit, record.Contains("Our landfills", StringComparison.Ordinal)));
            Assert.Contains("It is limited to actions", record, StringComparison.Ordinal);
        }

        using var backward = await browser.Submit("/me/record", "/me/record/download", ("from", "2026-02-01"), ("to", "2026-01-01"));
        var again = await browser.Read(backward.Headers.Location!.OriginalString);
        Assert.EndsWith(RecordRefusals.BadLimits.Sentence, again.QuerySelector("form .refusal")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(["2026-02-01", "2026-01-01"], again.QuerySelectorAll("[type=date]").Select(day => day.GetAttribute("value")));
    }

    private static async Task<string> Text(HttpClient browser, string address) => (await browser.Read(address)).Body!.TextContent;

    /// <summary>All files of one's own record, one after the other.</summary>
    private static async Task<string> Record(HttpClient browser, params (string, string)[] limits)
    {
        using var answer = await browser.Submit("/me/record", "/me/record/download", limits);
        await using var zip = new ZipArchive(new MemoryStream(await answer.Content.ReadAsByteArrayAsync(Cancel)));
        var all = "";
        foreach (var entry in zip.Entries)
        {
            using var reader = new StreamReader(await entry.OpenAsync(Cancel));
            all += await reader.ReadToEndAsync(Cancel);
        }

        return all;
    }

    private async Task SearchIsCurrent()
    {
        var feed = league.Host.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        var head = await league.Host.Services.GetRequiredService<RecordQueries>().Head(Cancel);
        for (var reached = 0L; reached < head;)
            reached = (await feed.WaitForIndex("search", head)).Of("search");
    }

    private async Task<(ThreadId, MemberId, Attachment)> Posted(string id, Readers readers, string body, params MemberId[] mentions)
    {
        var (thread, author) = (new ThreadId(id), await league.Host.Join($"author-{id}", "Mayor", "Lodi", Duty.None, (Eq, Role.Member)));
        await league.CaughtUp();
        var file = await league.Host.Services.GetRequiredService<FileStore>()
            .SaveAttachment(thread, author, "settlement.pdf", FileFormat.Pdf, "%PDF-1.7"u8.ToArray(), Cancel);
        ThreadCommand[] commands =
        [
            new ThreadCommand.Open(Eq, null, $"Title of {id}", readers),
            new ThreadCommand.Post(Post, null, null, Stance.None, body, [.. mentions]) { Attachments = [file] },
        ];
        foreach (var (number, command) in commands.Index())
            Assert.IsType<Outcome.Recorded>(await league.Host.Dispatcher.Execute(author, thread, new($"{id}-{number}"), command, Cancel));
        await league.CaughtUp();
        return (thread, author, file);
    }
}
