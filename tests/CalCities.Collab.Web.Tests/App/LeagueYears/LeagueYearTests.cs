using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using CalCities.Collab.Alerts;
using CalCities.Collab.Api.V1;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Elections;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Records;
using CalCities.Collab.Settings;
using CalCities.Collab.Shell;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Attachments;
using CalCities.Collab.Voting;
using DocumentFormat.OpenXml.Packaging;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.LeagueYears;

/// <summary>The year's pages and archive on the demonstration, with what its people then do and take back.</summary>
public sealed class LeagueYearTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private static readonly MemberId Staff = new("staff"), Clerk = new("clerk");
    private static readonly BillId Bill = new("202520260AB306");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_figures_match_a_separate_count_from_the_log()
    {
        var (group, chair, member) = await Found("counted", "Isleton", "Tehama");
        await Discuss(group, chair, member);
        await Meet(new("counted-one"), group, chair, member, [(chair, new MeetingCommand.Leave(member) { WasMistaken = true })]);
        await Advocate(chair, member);
        await hub.CaughtUp();

        foreach (var year in new[] { 2025, 2026 })
        {
            var counted = await CountFromLog.Read(hub.Services.GetRequiredService<IConfiguration>().GetConnectionString("Hub")!, year);
            var figures = (await hub.Services.GetRequiredService<YearReader>().Read(year, Cancel))!;

            Assert.Equal(counted.Cities().Order(StringComparer.Ordinal), figures.Cities.Select(Line).Order(StringComparer.Ordinal));
            Assert.Equal(counted.Results(), (figures.Wins, figures.Losses));
            Assert.Equal(year == 2025 ? "2 wins, 2 losses" : "0 wins, 0 losses", figures.Record);
            Assert.Contains(figures.Cities, row => row.Activity == CityYear.Nothing);
        }

        // Each city also has its delegate's seat.
        Assert.Equal(["2", "1", "1", "1", "0", "1", "0"], await OwnFigures(chair));
        Assert.Equal(["2", "1", "0", "2", "1", "0", "1"], await OwnFigures(member));

        static string Line(CityYear row) => $"{row.City.Name}: {string.Join(' ', CityYear.Figures.Select(figure => figure.Of(row)))}";
    }

    [Fact]
    public async Task Staff_and_the_clerk_see_every_city_an_official_sees_her_own_and_only_the_clerk_downloads()
    {
        var (_, official, _) = await Found("rights", "Dorris", "Etna");
        var cityClerk = await hub.Join("clerk-of-dorris", "City Clerk", "Dorris", Duty.CityClerk);
        var follower = await hub.Join("follower-of-dorris", "Reporter", "Dorris", Duty.Follower);
        var groupClerk = await hub.Join("clerk-of-group", "Deputy Clerk", "Dorris", Duty.None);
        await Do(Staff, new GroupId("rights"), new GroupCommand.FillSeat(groupClerk, Role.Clerk));
        await hub.CaughtUp();
        (MemberId Who, bool SeesAll, bool SeesOwn, bool Downloads)[] cases =
        [
            (Staff, true, false, false), (Clerk, true, false, true), (official, false, true, false), (cityClerk, false, true, false),
            (groupClerk, false, true, false), (follower, false, false, false), (new("admin"), false, false, false),
        ];

        foreach (var expected in cases)
        {
            using var browser = await hub.Browser(expected.Who);
            using HttpResponseMessage all = await browser.Open("/admin/year"), own = await browser.Open("/year");
            using var archive = await browser.Submit("/me", "/admin/year/download", ("year", "2025"));
            var (page, isZip) = (await all.Text(), archive.Content.Headers.ContentType?.MediaType == "application/zip");

            Assert.Equal(expected, (expected.Who, all.IsSuccessStatusCode, Has(await own.Text(), "Dorris in 2026"), isZip));
            Assert.Equal(expected.Downloads, Has(page, "Download the year"));
        }

        using var clerk = await hub.Browser(Clerk);
        using HttpResponseMessage missing = await clerk.Open("/admin/year?year=0");
        using var refused = await clerk.Submit("/me", "/admin/year/download", ("year", "99999"));
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.BadRequest), (missing.StatusCode, refused.StatusCode));

        static bool Has(string page, string text) => page.Contains(text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_archive_opens_without_the_hub_and_has_nothing_that_was_removed_or_never_sent()
    {
        var (group, chair, member) = await Found("archived", "Tulelake", "Montague");
        await Discuss(group, chair, member);
        await Decide(group, chair, member);
        await Write(chair, "Tulelake", isSent: false);
        await Write(member, "Montague", isSent: true);
        var position = PositionId.Of(new BillId("202520260AB2443"));
        var entered = await Do(Staff, position, new PositionCommand.TakeUnderPolicy(new(Position.Oppose, "", ""), "Local control"));
        await Do(Staff, position, new PositionCommand.TakeBackEntry(entered.Version, "Wrong bill"));
        await hub.CaughtUp();
        using var browser = await hub.Browser(Clerk);

        var archive = await RecordFiles.Download(browser, "/admin/year", ("year", "2026"));

        const string Talk = "discussions/Water b first b (talk-archived)", Met = "meetings/2026-12-28 archived";
        Assert.Equal(
            [
                $"{Talk}/1 Costs HASH.pdf", $"{Talk}/discussion.html", "elections/archived Dues (dues-archived).html",
                $"letters/{Bill}/montague-1.pdf", $"{Met}-one/minutes.html", $"{Met}-one/minutes.pdf", $"{Met}-one/votes.csv",
                $"{Met}-one/votes.html", $"{Met}-two/minutes.html", $"{Met}-two/minutes.pdf", $"{Met}-two/votes.csv",
                $"{Met}-two/votes.html",
            ],
            archive.Keys.Where(name => Regex.IsMatch(name, "archived|montague|tulelake"))
                .Select(name => Regex.Replace(name, " [0-9a-f]{8}[.]", " HASH.")).Order(StringComparer.Ordinal));
        Assert.All(["Kept words", "Corrected words", "Restored words", "Water &lt;b&gt;first"],
            words => Assert.Contains(words, archive[$"{Talk}/discussion.html"], StringComparison.Ordinal));
        Assert.All(archive, file => Assert.DoesNotContain("quillwort", file.Key + file.Value, StringComparison.OrdinalIgnoreCase));
        Assert.Contains("Its ballots count nowhere.", archive[$"{Met}-one/votes.html"], StringComparison.Ordinal);
        Assert.Contains("Approved on Dec 28, 2026", archive[$"{Met}-one/minutes.html"], StringComparison.Ordinal);
        Assert.Contains("Draft, not yet approved", archive[$"{Met}-two/minutes.html"], StringComparison.Ordinal);
        Assert.Contains("AB 306", archive["positions.html"], StringComparison.Ordinal);
        Assert.All(["AB 2443", "SB 346", "overburdened"],
            words => Assert.DoesNotContain(words, archive["positions.html"], StringComparison.Ordinal));
        Assert.Contains(archive.Keys, name => name.StartsWith($"letters/{Bill}/{CityLettersId.League}", StringComparison.Ordinal));
        IsWhole(archive);

        var earlier = await RecordFiles.Download(browser, "/admin/year", ("year", "2025"));
        Assert.Equal(["cities.csv", "index.html", "positions.html", "results.html"], earlier.Keys.Order(StringComparer.Ordinal));
        Assert.Contains("SB 346", earlier["positions.html"], StringComparison.Ordinal);
    }

    /// <summary>Every link leads to one of its files, every file has a link, nothing is loaded, and each page has the label.</summary>
    private static void IsWhole(Dictionary<string, string> archive)
    {
        HashSet<string> linked = new(StringComparer.Ordinal);
        foreach (var (name, html) in archive.Where(file => file.Key.EndsWith(".html", StringComparison.Ordinal)))
        {
            using var page = new HtmlParser().ParseDocument(html);
            Assert.Empty(page.QuerySelectorAll("script, link, img, iframe, form"));
            Assert.Contains(Demonstration.Label, page.QuerySelector("header")!.TextContent, StringComparison.Ordinal);
            linked.UnionWith(from link in page.QuerySelectorAll("a")
                             select new Uri(new Uri($"file:///{name}"), link.GetAttribute("href")).LocalPath[1..]);
        }

        Assert.Equal(archive.Keys.Order(StringComparer.Ordinal), linked.Order(StringComparer.Ordinal));
    }

    private async Task<List<string>> OwnFigures(MemberId official)
    {
        using var browser = await hub.Browser(official);
        using var page = await browser.Read("/year");
        return [.. page.QuerySelectorAll("main td").Select(cell => cell.TextContent)];
    }

    private async Task<(GroupId Group, MemberId Chair, MemberId Member)> Found(string name, string chairsCity, string membersCity)
    {
        var group = new GroupId(name);
        var chair = await hub.Join($"chair-of-{name}", "Mayor", chairsCity, Duty.None);
        var member = await hub.Join($"member-of-{name}", "Mayor", membersCity, Duty.None);
        await Do(Staff, group, new GroupCommand.Found(name, GroupKind.Department, ""));
        await Do(Staff, group, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Order = RulesOfOrder.RobertSmallBoard }));
        await Do(Staff, group, new GroupCommand.FillSeat(chair, Role.Chair));
        await Do(Staff, group, new GroupCommand.FillSeat(member, Role.Member));
        await hub.CaughtUp();
        return (group, chair, member);
    }

    /// <summary>One post of the chair's stands, and two of the member's. All that must not be handed out says "quillwort".</summary>
    private async Task Discuss(GroupId group, MemberId chair, MemberId member)
    {
        var (thread, files) = (new ThreadId($"talk-{group}"), hub.Services.GetRequiredService<FileStore>());
        var costs = await files.SaveAttachment(thread, chair, "Costs.pdf", FileFormat.Pdf, "%PDF-1.7 costs"u8.ToArray(), Cancel);
        var claim = await files.SaveAttachment(thread, member, "Quillwort.pdf", FileFormat.Pdf, "%PDF-1.7 quillwort"u8.ToArray(), Cancel);
        (MemberId By, ThreadCommand Command)[] steps =
        [
            (chair, new ThreadCommand.Open(group, null, "Water <b>first</b>", Readers.GroupOnly)),
            (chair, Post("kept", "Kept words") with { Attachments = [costs] }),
            (member, Post("withdrawn", "Withdrawn quillwort") with { Attachments = [claim] }),
            (member, Post("hidden", "Hidden quillwort")), (member, Post("withheld", "Withheld quillwort")),
            (member, Post("edited", "First quillwort") with { Attachments = [claim] }),
            (member, new ThreadCommand.Edit(new("edited"), "Corrected words", [])),
            (member, new ThreadCommand.RemoveAttachment(new("edited"), claim.Hash)),
            (member, Post("restored", "Restored words") with { Quote = new(new("hidden"), 0, 0, 16), InReplyTo = new("hidden") }),
            (member, new ThreadCommand.Propose(new("hidden"), new(null, "", "to study quillwort"))),
            (chair, new ThreadCommand.Summarize("It says quillwort in #2.", 0, 6)),
            (member, new ThreadCommand.Withdraw(new("withdrawn"))), (chair, new ThreadCommand.Hide(new("hidden"), "It says quillwort")),
            (chair, new ThreadCommand.Hide(new("restored"), "A slip")), (chair, new ThreadCommand.Unhide(new("restored"))),
            (chair, new ThreadCommand.RequestWithholding(new("withheld"), TextAction.Withhold, [], "Privileged")),
            (Clerk, new ThreadCommand.DecideWithholding(1, IsConfirmed: true)),
        ];
        foreach (var (by, command) in steps)
            await Do(by, thread, command);

        static ThreadCommand.Post Post(string id, string body) => new(new(id), null, null, Stance.None, body, []);
    }

    /// <summary>A meeting with a voided vote, a second that approves its minutes, and a written vote.</summary>
    private async Task Decide(GroupId group, MemberId chair, MemberId member)
    {
        var (first, election) = (new MeetingId($"{group}-one"), new ElectionId($"dues-{group}"));
        var approval = new MotionWords(null, "", "to approve the minutes") { Approves = first };
        await Meet(first, group, chair, member,
        [
            .. Vote(new(null, "", "to write")), (chair, new MeetingCommand.VoidVote(1, "Too early")),
            (chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), (chair, new MeetingCommand.Cast(2, chair, Choice.Yes, 1)),
            (member, new MeetingCommand.Cast(2, member, Choice.Yes, 1)), (chair, new MeetingCommand.CloseVote(2)),
        ]);
        await Meet(new($"{group}-two"), group, chair, member, [.. Vote(approval), (chair, new MeetingCommand.CloseVote(1))], approval);
        await Do(chair, election, new ElectionCommand.Plan(new(
            group, "Dues", [], new("Shall we?", QuestionRule.Majority), false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false,
            null, null, [])));
        await Do(chair, election, new ElectionCommand.Open(1, TestClock.Now.AddDays(20), []));
        foreach (var voter in new[] { chair, member })
            await Do(voter, election, new ElectionCommand.Cast(1, [[1]], null));
        await Do(Staff, election, new ElectionCommand.Close(1));
        await Do(Staff, election, new ElectionCommand.Declare(1));

        (MemberId, MeetingCommand)[] Vote(MotionWords words) =>
        [
            (chair, new MeetingCommand.CallItem(1)), (member, new MeetingCommand.MakeMotion(member, MotionKind.Main, words)),
            (chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), (chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1)),
            (member, new MeetingCommand.Cast(1, member, Choice.Yes, 1)),
        ];
    }

    private async Task Meet(
        MeetingId meeting, GroupId group, MemberId chair, MemberId member, (MemberId, MeetingCommand)[] acts, MotionWords? proposed = null)
    {
        (MemberId By, MeetingCommand Command)[] steps =
        [
            (chair, new MeetingCommand.Schedule(group, "Meeting", false, TestClock.Now.AddDays(7), new("City hall", "", "", "", true))),
            (chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The air", null, proposed, []))),
            (chair, new MeetingCommand.PostAgenda()), (chair, new MeetingCommand.OpenRoll(group)),
            (chair, new MeetingCommand.CheckIn(chair, chair, false)), (chair, new MeetingCommand.CheckIn(member, member, false)),
            (chair, new MeetingCommand.CallToOrder()), .. acts, (chair, new MeetingCommand.Adjourn()),
        ];
        foreach (var (by, command) in steps)
            await Do(by, meeting, command);
        await hub.CaughtUp();
    }

    /// <summary>The chair's letter is marked by mistake, and she calls. The member visits, and her letter is reported twice.</summary>
    private async Task Advocate(MemberId chair, MemberId member)
    {
        await Write(chair, "Isleton", isSent: true);
        await Do(chair, CityLettersId.Of(new("isleton"), Bill), new LetterCommand.MarkUnsent(1));
        await Write(member, "Tehama", isSent: true);
        var (alert, colleague) = (AlertId.Of(Bill), await hub.Join("manager-of-tehama", "City Manager", "Tehama", Duty.None));
        AskedMember[] asked = [new(chair, ""), new(member, ""), new(colleague, "")];
        await Do(Staff, alert, new AlertCommand.Call("Call or write.", TestClock.Now.AddDays(2), ["Two cities"], [.. asked]));
        await Do(colleague, alert, new AlertCommand.Answer(1, AlertAnswer.LetterSent));
        await Do(chair, alert, new AlertCommand.Answer(1, AlertAnswer.Called));
        await Do(member, alert, new AlertCommand.Answer(1, AlertAnswer.Met));
    }

    private async Task Write(MemberId official, string city, bool isSent)
    {
        LetterCommand[] commands =
        [
            new LetterCommand.Begin(new(AddresseeKind.Floor, "SFLOOR", "Senate"), city),
            new LetterCommand.Fill(1, "What would your city lose? Give a fact or a number", isSent ? "Our code." : "Quillwort."),
            new LetterCommand.Fill(1, "Your reasons, in your own words", "Fire."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
            new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))), new LetterCommand.Finish(1),
            new LetterCommand.MarkSent(1, California.Day(TestClock.Now)),
        ];
        foreach (var command in commands.SkipLast(isSent ? 0 : 1))
            await Do(official, CityLettersId.Of(Cities.CityId.OfName(city), Bill), command);
    }

    private async Task<Outcome.Recorded> Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var dispatcher = hub.Services.GetRequiredService<ICommandDispatcher>();
        var outcome = await dispatcher.Execute(Caller.InProcess(by), to, new(Guid.NewGuid().ToString("N")), command, Cancel);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
        return (Outcome.Recorded)outcome;
    }
}

