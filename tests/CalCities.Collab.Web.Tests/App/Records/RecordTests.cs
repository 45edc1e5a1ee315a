using System.Net;
using System.Text.Json;
using CalCities.Collab.Alerts;
using CalCities.Collab.Api.V1;
using CalCities.Collab.Cities;
using CalCities.Collab.Conversations;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Records;

/// <summary>Exports of the record on the whole program, by real requests.</summary>
public sealed class RecordTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private static readonly GroupId Eq = new("eq");

    [Fact]
    public async Task A_persons_record_holds_every_word_of_theirs_and_no_word_of_anyone_else()
    {
        var thread = await Talk("record-own");
        using var browser = await hub.Browser(new("record-own-member"));

        var record = await RecordFiles.Download(browser, "/me/record");

        var file = Assert.Single(record.Keys, name => name.Contains("(record-own)", StringComparison.Ordinal));
        var text = record[file];
        Assert.Contains("# Water \\<b\\>first\\</b\\>", text, StringComparison.Ordinal);
        Assert.Contains("- Group: Environmental Quality", text, StringComparison.Ordinal);
        Assert.Contains("## Post #2 (withdrawn by its author on ", text, StringComparison.Ordinal);
        Assert.Contains("- Replying to post #1 by Mayor, Davis of ", text, StringComparison.Ordinal);
        Assert.Contains("- Stance: against", text, StringComparison.Ordinal);
        Assert.Contains("```text\nMy first words.\n```", text, StringComparison.Ordinal);
        Assert.Contains("## Edited post #2", text, StringComparison.Ordinal);
        Assert.Contains("```text\nMy second words.\n```", text, StringComparison.Ordinal);
        Assert.Contains("## Withdrew post #2", text, StringComparison.Ordinal);
        Assert.Contains("## Agreed with post #1 by Mayor, Davis of ", text, StringComparison.Ordinal);
        Assert.Contains("## Post #3 (hidden by Mayor, Davis on ", text, StringComparison.Ordinal);
        Assert.Contains("````text\n```\n## Post #1\n```\n````", text, StringComparison.Ordinal);

        foreach (var others in new[] { "The chair's own words.", "The chair's reason." })
            Assert.All(record, part => Assert.DoesNotContain(others, part.Value, StringComparison.Ordinal));

        var events = JsonSerializer.Deserialize<JsonElement[]>(record["events.json"])!.Where(e => e.GetProperty("stream").GetString() == thread.ToString()).ToArray();
        Assert.Equal(["threads.posted.v1", "threads.edited.v1", "threads.withdrawn.v1", "threads.agreed.v1", "threads.posted.v1"], events.Select(e => e.GetProperty("kind").GetString()!));
        Assert.Equal([3, 4, 5, 6, 7], events.Select(e => e.GetProperty("version").GetInt32()));
        Assert.All(events, e => Assert.Equal("record-own-member", e.GetProperty("member").GetString()));
        Assert.All(events, e => Assert.True(e.GetProperty("position").GetInt64() > 0 && e.GetProperty("time").GetDateTimeOffset() > default(DateTimeOffset)));
        Assert.Contains("Posts are never deleted.", record["README.txt"], StringComparison.Ordinal);
        Assert.Equal(["README.txt", "events.json", file], record.Keys.Order(StringComparer.Ordinal));
        Assert.Contains(" 1 thread,", record["README.txt"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_citys_clerk_downloads_what_its_own_officials_wrote_for_it()
    {
        await Talk("record-city");
        await hub.Join("clerk-davis", "City Clerk", "Davis", Duty.CityClerk);
        using var clerk = await hub.Browser(new("clerk-davis"));

        var record = await RecordFiles.Download(clerk, "/cities/davis/record");

        var text = record[Assert.Single(record.Keys, name => name.Contains("(record-city)", StringComparison.Ordinal))];
        Assert.Contains("The chair's own words.", text, StringComparison.Ordinal);
        Assert.Contains("## Hid post #3 by ", text, StringComparison.Ordinal);
        Assert.Contains("The chair's reason.", text, StringComparison.Ordinal);
        foreach (var others in new[] { "My first words.", "My second words.", "## Post #2" })
            Assert.DoesNotContain(others, text, StringComparison.Ordinal);
        var persons = JsonSerializer.Deserialize<JsonElement[]>(record["events.json"])!.Select(e => e.GetProperty("member").GetString()!).Distinct().ToArray();
        Assert.Contains($" {Plural.Of(record.Count - 2, "thread")},", record["README.txt"], StringComparison.Ordinal);
        Assert.Contains("eq-chair", persons);
        Assert.DoesNotContain("record-city-member", persons);
    }

    [Fact]
    public async Task A_renamed_citys_record_is_one_with_each_act_under_the_name_of_its_time()
    {
        var (city, dispatcher) = (new CityId("alder-springs"), hub.Services.GetRequiredService<ICommandDispatcher>());
        await Do(city, new CityCommand.Register("Alder Springs", "Glenn", new GroupId("sacramento-valley")));
        await hub.Join("alder-mayor", "Mayor", "Alder Springs", Duty.None);
        await hub.Join("alder-clerk", "City Clerk", "Alder Springs", Duty.CityClerk);
        await Do(Eq, new GroupCommand.FillSeat(new("alder-mayor"), Role.Member));
        await hub.CaughtUp();
        var thread = new ThreadId("record-renamed");
        await Say(new ThreadCommand.Open(Eq, null, "Renamed", Readers.GroupOnly));
        await Say(new ThreadCommand.Post(new("a"), null, null, Stance.None, "Before the renaming.", []));

        await Do(city, new CityCommand.Rename("Alder Lake"));
        await Do(new MemberId("alder-mayor"), new MemberCommand.Describe(null, "Mayor", "Alder Lake", Duty.None));
        await Do(new MemberId("alder-clerk"), new MemberCommand.Describe(null, "City Clerk", "Alder Lake", Duty.CityClerk));
        await hub.CaughtUp();
        await Say(new ThreadCommand.Edit(new("a"), "Edited after it.", []));
        await Say(new ThreadCommand.Post(new("b"), null, null, Stance.None, "After the renaming.", []));
        await hub.CaughtUp();
        using var clerk = await hub.Browser(new("alder-clerk"));

        foreach (var address in new[] { "alder-springs", "alder-lake" })
        {
            var record = await RecordFiles.Download(clerk, $"/cities/{address}/record");
            var text = Assert.Single(record, part => part.Key.Contains("(record-renamed)", StringComparison.Ordinal)).Value;
            foreach (var words in new[] { "Before the renaming.", "Edited after it.", "After the renaming.", "as Mayor, Alder Springs", "as Mayor, Alder Lake" })
                Assert.Contains(words, text, StringComparison.Ordinal);
            Assert.Contains("The record of the officials of Alder Lake (before: Alder Springs)", record["README.txt"], StringComparison.Ordinal);
        }

        async Task Do<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
            Assert.IsType<Outcome.Recorded>(await dispatcher.Execute(new Actor.Program("test"), to, new CommandId(Guid.NewGuid().ToString("N")), command));

        async Task Say(ThreadCommand command) =>
            Assert.IsType<Outcome.Recorded>(await dispatcher.Execute(Caller.InProcess(new("alder-mayor")), thread, new CommandId(Guid.NewGuid().ToString("N")), command));
    }

    [Fact]
    public async Task What_was_done_since_a_vote_was_opened_that_the_body_hides_is_in_no_record_until_its_close()
    {
        var (group, meeting, dispatcher) =
            (new GroupId("record-votes"), new MeetingId("record-votes"), hub.Services.GetRequiredService<ICommandDispatcher>());
        var (mayor, sent) = (await hub.Join("record-mayor", "Mayor", "Colusa", Duty.None), 0);
        await hub.Join("record-clerk", "City Clerk", "Colusa", Duty.CityClerk);
        // By these rules a motion needs no second.
        foreach (var command in new GroupCommand[] { new GroupCommand.Found("Votes on record", GroupKind.PolicyCommittee, ""), new GroupCommand.SetRules(BodyRules.OfTheLeague with { Order = RulesOfOrder.RobertSmallBoard, Tally = TallyPolicy.AfterClose }), new GroupCommand.FillSeat(mayor, Role.Chair) })
            Assert.IsType<Outcome.Recorded>(
                await dispatcher.Execute(new Actor.Program("test"), group, new($"record-votes-{++sent}"), command));
        await hub.CaughtUp();
        foreach (var command in new MeetingCommand[]
        {
            new MeetingCommand.Schedule(group, "June", false, TestClock.Now.AddDays(7), new Place("City hall", "", "", "", true)), new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The air", null, null, [])),
            new MeetingCommand.PostAgenda(), new MeetingCommand.OpenRoll(group), new MeetingCommand.CheckIn(mayor, mayor, false), new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(1),
            new MeetingCommand.MakeMotion(mayor, MotionKind.Main, new MotionWords(null, "", "to write")), new MeetingCommand.OpenVote(1, VoteMethod.RollCall), new MeetingCommand.Cast(1, mayor, Choice.Yes, 1),
        })
            await Do(command);
        using var own = await hub.Browser(mayor);
        using var citys = await hub.Browser(new("record-clerk"));
        using var leagues = await hub.BrowserOf("clerk");

        foreach (var (reader, record) in new[] { (own, "/me/record"), (citys, "/cities/colusa/record"), (leagues, "/cities/colusa/record") })
            Assert.Equal(["meetings.moved.v1", "meetings.vote-opened.v1"], await LastTwo(reader, record));
        await Do(new MeetingCommand.CloseVote(1));
        Assert.Equal(["meetings.voted.v1", "meetings.vote-closed.v1"], await LastTwo(citys, "/cities/colusa/record"));

        async Task Do(MeetingCommand command) => Assert.IsType<Outcome.Recorded>(await dispatcher.Execute(Caller.InProcess(mayor), meeting, new($"record-votes-{++sent}"), command));

        async Task<string[]> LastTwo(HttpClient browser, string page)
        {
            await hub.CaughtUp();
            return [.. JsonSerializer.Deserialize<JsonElement[]>((await RecordFiles.Download(browser, page))["events.json"])!
                .Where(e => e.GetProperty("stream").GetString() == meeting.Stream.ToString()).Select(e => e.GetProperty("kind").GetString()!).TakeLast(2)];
        }
    }

    [Fact]
    public async Task No_record_is_made_while_the_lists_do_not_know_which_votes_are_hidden()
    {
        using var browser = await hub.BrowserOf("eq-chair");
        await using var database = new SqliteConnection(hub.Services.GetRequiredService<IConfiguration>().GetConnectionString("Hub"));
        await database.ExecuteAsync("create trigger standstill before update on checkpoints when new.name like 'index:%' begin select raise(abort, 'The lists stand still.'); end");
        try
        {
            await hub.Join("record-late", "Mayor", "Colusa", Duty.None);
            using var answer = await browser.Submit("/me/record", "/me/record/download");
            Assert.Equal((HttpStatusCode.ServiceUnavailable, RecordRefusals.Busy.Sentence), (answer.StatusCode, await answer.Reason()));
        }
        finally
        {
            await database.ExecuteAsync("drop trigger standstill");
        }

        await hub.CaughtUp();
        await RecordFiles.Download(browser, "/me/record");
    }

    [Fact]
    public async Task The_leagues_clerk_and_a_writer_get_the_title_of_a_private_thread_since_both_may_read_it()
    {
        var mayor = await hub.Join("record-guest", "Mayor", "Gustine", Duty.None);
        Assert.IsType<Outcome.Recorded>(await hub.Services.GetRequiredService<ICommandDispatcher>().Execute(new Actor.Program("test"), Eq, new("record-guest"), new GroupCommand.FillSeat(mayor, Role.Member)));
        await hub.CaughtUp();
        using var chair = await hub.ProgramOf("eq-chair");
        using var guest = await hub.ProgramOf("record-guest");
        const string Path = "/api/v1/threads/record-closed/commands";
        Assert.Equal(HttpStatusCode.OK, (await chair.Command(Path, "open", new ThreadCommand.Open(Eq, null, "Xylophone", Readers.GroupOnly))).Status);
        Assert.Equal(HttpStatusCode.OK, (await guest.Command(Path, "post", new ThreadCommand.Post(new("a"), null, null, Stance.None, "For Gustine.", []))).Status);
        using var clerk = await hub.BrowserOf("clerk");
        using var own = await hub.Browser(mayor);

        var record = await RecordFiles.Download(clerk, "/cities/gustine/record");

        var (name, text) = Assert.Single(record, part => part.Key.Contains("(record-closed)", StringComparison.Ordinal));
        Assert.Equal($"threads/{California.Day(TestClock.Now):yyyy-MM-dd} Xylophone (record-closed).md", name);
        Assert.Contains("For Gustine.", text, StringComparison.Ordinal);
        Assert.Contains(await RecordFiles.Download(own, "/me/record"), part => part.Value.Contains("# Xylophone", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_leagues_clerk_may_too_and_it_is_noted_in_the_audit()
    {
        using var clerk = await hub.BrowserOf("clerk");
        await RecordFiles.Download(clerk, "/cities/davis/record");

        Assert.Contains(await hub.Services.GetRequiredService<AuditQueries>().Before(null, "clerk", "record-exported"), entry => entry.Detail == "Downloaded the record of davis.");
    }

    [Theory]
    [InlineData("staff")]
    [InlineData("admin")]
    [InlineData("eq-chair")]
    [InlineData("follower")]
    [InlineData("board-president")]
    public async Task Nobody_else_has_a_citys_record(string persona)
    {
        using var browser = await hub.BrowserOf(persona);
        using var page = await browser.Open("/cities/davis/record");
        using var download = await browser.Submit("/me/record", "/cities/davis/record/download");

        var shown = WebUtility.HtmlDecode(await page.Text());
        Assert.Contains("You don’t have access to this record", shown, StringComparison.Ordinal);
        Assert.DoesNotContain("Download the record", shown, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, download.StatusCode);
        Assert.Equal(RecordRefusals.NotYourCity.Sentence, await download.Reason());
    }

    [Theory]
    [InlineData("sacramento")]
    [InlineData("Davis2")]
    public async Task A_citys_clerk_has_no_other_citys_record(string slug)
    {
        await hub.Join($"clerk-of-{slug}", "City Clerk", "Woodland", Duty.CityClerk);
        using var clerk = await hub.Browser(new($"clerk-of-{slug}"));
        using var download = await clerk.Submit("/me/record", $"/cities/{slug}/record/download");
        Assert.Equal(HttpStatusCode.Forbidden, download.StatusCode);
    }

    [Fact]
    public void The_record_of_a_city_is_its_own_clerks_by_the_citys_id()
    {
        Refusal? Validate(Duty duty, string? own, string city) =>
            new Profile("Clerk", own, duty, [new Seat(Eq, Role.Clerk)]) is var profile ? RecordRights.ValidateCity(profile, RecordEndpoints.OwnOf(profile, new CityNames()), new CityId(city)) : null;
        Assert.Null(Validate(Duty.CityClerk, "La Cañada Flintridge", "la-canada-flintridge"));
        Assert.Null(Validate(Duty.Clerk, null, "davis"));
        Assert.Equal(RecordRefusals.NotYourCity, Validate(Duty.CityClerk, "Davis", "woodland"));
        Assert.Equal(RecordRefusals.NotYourCity, Validate(Duty.CityClerk, null, ""));
        Assert.Equal(RecordRefusals.NotYourCity, Validate(Duty.None, "Davis", "davis"));
    }

    /// <summary>They are of another city by now.</summary>
    [Fact]
    public void What_someone_reported_from_a_hearing_or_answered_to_an_alert_is_of_the_city_that_they_acted_for()
    {
        var by = new Byline("Mayor", "Davis", null, Duty.None);
        foreach (var said in new object[] { new HearingEvent.Reported(1, new("202520260AB1"), new(MomentKind.ItemUp, null, null, ""), false, by), new HearingEvent.Struck(1, by), new AlertEvent.Answered(1, AlertAnswer.Met, by) })
        {
            var recorded = new Recorded<object>(new("hearing", "x"), 1, 1, new("c"), 0, new(new("mayor"), null), default, said);
            Assert.True(RecordOf.City(new("davis"), new CityNames(), [], withDrafts: false, null).Begin().IsTheirs(recorded));
            Assert.False(RecordOf.City(new("woodland"), new CityNames(), [new("mayor")], withDrafts: false, null)
                .Begin().IsTheirs(recorded));
        }
    }

    [Fact]
    public void A_citys_letters_and_warnings_are_in_the_copy_of_its_own_clerk_alone_and_what_an_official_follows_in_their_own_record_alone()
    {
        // They acted for Davis and are of Woodland by now.
        var (davis, woodland, mayor) = (new CityId("davis"), new CityId("woodland"), new MemberId("mayor"));
        (StreamId, object)[] ofTheCity = [(CityLettersId.Of(davis, new("202520260AB1")).Stream, new LetterEvent.Filled(1, "why", "A draft.")), (ConversationId.Of(new(davis, LocalBody.Council), "202520260AB1").Stream, new ConversationEvent.NoteTaken(mayor))];
        (StreamId, object) followed = (new FollowingId(mayor.Value).Stream, new FollowingEvent.Muted(Eq));
        foreach (var (city, clerk, reads) in new[] { (davis, Duty.CityClerk, true), (davis, Duty.Clerk, false), (woodland, Duty.CityClerk, false) })
        {
            var withDrafts = RecordRights.MayReadDrafts(new Profile("Clerk", null, clerk, []), city, city);
            var record = RecordOf.City(city, new CityNames(), [mayor], withDrafts, null);
            Assert.All(ofTheCity, act => Assert.Equal(reads, Holds(record, act)));
            Assert.False(Holds(record, followed));
        }

        var own = RecordOf.Person(new Viewer(mayor, new Profile("Mayor", "Woodland", Duty.None, [])));
        Assert.All([.. ofTheCity, followed], act => Assert.True(Holds(own, act)));

        bool Holds(RecordOf record, (StreamId Stream, object Happened) act) => record.Begin().IsTheirs(new(act.Stream, 1, 1, new("c"), 0, new(mayor, null), default, act.Happened));
    }

    [Fact]
    public async Task A_download_without_its_forms_token_is_none()
    {
        using var browser = await hub.BrowserOf("eq-chair");
        using var form = new FormUrlEncodedContent([]);
        foreach (var path in new[] { "/me/record/download", "/cities/davis/record/download" })
        {
            using var answer = await browser.PostAsync(new Uri(path, UriKind.Relative), form, TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        }
    }

    [Theory]
    [InlineData("../../etc/passwd", "etc passwd")]
    [InlineData("CON\\..\\x:y*?\"<>|", "CON x y")]
    [InlineData("…", "")]
    [InlineData("a very long title that goes on and on and on and on and on and on and on and on", "a very long title that goes on and on and on and on and on a")]
    public async Task A_title_is_no_way_out_of_the_archive(string title, string named)
    {
        var id = $"record-name-{named.Length}";
        using var chair = await hub.ProgramOf("eq-chair");
        Assert.Equal(HttpStatusCode.OK, (await chair.Command($"/api/v1/threads/{id}/commands", id, new ThreadCommand.Open(Eq, null, title, Readers.GroupOnly))).Status);
        await hub.CaughtUp();
        using var browser = await hub.BrowserOf("eq-chair");

        var record = await RecordFiles.Download(browser, "/me/record");

        var file = Assert.Single(record.Keys, name => name.Contains($"({id})", StringComparison.Ordinal));
        Assert.Equal($"threads/{California.Day(TestClock.Now):yyyy-MM-dd} {named} ({id}).md", file);
        Assert.All(record.Keys, name => Assert.True(name.Count(c => c is '/' or '\\') <= 1 && !name.Contains("..", StringComparison.Ordinal), name));
    }

    [Theory]
    [InlineData("plain", "```text\nplain\n```")]
    [InlineData("```", "````text\n```\n````")]
    [InlineData("a ```` b", "`````text\na ```` b\n`````")]
    public void Words_are_set_off_by_a_fence_that_they_do_not_hold(string words, string fenced) => Assert.Equal(fenced, ThreadRecord.Fenced(words));

    /// <summary>A thread that the chair opens and writes in, a member answers, edits, withdraws and agrees, and whose other post the chair hides.</summary>
    private async Task<StreamId> Talk(string id)
    {
        var writer = await hub.Join($"{id}-member", "Council Member", "Gridley", Duty.None);
        Assert.IsType<Outcome.Recorded>(await hub.Services.GetRequiredService<ICommandDispatcher>()
            .Execute(new Actor.Program("test"), Eq, new($"{id}-seat"), new GroupCommand.FillSeat(writer, Role.Member)));
        await hub.CaughtUp();
        using var chair = await hub.ProgramOf("eq-chair");
        using var member = await hub.ProgramOf(writer.Value);
        var path = $"/api/v1/threads/{id}/commands";
        var made = 0;
        foreach (var (by, command) in new (HttpClient, ThreadCommand)[]
        {
            (chair, new ThreadCommand.Open(Eq, new("202520260SB594"), "Water <b>first</b>", Readers.GroupOnly)),
            (chair, new ThreadCommand.Post(new("a"), null, null, Stance.For, "The chair's own words.", [])),
            (member, new ThreadCommand.Post(new("b"), new("a"), null, Stance.Against, "My first words.", [])),
            (member, new ThreadCommand.Edit(new("b"), "My second words.", [])),
            (member, new ThreadCommand.Withdraw(new("b"))),
            (member, new ThreadCommand.Agree(new("a"))),
            (member, new ThreadCommand.Post(new("c"), null, new Quote(new("a"), 0, 4, 11), Stance.None, "```\n## Post #1\n```", [])),
            (chair, new ThreadCommand.Hide(new("c"), "The chair's reason.")),
        })
            Assert.Equal(HttpStatusCode.OK, (await by.Command(path, $"{id}-{made++}", command)).Status);
        await hub.CaughtUp();
        return new ThreadId(id).Stream;
    }
}
