using System.IO.Compression;
using System.Net.Http.Headers;
using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Bunit;
using CalCities.Collab.Accounts;
using CalCities.Collab.Api;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Feeds;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Watching;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Records;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Today;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>
/// A roll call that its body hides until the close, in the whole program: by every way out a person is told the same, to the letter and as often, however many others have voted
/// meanwhile; and the result once it is closed.
/// </summary>
public sealed partial class HiddenTallyTests : IAsyncLifetime
{
    private static readonly GroupId Board = new("board");
    private static readonly MeetingId June = new("june");
    private static readonly BillId Trees = SomeBills.Number.Id;
    private static readonly MotionWords Support = new(Position.Support, "", "");
    private static readonly TimeSpan Patience = Effort.Patience;

    /// <summary>Every way out, and whether the result leaves by it.</summary>
    private static readonly (string Name, bool TellsTheResult, Func<Person, Task<string>> Read)[] WaysOut =
    [
        ("the room, with ballots, seat chart, spoken tally and minutes", true, who => Seen(who.Room)),
        ("the room's screen", true, who => Seen(who.Screen)),
        ("the room's first look", true, FirstLookAtRoom),
        ("the screen's first look", true, async who => (await who.Browser.FirstLook("/meetings/june/screen")).InnerHtml),
        ("the gallery", true, async who => (await who.Browser.Read("/meetings/june/watch")).QuerySelector("main")!.InnerHtml),
        ("Today", false, who => Seen(who.Today)),
        ("the list of meetings", false, who => Seen(who.Meetings)),
        ("the minutes' page", true, async who => Tags().Replace(await who.Browser.GetStringAsync(new Uri("/meetings/june/record", UriKind.Relative), Cancel), " ")),
        ("the log's page", true,
            async who => Tags().Replace(await who.Browser.GetStringAsync(new Uri("/meetings/june/log", UriKind.Relative), Cancel), " ")),
        ("the votes as a file", true, who => who.Browser.GetStringAsync(new Uri("/meetings/june/votes.csv", UriKind.Relative), Cancel)),
        ("the API's meeting", true, who => Answer(who, "/api/v1/meetings/june")),
        ("the API's votes", true, who => Answer(who, "/api/v1/meetings/june/votes")),
        ("the hub's stream", true, who => Told(who.Hub, 0)),
        ("the hub's stream, asked from its end", true, who => Told(who.Hub, long.MaxValue)),
        ("the hub's stream as server-sent events", true, who => Told(who.HubByEvents, 0)),
        ("the hub's tally", true, async who => JsonSerializer.Serialize(await who.Hub.FollowTally(June.Stream, Cancel).FirstAsync(Cancel))),
        ("the bill's server-sent events", true, BillEvents),
        ("the person's record", true, Record),
    ];