[Quick]
public sealed class YearFiguresTests
{
    [Theory]
    [InlineData(Position.Support, Fate.Law, true)]
    [InlineData(Position.Sponsor, Fate.Vetoed, false)]
    [InlineData(Position.Support, Fate.Died, false)]
    [InlineData(Position.Oppose, Fate.Law, false)]
    [InlineData(Position.Oppose, Fate.Vetoed, true)]
    [InlineData(Position.OpposeUnlessAmended, Fate.Died, true)]
    [InlineData(Position.Oppose, Fate.WithGovernor, null)]
    [InlineData(Position.Support, Fate.Open, null)]
    [InlineData(Position.SupportIfAmended, Fate.Law, null)]
    [InlineData(Position.Watch, Fate.Died, null)]
    public void A_win_is_a_bill_that_ended_as_the_league_asked(Position position, Fate fate, bool? isWin) =>
        Assert.Equal(isWin, new PublicBill(new("202520260AB1"), "", "") { Position = position, Fate = fate }.IsWin);

    [Fact]
    public void Excel_gets_a_count_as_a_number_and_digits_in_a_text_as_text()
    {
        using var book = SpreadsheetDocument.Open(new MemoryStream(WorkbookWriter.Table("Cities", [[SheetCell.OfCount(12), "12"]])), false);

        var cells = book.WorkbookPart!.WorksheetParts.Single().Worksheet!.Descendants<DocumentFormat.OpenXml.Spreadsheet.Cell>();

        Assert.Equal([(null, "12"), ("inlineStr", "12")], cells.Select(cell => (cell.DataType?.InnerText, cell.InnerText)));
    }
}
