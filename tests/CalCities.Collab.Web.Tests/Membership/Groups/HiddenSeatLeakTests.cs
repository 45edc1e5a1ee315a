using System.IO.Compression;
using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using CalCities.Collab.Api.V1;
using CalCities.Collab.BillLists;
using CalCities.Collab.Elections;
using CalCities.Collab.Feeds;
using CalCities.Collab.Following;
using CalCities.Collab.Front;
using CalCities.Collab.LeagueYears;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Groups;

/// <summary>
/// A council member joins a caucus of the demonstration, writes, meets and votes there. Then every way out is read by an outsider and by
/// her city's clerk, who must find no link between the two, and by the caucus's chair, who shows that the test looks in the right places.
/// </summary>
public sealed class HiddenSeatLeakTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private const string Outsider = "cs-member-02", Secret = "quillwort";

    /// <summary>The appointer that outsiders get, since the demonstration has caucuses with open rosters.</summary>
    private const string StandIn = "\"president-or-caucus\"";

    private static readonly Place Hall = new("City hall", "", "", "", true);
    private static readonly string[] Tabs = ["discussions", "meetings", "bills", "people"];

    private GroupId caucus;
    private MemberId her, chair, clerk;
    private string city = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ThreadId Thread => new($"talk-{caucus}");

    private MeetingId Held => new($"held-{caucus}");

    private MeetingId Coming => new($"coming-{caucus}");

    private ElectionId Election => new($"vote-{caucus}");

    [Theory]
    [InlineData("harborside", "Isleton", true)]
    [InlineData("ridgeline", "Tehama", false)]
    public async Task A_hidden_caucus_member_is_found_nowhere_by_an_outsider_or_by_her_citys_clerk(
        string name, string home, bool isRosterPrivate)
    {
        await Plant(name, home, isRosterPrivate);
        string[] expected =
        [
            $"/groups/{caucus}?tab=people", $"/meetings/{Held}/record", $"/meetings/{Coming}", $"/people/{her}", $"/search?q={city}",
            $"/api/v1/groups/{caucus}/roster", $"/api/v1/members/{her}", $"{caucus.Stream}", $"{her.Stream}", $"{Held.Stream}",
            $"{Coming.Stream}", $"{Election.Stream}", "ledger",
        ];

        Assert.Superset(expected.ToHashSet(), await WhereSheIsFound(chair));
        Assert.Empty(await WhereSheIsFound(new(Outsider)));
        Assert.Empty(await WhereSheIsFound(clerk));

        await Do(her, caucus, new GroupCommand.Leave());
        await hub.CaughtUp();
        Assert.Empty(await WhereSheIsFound(clerk));
    }

    [Fact]
    public async Task Her_citys_record_has_nothing_of_the_caucus_but_hers_and_the_league_clerks_do_and_she_is_told_of_each()
    {
        await Plant("lakeshore", "Amador City", isRosterPrivate: true);
        await Do(her, caucus, new GroupCommand.AgreeToBeNamed(new("open-lakeshore")));
        await Do(her, new ThreadId("open-lakeshore"), Opening(caucus, Readers.AllMembers, Secret));
        await Do(her, new BillListId("list-one"), new BillListCommand.Create(Secret, Sharing.With(caucus)));
        await Do(new("staff"), new GroupId("eq"), new GroupCommand.FillSeat(her, Role.Partner));
        await hub.CaughtUp();
        await Do(her, new ThreadId("in-committee"), Opening(new("eq"), Readers.GroupOnly, "In committee"));
        const string Page = "/cities/amador-city/record";

        var citys = await Download(clerk, Page);
        Assert.Contains("In committee", citys, StringComparison.Ordinal);
        Assert.Contains("1 thread,", citys, StringComparison.Ordinal);
        Assert.Contains("This note is the same for every city.", citys, StringComparison.Ordinal);
        Assert.All([caucus.Value, Secret], word => Assert.DoesNotContain(word, citys, StringComparison.OrdinalIgnoreCase));
        Assert.Contains("0 thread", await Download(clerk, Page, ("subject", Secret)), StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, await Download(new("clerk"), Page), StringComparison.OrdinalIgnoreCase);
        foreach (var whole in new[] { await Download(her, "/me/record"), await Download(new("clerk"), Page, ("caucuses", "true")) })
            Assert.All([$"{Thread.Stream}", $"{Held.Stream}", Secret], word => Assert.Contains(word, whole, StringComparison.Ordinal));

        await hub.CaughtUp();
        using var browser = await hub.Browser(her);
        using var inbox = new HtmlParser().ParseDocument(await Get(browser, "/inbox"));
        var told = inbox.QuerySelectorAll("a[href='/me/record'] b").Select(notice => notice.TextContent.Trim()).ToList();
        Assert.Equal(4, told.Count);
        Assert.EndsWith("The record of Amador City’s officials, which covers you, was downloaded by City Clerk, Amador City.", told[^1],
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_that_cached_her_seats_is_told_when_she_hides_one_or_shows_it_again()
    {
        await Plant("foothill", "Trinidad", isRosterPrivate: false);
        using var program = await hub.ProgramOf(Outsider, mayWrite: false);
        using var before = await program.Open($"/api/v1/members/{her}");

        await Do(her, caucus, new GroupCommand.SetSeatPrivacy(IsHidden: false));

        var (status, body) = await program.Ask($"/api/v1/members/{her}", before.Headers.ETag!.Tag);
        Assert.Equal((HttpStatusCode.OK, "foothill"), (status, body.GetProperty("seats")[0].GetProperty("group").GetString()));
    }

    [Fact]
    public async Task Hiding_her_seat_closes_the_meetings_that_came_before_and_a_private_roster_closes_all_but_published_minutes()
    {
        await Plant("canyon", "Dorris", isRosterPrivate: false, hidesAtOnce: false);
        await Do(chair, Held, new MeetingCommand.PublishMinutes(IncludesDraft: true));
        await hub.CaughtUp();
        Assert.Contains($"/meetings/{Held}/record", await WhereSheIsFound(new(Outsider)));

        await Do(her, caucus, new GroupCommand.SetSeatPrivacy(IsHidden: true));
        await hub.CaughtUp();
        Assert.Equal([$"/agendas/{Held}/minutes"], await WhereSheIsFound(new(Outsider)));
        Assert.Contains($"/agendas/{Held}", await WhereItsMeetingIsFound());

        await Do(chair, caucus, new GroupCommand.SetRosterPrivacy(IsPrivate: true));
        await hub.CaughtUp();
        Assert.Equal([$"/agendas/{Held}/minutes"], await WhereItsMeetingIsFound());
    }

    [Fact]
    public async Task A_program_outside_the_caucus_reads_that_a_caucus_appointed_her_and_not_which_or_by_whom()
    {
        await Plant("mesa", "Etna", isRosterPrivate: true);
        var (committee, meeting, staff) = (new GroupId("mesa-panel"), new MeetingId("panel-june"), new MemberId("staff"));
        await Do(staff, committee, new GroupCommand.Found("Panel", GroupKind.PolicyCommittee, ""));
        await Do(staff, committee, new GroupCommand.Allot(new(caucus.Value), 1));
        await Do(chair, committee, new GroupCommand.Appoint(her, Role.Member, new(caucus.Value), null, NextTerm: false));
        await Do(staff, meeting, new MeetingCommand.Schedule(committee, "June", false, TestClock.Now.AddDays(7), Hall));
        await Do(new("clerk"), meeting, new MeetingCommand.OpenRoll(committee));

        Assert.Equal([$"\"appointer\":{StandIn}", $"\"by\":{StandIn}"], await AppointersOfHer(new(Outsider)));
        Assert.Equal(["\"appointer\":\"mesa\"", chair.Value, "\"by\":\"mesa\""], await AppointersOfHer(staff));

        async Task<List<string>> AppointersOfHer(MemberId reader)
        {
            List<string> found = [];
            await using var client = await HubSession.With(hub.Address, await hub.Cookies(reader)).Connect(Cancel);
            foreach (var stream in new[] { committee.Stream, meeting.Stream })
            {
                await foreach (var message in client.Follow(stream, 0, Cancel).TakeWhile(message => message.Type is "event" or "hidden"))
                {
                    var text = $"{message.Event?.Body.GetRawText()} {message.Event?.Member}";
                    if (text.Contains(her.Value, StringComparison.Ordinal))
                        found.AddRange(Regex.Matches(text, $"\"(appointer|by)\":\"[^\"]*\"|{chair}").Select(match => match.Value));
                }
            }

            return found;
        }
    }

    [Fact]
    public async Task The_record_of_a_committees_chair_has_the_roll_that_he_opened_without_the_caucus_that_appointed_her()
    {
        await Plant("butte", "Montague", isRosterPrivate: true);
        var (committee, meeting, staff) = (new GroupId("second-panel"), new MeetingId("panel-july"), new MemberId("staff"));
        MemberId outsider = new(Outsider);
        await Do(staff, committee, new GroupCommand.Found("Second panel", GroupKind.PolicyCommittee, ""));
        await Do(staff, committee, new GroupCommand.Allot(new(caucus.Value), 1));
        await Do(staff, committee, new GroupCommand.FillSeat(outsider, Role.Chair));
        await Do(chair, committee, new GroupCommand.Appoint(her, Role.Member, new(caucus.Value), null, NextTerm: false));
        await Do(staff, meeting, new MeetingCommand.Schedule(committee, "July", false, TestClock.Now.AddDays(7), Hall));
        await hub.CaughtUp();
        await Do(outsider, meeting, new MeetingCommand.OpenRoll(committee));

        var record = await Download(outsider, "/me/record");

        Assert.Contains(StandIn, record, StringComparison.Ordinal);
        Assert.DoesNotContain($"\"{caucus}\"", record, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_that_she_does_in_the_caucus_changes_her_citys_year_or_reaches_the_archive()
    {
        var before = await YearOf("Point Arena");
        await Plant("seacliff", "Point Arena", isRosterPrivate: true);
        var (open, moved) = (new ThreadId("open-seacliff"), new ThreadId("moved"));
        foreach (var thread in new[] { open, moved })
        {
            await Do(her, caucus, new GroupCommand.AgreeToBeNamed(thread));
            await Do(her, thread, Opening(caucus, Readers.AllMembers, Secret));
        }

        await Do(new("staff"), moved, new ThreadCommand.Move(new("eq")));
        foreach (var voter in new[] { chair, her })
            await Do(voter, Election, new ElectionCommand.Cast(1, [[1]], null));
        await Do(new("staff"), Election, new ElectionCommand.Close(1));
        await Do(new("staff"), Election, new ElectionCommand.Declare(1));
        Assert.Equal(before, await YearOf(city));

        // A seat that the caucus gives her in a committee is public, but not who gave it.
        var (committee, staff) = (new GroupId("third-panel"), new MemberId("staff"));
        await Do(staff, committee, new GroupCommand.Found("Third panel", GroupKind.PolicyCommittee, ""));
        await Do(staff, committee, new GroupCommand.Allot(new(caucus.Value), 1));
        await Do(chair, committee, new GroupCommand.Appoint(her, Role.Member, new(caucus.Value), null, NextTerm: false));
        Assert.NotEqual(before, await YearOf(city));

        var archive = await Download(new("clerk"), "/admin/year", ("year", "2026"));
        Assert.Contains("sb594-landfills", archive, StringComparison.Ordinal);
        Assert.All([caucus.Value, Secret], word => Assert.DoesNotContain(word, archive, StringComparison.OrdinalIgnoreCase));

        // Her city's row as staff's table gets it, and as her city's page shows it.
        async Task<string> YearOf(string home)
        {
            var mayor = await hub.Join("mayor-by-the-sea", "Mayor", home, Duty.None);
            await hub.CaughtUp();
            using var own = await hub.Browser(mayor);
            using var page = await own.Read("/year");
            var all = await hub.Services.GetRequiredService<YearReader>().Read(2026, Cancel);
            return $"{all!.Cities.Single(row => row.City.Name == home)} {page.QuerySelector("main table")!.TextContent}";
        }
    }

    private static ThreadCommand.Open Opening(GroupId group, Readers readers, string words) =>
        new(group, null, words, readers) { FirstPost = new(new("first"), null, null, Stance.None, words, []) };

    private static async Task<string> Get(HttpClient client, string address)
    {
        using var answer = await client.Open(address);
        Assert.True((int)answer.StatusCode < 500, address);
        return await answer.Text();
    }

    private async Task Plant(string name, string home, bool isRosterPrivate, bool hidesAtOnce = true)
    {
        var (staff, slug) = (new MemberId("staff"), Cities.CityId.OfName(home));
        (caucus, city) = (new(name), home);
        her = await hub.Join($"member-of-{slug}", "Council Member", home, Duty.None);
        clerk = await hub.Join($"clerk-of-{slug}", "City Clerk", home, Duty.CityClerk);
        chair = await hub.Join($"chair-of-{name}", "Mayor", "Colusa", Duty.None);
        await Do(staff, caucus, new GroupCommand.Found(name, GroupKind.Caucus, ""));
        await Do(staff, caucus, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Order = RulesOfOrder.RobertSmallBoard }));
        await Do(staff, caucus, new GroupCommand.SetRosterPrivacy(isRosterPrivate));
        await Do(staff, caucus, new GroupCommand.FillSeat(chair, Role.Chair));
        await Do(staff, caucus, new GroupCommand.FillSeat(her, Role.Member));
        if (!isRosterPrivate && hidesAtOnce)
            await Do(her, caucus, new GroupCommand.SetSeatPrivacy(IsHidden: true));
        foreach (var follower in new[] { new(Outsider), clerk })
            await Do(follower, FollowingId.Of(follower), new FollowingCommand.Follow(SubjectId.Of(caucus.Stream)));
        await hub.CaughtUp();

        await Do(her, Thread, Opening(caucus, Readers.GroupOnly, Secret));
        await Meet();
        var starts = TestClock.Now.AddDays(30);
        await Do(chair, Coming, new MeetingCommand.Schedule(caucus, "Coming", false, starts, Hall));
        await Do(her, Coming, new MeetingCommand.AnswerInvitation(Rsvp.NotComing, starts));
        await Do(chair, Coming, new MeetingCommand.Excuse(her));
        await Do(chair, Election, new ElectionCommand.Plan(new(
            caucus, "Dues", [], new("Shall we?", QuestionRule.Majority), false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false,
            null, null, [])));
        await Do(chair, Election, new ElectionCommand.Open(1, TestClock.Now.AddDays(20), []));
        await hub.CaughtUp();
    }

    private async Task Meet()
    {
        (MemberId By, MeetingCommand Command)[] steps =
        [
            (chair, new MeetingCommand.Schedule(caucus, $"Gathering of {caucus}", false, TestClock.Now.AddDays(7), Hall)),
            (chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The air", null, null, []))),
            (chair, new MeetingCommand.PostAgenda()), (chair, new MeetingCommand.OpenRoll(caucus)),
            (chair, new MeetingCommand.CheckIn(chair, chair, false)), (her, new MeetingCommand.CheckIn(her, her, false)),
            (chair, new MeetingCommand.CallToOrder()), (chair, new MeetingCommand.CallItem(1)),
            (her, new MeetingCommand.MakeMotion(her, MotionKind.Main, new MotionWords(null, "", "to write"))),
            (chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), (chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1)),
            (her, new MeetingCommand.Cast(1, her, Choice.Yes, 1)), (chair, new MeetingCommand.CloseVote(1)),
            (chair, new MeetingCommand.Adjourn()),
        ];
        foreach (var (by, command) in steps)
            await Do(by, Held, command);
    }

    /// <summary>The places about the caucus that name her, and the places about her that name the caucus.</summary>
    private async Task<HashSet<string>> WhereSheIsFound(MemberId reader)
    {
        using var browser = await hub.Browser(reader);
        using var program = await hub.ProgramOf(reader.Value, mayWrite: false);
        var key = await hub.Services.GetRequiredService<FeedKeys>().Of(reader);
        string[] ofMeeting =
        [
            "", "?view=full", "/record", "/log", "/watch", "/screen", "/wall", "/phone", "/paper", "/packet", "/correct", "/credentials",
            "/votes.csv", "/sheets",
        ];
        string[] ofCaucus =
        [
            "/inbox", "/groups", "/meetings", "/ledger", $"/league/{caucus}", $"/threads/{Thread}", $"/elections/{Election}",
            $"/agendas/{Held}", $"/agendas/{Held}/minutes", $"/feeds/{key}/calendar.ics", $"/feeds/{key}/groups/{caucus}.ics",
            $"/groups/{caucus}/election", $"/search?q={caucus}", $"/search?q={Secret}", $"/api/v1/search?q={caucus}",
            .. from tab in Tabs select $"/groups/{caucus}?tab={tab}",
            .. from meeting in new[] { Held, Coming } from part in ofMeeting select $"/meetings/{meeting}{part}",
            $"/api/v1/groups/{caucus}", $"/api/v1/groups/{caucus}/roster", $"/api/v1/meetings/{Held}", $"/api/v1/meetings/{Coming}",
            $"/api/v1/meetings/{Held}/votes",
        ];
        string[] ofHer =
        [
            $"/people/{her}", $"/directory?q={city}", $"/cities/{Cities.CityId.OfName(city)}", $"/search?q={city}",
            "/year", "/admin/year", $"/threads/new?to={her}", $"/api/v1/members/{her}", $"/api/v1/search?q={city}",
        ];

        HashSet<string> found = [];
        foreach (var address in ofCaucus.Concat(ofHer))
            Look(address, await Get(address.StartsWith("/api", StringComparison.Ordinal) ? program : browser, address));
        var ledger = await hub.Services.GetRequiredService<LedgerReader>().For(PastViews.AnyMember, Cancel);
        foreach (var row in ledger.About($"{Held.Stream}"))
        {
            Look("ledger", await Get(browser, $"/ledger/entries/{row.Number}"));
            using var receipt = await browser.Open($"/ledger/entries/{row.Number}/receipt.tlog-proof");
            if (receipt.IsSuccessStatusCode)
                found.Add("receipt");
        }

        await using var client = await HubSession.With(hub.Address, await hub.Cookies(reader)).Connect(Cancel);
        foreach (var stream in new[] { caucus.Stream, her.Stream, Thread.Stream, Held.Stream, Coming.Stream, Election.Stream })
        {
            await foreach (var message in client.Follow(stream, 0, Cancel).TakeWhile(message => message.Type is "event" or "hidden"))
                Look($"{stream}", $"{message.Event?.Body.GetRawText()} {message.Event?.Member}");
        }

        return found;

        void Look(string place, string text)
        {
            string[] signs = ofHer.Contains(place) || place == $"{her.Stream}" ? [caucus.Value] : [her.Value, $"Council Member, {city}"];
            if (signs.Any(sign => text.Contains(sign, StringComparison.OrdinalIgnoreCase)))
                found.Add(place);
        }
    }

    /// <summary>The places where an outsider reads the title of the meeting that was held.</summary>
    private async Task<List<string>> WhereItsMeetingIsFound()
    {
        using var browser = await hub.Browser(new(Outsider));
        using var program = await hub.ProgramOf(Outsider, mayWrite: false);
        var key = await hub.Services.GetRequiredService<FeedKeys>().Of(new(Outsider));
        string[] places =
        [
            "/ledger", "/meetings?tab=all", "/meetings?tab=past", $"/groups/{caucus}?tab=meetings", $"/agendas/{Held}",
            $"/agendas/{Held}/packet", $"/agendas/{Held}/minutes", $"/meetings/{Held}", $"/feeds/{key}/calendar.ics",
            $"/feeds/{key}/groups/{caucus}.ics", "/search?q=gathering", "/api/v1/meetings", $"/api/v1/meetings?group={caucus}",
        ];
        List<string> found = [];
        foreach (var address in places)
        {
            var text = await Get(address.StartsWith("/api", StringComparison.Ordinal) ? program : browser, address);
            if (text.Contains($"Gathering of {caucus}", StringComparison.Ordinal))
                found.Add(address);
        }

        return found;
    }

    /// <summary>The names and texts of all its files.</summary>
    private async Task<string> Download(MemberId by, string page, params (string, string)[] limits)
    {
        await hub.CaughtUp();
        using var browser = await hub.Browser(by);
        using var answer = await browser.Submit(page, $"{page}/download", limits);
        await using var zip = await ZipArchive.CreateAsync(
            new MemoryStream(await answer.Content.ReadAsByteArrayAsync(Cancel)), ZipArchiveMode.Read, false, null, Cancel);
        List<string> texts = [];
        foreach (var entry in zip.Entries)
        {
            using var file = new StreamReader(await entry.OpenAsync(Cancel));
            texts.AddRange(entry.FullName, await file.ReadToEndAsync(Cancel));
        }

        return string.Join('\n', texts);
    }

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var dispatcher = hub.Services.GetRequiredService<ICommandDispatcher>();
        var outcome = await dispatcher.Execute(Caller.InProcess(by), to, new(Guid.NewGuid().ToString("N")), command, Cancel);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
    }
}