    private WholeHost host = null!;
    private MemberId chair, ana, ben, cal, dan, follower;
    private int sent;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.Start();
        await host.Do(Board, new GroupCommand.Found("Board of Directors", GroupKind.Board, ""));
        await host.Do(Board, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Tally = TallyPolicy.AfterClose }));
        await host.Do(Trees, new BillCommand.Observe(SomeBills.Observed));
        chair = await host.Join("chair", "Mayor", "Davis", Duty.None, (Board, Role.Chair));
        ana = await host.Join("ana", "Mayor", "Arcata", Duty.None, (Board, Role.Member));
        ben = await host.Join("ben", "Mayor", "Biggs", Duty.None, (Board, Role.Member));
        cal = await host.Join("cal", "Mayor", "Colusa", Duty.None, (Board, Role.Member));
        dan = await host.Join("dan", "Mayor", "Dixon", Duty.None, (Board, Role.Member));
        follower = await host.Join("follower", "Reader", null, Duty.Follower);
        await CaughtUp();
        await Do(chair, new MeetingCommand.Schedule(Board, "June meeting", false, TestClock.Now.AddDays(7), new Place("City hall", "", "", "", true)));
        await Do(chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Trees", Trees, Support, [])));
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.OpenRoll(Board));
        foreach (var member in new[] { chair, ana, ben, cal, dan })
            await Do(member, new MeetingCommand.CheckIn(member, member, false));
        await Do(chair, new MeetingCommand.CallToOrder());
        await Do(chair, new MeetingCommand.CallItem(1));
        await Do(ben, new MeetingCommand.MakeMotion(ben, MotionKind.Main, Support));
        await Do(cal, new MeetingCommand.SecondMotion(1, cal));
        await Do(chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
    }

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public async Task By_no_way_out_is_a_hidden_roll_call_told_or_counted_and_by_each_its_result()
    {
        await Do(ana, Votes(ana, Choice.No));
        await CaughtUp();
        await using var keeper = await host.Services.GetRequiredService<LiveTopics>().Watch(June, chair, Take, cancel: Cancel);
        await using Person looksOn = await Person.Open(host, follower), hasNot = await Person.Open(host, ben), voted = await Person.Open(host, ana);
        Person[] people = [looksOn, hasNot, voted];
        foreach (var person in people)   // the last to come is there too; three others have no page open
            await person.Room.WaitForStateAsync(() => person.Room.FindComponent<MemberRoom>().Instance.Room.Connected.Count == 2, Patience);
        var before = await Settled(people);

        // The turnout rises. The pages of those with a seat are drawn again, and nothing else moves.
        await Do(cal, Votes(cal, Choice.Yes));
        await Do(chair, Votes(chair, Choice.Yes));
        await Do(chair, new MeetingCommand.MarkSilent(1, dan, Silence.Unreachable));
        await CaughtUp();
        await MemoryLog.Until(() => keeper.View!.Awaited is [var last] && last == ben);   // who presides is told whom to call still
        foreach (var person in new[] { hasNot, voted })
            await person.Room.WaitForStateAsync(() => person.Room.Find(".standing").TextContent == "4 of 5 have answered.", Patience);

        var withTurnout = await Settled(people);
        foreach (var ((way, told), (_, again)) in before.Zip(withTurnout).Where(pair => !MayFollowTurnout(pair.First.Way)))
            Assert.Equal($"{way}: {told}", $"{way}: {again}");

        // Ballots change, and the turnout doesn't.
        await Do(cal, Votes(cal, Choice.No));
        await Do(chair, Votes(chair, Choice.No));
        await Do(chair, Votes(chair, Choice.Yes));
        await CaughtUp();
        await MemoryLog.Until(() => keeper.View!.Session!.Votes.HistoryOf(chair).Count == 3);

        foreach (var ((way, told), (_, again)) in withTurnout.Zip(await Everything(people)))
            Assert.Equal($"{way}: {told}", $"{way}: {again}");

        await Do(cal, Votes(cal, Choice.Yes));
        await Do(ben, Votes(ben, Choice.Yes));
        await Do(chair, new MeetingCommand.CloseVote(1));
        await CaughtUp();
        foreach (var person in people)
        {
            await person.Screen.WaitForAssertionAsync(
                () => Assert.Equal("3–1", person.Screen.Find(".figure").TextContent), Patience);
            await person.Room.WaitForAssertionAsync(() => Assert.Equal("3–1", person.Room.Find(".figure").TextContent), Patience);
        }

        foreach (var ((way, told), (_, after)) in before.Zip(await Everything(people)))
            Assert.True(told != after || WaysOut.Any(out_ => !out_.TellsTheResult && way.StartsWith(out_.Name, StringComparison.Ordinal)), $"By {way}, nothing is told of the result.");
    }

    [Fact]
    public async Task Who_votes_again_and_again_is_answered_the_same_whatever_others_do_and_finds_the_last_receipt_under_the_roll()
    {
        await using var hub = await HubSession.With(host.Address, await host.Cookies(ana)).Connect(Cancel);
        foreach (var (act, (choice, other)) in new[] { (Choice.Yes, chair), (Choice.No, cal), (Choice.Yes, dan) }.Index())
        {
            Assert.Equal(new ExecuteAnswer(ExecuteAnswer.Recorded), await hub.Execute(June.Stream, $"ballot-{act}", Votes(ana, choice), Cancel));
            await Do(other, Votes(other, Choice.Yes));
        }

        // Nor is a place in the whole log told, whatever one does meanwhile.
        var thread = new ThreadId("meanwhile");
        Assert.Equal(new ExecuteAnswer(ExecuteAnswer.Recorded, Version: 1), await hub.Execute(thread.Stream, "opens", new ThreadCommand.Open(Board, null, "Meanwhile", Readers.GroupOnly), Cancel));
        await Do(ben, Votes(ben, Choice.Yes));
        Assert.DoesNotContain("osition", JsonSerializer.Serialize(await hub.Follow(thread.Stream, 0, Cancel).FirstAsync(Cancel)), StringComparison.Ordinal);

        await Do(chair, new MeetingCommand.CloseVote(1));
        await using var watch = await host.Services.GetRequiredService<LiveTopics>().Watch(June, ana, Take, cancel: Cancel);
        Assert.Equal(
            Receipts.Of(new Recorded<MeetingEvent>(June.Stream, 0, 0, new($"{ana}:ballot-2"), 0, new(ana, null), default, new MeetingEvent.Voted(1, ana, Choice.Yes) { HasBlindReceipt = true })),
            watch.View!.BallotOf(1, ana)!.Receipt);
    }

    [Fact]
    public async Task After_the_meeting_no_way_out_and_no_citys_record_has_a_ballot_of_a_vote_that_was_voided()
    {
        var clerk = await host.Join("clerk", "City Clerk", "Arcata", Duty.CityClerk);
        await CaughtUp();
        await using var other = await Person.Open(host, ben);
        await Do(ana, Votes(ana, Choice.Abstain));
        var receipt = (await host.Services.GetRequiredService<LiveTopics>().Read(June, await ViewerOf(ana), Cancel)).View!
            .BallotOf(1, ana)!.Receipt;
        await Do(chair, new MeetingCommand.VoidVote(1, "Miscalled"));
        await Do(chair, new MeetingCommand.WithdrawMotion(1));
        await Do(chair, new MeetingCommand.Adjourn());
        await CaughtUp();

        foreach (var (way, told) in await Everything([other]))
            Assert.False(new[] { receipt, "Arcata: Abstain", "meetings.voted" }.Any(told.Contains), way);
        using HttpClient clerks = await host.Browser(clerk), own = await host.Browser(ana);
        var ofCity = await RecordFiles.Download(clerks, "/cities/arcata/record");
        Assert.Contains("meetings.checked-in", ofCity["events.json"], StringComparison.Ordinal);
        Assert.DoesNotContain("meetings.voted", ofCity["events.json"], StringComparison.Ordinal);
        Assert.Contains("meetings.voted", (await RecordFiles.Download(own, "/me/record"))["events.json"], StringComparison.Ordinal);

        async Task<Viewer> ViewerOf(MemberId member) => new(member, (await Presence.ProfileOf(host.Grains, member))!);
    }

    private static MeetingCommand.Cast Votes(MemberId seat, Choice choice) => new(1, seat, choice, 1);

    private static Task Take(Action step)
    {
        step();
        return Task.CompletedTask;
    }

    /// <summary>The live pages of someone with a seat. Of these, only the room shows the turnout.</summary>
    private bool MayFollowTurnout(string way) => !way.EndsWith(follower.Value, StringComparison.Ordinal)
        && (way.StartsWith("the room", StringComparison.Ordinal) || way.StartsWith("Today", StringComparison.Ordinal));

    /// <summary>Parts that are still loading draw a page again by themselves, so this looks until two looks agree.</summary>
    private static async Task<List<(string Way, string Told)>> Settled(Person[] people)
    {
        var told = await Everything(people);
        for (var looks = 0; looks < 10 && await Everything(people) is var now && !now.SequenceEqual(told); looks++)
            told = now;
        return told;
    }

    private static async Task<List<(string Way, string Told)>> Everything(Person[] people)
    {
        List<(string, string)> told = [];
        foreach (var person in people)
            foreach (var (name, _, read) in WaysOut)
                told.Add(($"{name} to {person.Member}", await read(person)));
        return told;
    }

    /// <summary>What a page shows, and how often it was drawn.</summary>
    private static Task<string> Seen<T>(IRenderedComponent<T> page) where T : IComponent => Task.FromResult($"{page.RenderCount} {page.Markup}");

    /// <summary>Without the writing box, whose ids are new each time.</summary>
    private static async Task<string> FirstLookAtRoom(Person who)
    {
        var page = await who.Browser.FirstLook("/meetings/june?view=full");
        page.QuerySelector(".composer")?.Remove();
        return page.InnerHtml;
    }

    private static async Task<string> Answer(Person who, string address)
    {
        using var answer = await who.Program.GetAsync(new Uri(address, UriKind.Relative), Cancel);
        return $"{answer.StatusCode} {answer.Headers.ETag} {await answer.Content.ReadAsStringAsync(Cancel)}";
    }

    private static async Task<string> Told(HubClient hub, long after)
    {
        var told = new StringBuilder();
        await foreach (var message in hub.Follow(June.Stream, after, Cancel))
        {
            if (message.Type is TopicMessage.PassingType)
                continue;
            told.AppendLine(JsonSerializer.Serialize(message));
            if (message.Type is TopicMessage.CurrentType)
                break;
        }

        return told.ToString();
    }

    /// <summary>All that a reader is sent who comes with an event that isn't told any more.</summary>
    private static async Task<string> BillEvents(Person who)
    {
        using var asked = new HttpRequestMessage(HttpMethod.Get, new Uri($"/feeds/{who.FeedKey}/bills/{Trees}/events", UriKind.Relative)) { Headers = { { "Last-Event-ID", "0" } } };
        using var answer = await who.Program.SendAsync(asked, HttpCompletionOption.ResponseHeadersRead, Cancel);
        var told = new StringBuilder();
        await foreach (var one in SseParser.Create(await answer.Content.ReadAsStreamAsync(Cancel)).EnumerateAsync(Cancel))
        {
            told.AppendLine($"{one.EventId} {one.EventType} {one.Data}");
            if (one.EventType == "here")
                break;
        }

        return told.ToString();
    }

    /// <summary>The acts in it, and where it says that the log stands.</summary>
    private static async Task<string> Record(Person who)
    {
        using var answer = await who.Browser.Submit("/me/record", "/me/record/download");
        await using var zip = await ZipArchive.CreateAsync(await answer.Content.ReadAsStreamAsync(Cancel), ZipArchiveMode.Read, false, null, Cancel);
        return $"{await Text("events.json")} {Place().Match(await Text("README.txt")).Value}";

        async Task<string> Text(string name)
        {
            using var reader = new StreamReader(await zip.GetEntry(name)!.OpenAsync(Cancel));
            return await reader.ReadToEndAsync(Cancel);
        }
    }

    private async Task Do(MemberId by, MeetingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(by), June, new CommandId($"act-{++sent}"), command, Cancel));

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tags();

    [GeneratedRegex("position [0-9]+")]
    private static partial Regex Place();

    /// <summary>Someone with pages open, a browser, and programs of their own.</summary>
    private sealed class Person(MemberId member, BunitContext pages) : IAsyncDisposable
    {
        public MemberId Member => member;
        public IRenderedComponent<MeetingPage> Room { get; private set; } = null!;
        public IRenderedComponent<ScreenPage> Screen { get; private set; } = null!;
        public IRenderedComponent<TodayPage> Today { get; private set; } = null!;
        public IRenderedComponent<MeetingsPage> Meetings { get; private set; } = null!;
        public HttpClient Browser { get; private set; } = null!;
        public HttpClient Program { get; private set; } = null!;
        public HubClient Hub { get; private set; } = null!;
        public HubClient HubByEvents { get; private set; } = null!;
        public string FeedKey { get; private set; } = "";

        public static async Task<Person> Open(WholeHost host, MemberId member)
        {
            var pages = new BunitContext();
            pages.Services.AddFallbackServiceProvider(host.Services);
            pages.Services.AddScoped<CircuitLine>().AddQueries(host.Services).AddSingleton(host.Grains).AddSingleton(TestClock.Shared);
            pages.Services.AddSingleton(host.Services.GetRequiredService<LiveTopics>());
            pages.JSInterop.SetupModule("./press-delivery.js").SetupModule("deliverTo", _ => true).Mode = JSRuntimeMode.Loose;
            pages.JSInterop.SetupModule("./composer.js").SetupModule("connect", _ => true).Mode = JSRuntimeMode.Loose;
            pages.JSInterop.SetupModule("./roll-call.js").SetupModule("start", _ => true).Mode = JSRuntimeMode.Loose;
            await host.Grains.SignIn(pages.AddAuthorization(), member);
            pages.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
            pages.Services.GetRequiredService<NavigationManager>().NavigateTo("?tab=all&view=full");
            var cookies = await host.Cookies(member);
            var person = new Person(member, pages)
            {
                Room = pages.Render<MeetingPage>(page => page.Add(p => p.Id, June.Value)),
                Screen = pages.Render<ScreenPage>(page => page.Add(p => p.Id, June.Value)),
                Today = pages.Render<TodayPage>(),
                Meetings = pages.Render<MeetingsPage>(),
                Browser = await host.Browser(member),
                Program = new HttpClient { BaseAddress = host.Address },
                Hub = await HubSession.With(host.Address, cookies).Connect(Cancel),
                HubByEvents = await HubSession.With(host.Address, cookies, HttpTransportType.ServerSentEvents).Connect(Cancel),
                FeedKey = await host.Services.GetRequiredService<FeedKeys>().Of(member),
            };
            person.Program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer",
                (await host.Grains.GetGrain<ITokenGrain>(member.Value).Make("A test", mayWrite: false, TestClock.Now.AddDays(1))).Secret);
            await person.Screen.WaitForAssertionAsync(() => Assert.Contains("Please vote now.", person.Screen.Markup, StringComparison.Ordinal), Patience);
            await person.Today.WaitForAssertionAsync(() => Assert.Empty(person.Today.FindAll(".skeleton")), Patience);
            await person.Meetings.WaitForAssertionAsync(() => Assert.Contains("June meeting", person.Meetings.Markup, StringComparison.Ordinal), Patience);
            return person;
        }

        public async ValueTask DisposeAsync()
        {
            await pages.DisposeComponentsAsync();
            await pages.DisposeAsync();
            await Hub.DisposeAsync();
            await HubByEvents.DisposeAsync();
            Browser.Dispose();
            Program.Dispose();
        }
    }
}
