using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using CalCities.Collab.Security;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Demo;

public sealed class DemoFillTests : IDisposable
{
    private static readonly (string, string)[] On = [("Demo:Enabled", "true"), ("Demo:Small", "true"), ("Demo:Actors", "false")];

    private readonly string folder = Directory.CreateTempSubdirectory("collab-demo-").FullName;

    private string Database(string name) => $"Data Source={Path.Combine(folder, name)}";

    /// <summary>A hub with the demonstration's clock, which the test fills itself.</summary>
    private static Task<GrainHost> Unfilled(string database, (string, string)[]? settings = null) => GrainHost.Start(database, host =>
    {
        host.AddDemonstration();
        host.Services.Remove(host.Services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(DemoFill)));
    }, settings is null ? On : [.. settings, ("Demo:Actors", "false")]);

    private static DemoFill Fill(GrainHost hub, ICommandDispatcher dispatcher)
    {
        var player = ActivatorUtilities.CreateInstance<DemoPlayer>(hub.Services, dispatcher);
        var upcoming = ActivatorUtilities.CreateInstance<DemoUpcoming>(hub.Services, player);
        return ActivatorUtilities.CreateInstance<DemoFill>(hub.Services, dispatcher, player, upcoming);
    }

    private static DemoContent ContentOf(GrainHost hub)
    {
        var now = TestClock.Now;
        return hub.Services.GetRequiredService<DemoFiles>().Read(new(California.Day(now), now));
    }

    [Fact]
    public async Task A_demonstration_is_full_once_started_a_second_start_adds_nothing_and_a_fill_that_is_cut_off_ends_the_same()
    {
        long count;
        await using (var hub = await GrainHost.Start(Database("a.db"), host => host.AddDemonstration(), On))
        {
            Assert.Equal(
                Personas.All.Select(persona => Told(persona.Slug, persona.Office, persona.City, persona.Duty, SeatsOf(persona))),
                await Task.WhenAll(Personas.All.Select(async persona =>
                    await Fact<MemberFact>(hub, new MemberId(persona.Slug).Stream) is { Profile: var s } ? Told(persona.Slug, s.Office, s.City, s.Duty, s.Seats) : "absent")));
            Assert.Equal(
                League.Groups.Select(group => (group.Name, group.Kind)),
                await Task.WhenAll(League.Groups.Select(async group => await Fact<GroupFact>(hub, group.Group.Stream) is { } fact ? (fact.Name, fact.Kind) : default)));
            var content = ContentOf(hub);
            foreach (var meeting in content.Meetings)
                Assert.Equal(meeting.Title, (await Fact<MeetingFact>(hub, meeting.Stream))?.Title);
            foreach (var bill in content.Bills)
                Assert.Equal(bill.Subject, (await Fact<BillFact>(hub, bill.Bill.Stream))?.Subject);
            Assert.Equal(Position.Watch, (await Fact<PositionFact>(hub, PositionId.Of(new("202520260SB72")).Stream))?.Words.Position);
            var posts = (await hub.Grains.GetGrain<IThreadGrain>("sb594-landfills").ReadAfter(0)).Events
                .Where(recorded => recorded.Event is ThreadEvent.Posted).Select(recorded => recorded.Time).Distinct().ToList();
            Assert.Equal((22, content.Threads[0].Posts[0].At), (posts.Count, posts[0]));
            Assert.Equal(483, (await hub.Services.GetRequiredService<CityQueries>().All(TestContext.Current.CancellationToken)).Length);
            var worded = (await hub.Grains.GetGrain<IBillGrain>("202520260AB1018").ReadAfter(0)).Events
                .Aggregate(BillView.Unknown, BillView.Fold);
            Assert.NotEqual(worded.Prints[0].Text, worded.Prints[1].Text);
            foreach (var print in worded.Prints.Take(2))
            {
                var text = await hub.Services.GetRequiredService<FileStore>().ReadBillText(print.Text);
                Assert.Contains("made up", text?.Title, StringComparison.Ordinal);
            }
            var quoting = content.Threads.Single(thread => thread.Posts.Any(post => post.Passage is not null));
            Assert.Equal(3, (await hub.Grains.GetGrain<IThreadGrain>(quoting.Id.Value).ReadAfter(0)).Events
                .Count(recorded => recorded.Event is ThreadEvent.Posted { Passage: not null }));
            count = await Count(hub);
        }

        await using var again = await GrainHost.Start(Database("a.db"), host => host.AddDemonstration(), On);
        Assert.Equal(count, await Count(again));
        await AssertInterruptedFillEndsAs(again);
    }

    /// <summary>Part of the test above, since a fill to compare with is costly.</summary>
    private async Task AssertInterruptedFillEndsAs(GrainHost whole)
    {
        await using var cut = await Unfilled(Database("cut.db"));

        foreach (var commands in (int[])[1, 150, 1_500, 3_500, 4_700, 5_000])
        {
            using var dispatcher = new ClosingDispatcher(cut.Dispatcher, commands);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Fill(cut, dispatcher).StartAsync(dispatcher.Closed));
        }

        await Fill(cut, cut.Dispatcher).StartAsync(CancellationToken.None);

        // What the hub's own rules add comes a moment after the fill.
        await whole.CaughtUp();
        await cut.CaughtUp();
        Assert.Equal(await All(whole), await All(cut));
        Assert.Equal(await Count(whole), await Count(cut));
    }

    [Fact]
    public async Task Nothing_is_filled_where_the_demonstration_is_off()
    {
        await using var hub = await GrainHost.Start(Database("off.db"), host => host.AddDemonstration());

        Assert.Equal(0, await Count(hub));
    }

    [Theory]
    [InlineData("Demo:Actors", "true", "Demo:Actors works only in a demonstration. Remove it, or set it to false.")]
    [InlineData("Demo:Date", "today", "Demo:Date works only in a demonstration. Remove it.")]
    public async Task A_real_hub_refuses_the_demonstrations_settings(string setting, string value, string refusal)
    {
        var refused = await Assert.ThrowsAsync<StartRefusedException>(
            () => GrainHost.Start(Database("real.db"), host => host.AddDemonstration(), (setting, value)));

        Assert.Equal(refusal, refused.Message);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("today", false)]
    public async Task Only_an_empty_demonstration_gets_its_own_day_and_only_without_a_date(string? date, bool hasOwnDay)
    {
        await using (var hub = await Unfilled(Database("day.db"), [("Demo:Enabled", "true"), ("Demo:Date", date ?? "")]))
        {
            var today = California.Day(hub.Services.GetRequiredService<DemoClock>().GetUtcNow());
            Assert.Equal(hasOwnDay, today == new DateOnly(2026, 3, 11));
            await hub.Found("eq", "A group from before");
        }

        await using var existing = await Unfilled(Database("day.db"), [("Demo:Enabled", "true")]);
        Assert.False(existing.Services.GetRequiredService<DemoClock>().HasOwnDay);
    }

    [Fact]
    public async Task A_demonstration_in_a_database_that_holds_something_else_says_what_stands_against_it()
    {
        await using var hub = await Unfilled(Database("other.db"));
        await hub.Found("eq", "Another group of this name");

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Fill(hub, hub.Dispatcher).StartAsync(CancellationToken.None));

        Assert.Equal($"The demonstration could not be filled: found-eq was refused ({GroupRefusals.AlreadyFounded.Sentence}) Start with another database, or set Demo:Enabled=false.", refused.Message);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    /// <summary>All that is in the log of the demonstration's streams: what happened, and by whom.</summary>
    private static async Task<IReadOnlyList<string>> All(GrainHost hub)
    {
        List<string> all = [];
        foreach (var group in League.Groups)
        {
            all.AddRange((await Events<GroupEvent>(hub, group.Group.Stream)).Order(StringComparer.Ordinal));
            var claims = (await Fact<GroupFact>(hub, group.Group.Stream))!.Claims;
            all.AddRange(claims.Select(claim => $"{claim.Election} {claim.Office}").Order(StringComparer.Ordinal));
        }

        foreach (var persona in Personas.All)
            all.AddRange((await Events<MemberEvent>(hub, new MemberId(persona.Slug).Stream)).Order(StringComparer.Ordinal));
        foreach (var bill in ContentOf(hub).Bills)
            all.AddRange(await Events<BillEvent>(hub, bill.Bill.Stream));
        foreach (var thread in ContentOf(hub).Threads)
            all.AddRange((await Events<ThreadEvent>(hub, thread.Id.Stream)).Order(StringComparer.Ordinal));
        return all;
    }

    private static async Task<string[]> Events<TEvent>(GrainHost hub, StreamId stream) where TEvent : class
    {
        var grain = hub.Grains.GetGrain<IStreamGrain<TEvent>>(GrainId.Create(stream.Type, stream.Key));
        List<Recorded<TEvent>> events = [];
        while ((await grain.ReadAfter(events.Count)).Events is { Length: > 0 } page)
            events.AddRange(page);
        // A group notes an election as it stands when the news arrives, so only the claims that result are compared.
        events.RemoveAll(one => one.Event is GroupEvent.ElectionNoted);
        // The fill and a policy both allot a city's vote, and either may come first: programs are not told apart.
        return [.. events.Select(one => $"{one.Stream} {one.Actor.Member} {one.Event.GetType().Name} {Kinds.Write(one.Event)}")];
    }

    private static async Task<TFact?> Fact<TFact>(GrainHost hub, StreamId stream) where TFact : Fact =>
        (await hub.Grains.GetGrain<IFactGrain>(GrainId.Create(stream.Type, stream.Key)).GetFact()).Fact as TFact;

    /// <summary>Without the live briefing's start, which a deadline records up to a second after the fill.</summary>
    private static Task<long> Count(GrainHost hub) => hub.CountEventsExcept("briefings.reached.v1", "groups.election-noted.v1");

    /// <summary>A persona's own seats, and those that the conference's script fills on the Resolutions Committee.</summary>
    private static ImmutableArray<Seat> SeatsOf(Persona persona) => persona.Slug switch
    {
        "board-member-01" => persona.Seats.Add(new(new("general-resolutions-committee"), Role.Chair)),
        "board-member-02" or "board-member-03" => persona.Seats.Add(new(new("general-resolutions-committee"), Role.Member)),
        _ => persona.Seats,
    };

    private static string Told(string slug, string office, string? city, Duty duty, IEnumerable<Seat> seats) =>
        $"{slug}: {office}, {city}, {duty}, {string.Join(' ', seats.Select(seat => $"{seat.Group}/{seat.Role}").Order(StringComparer.Ordinal))}";

    /// <summary>Lets so many commands through; then the host is as if it had been told to stop.</summary>
    private sealed class ClosingDispatcher(ICommandDispatcher dispatcher, int commands) : ICommandDispatcher, IDisposable
    {
        private readonly CancellationTokenSource closing = new();
        private int sent;

        public CancellationToken Closed => closing.Token;

        public void Dispose() => closing.Dispose();

        public Task<Outcome> Execute<TCommand, TEvent>(Caller caller, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
            where TCommand : class, ICommand => Let(() => dispatcher.Execute(caller, to, id, command, cancel));

        public Task<Outcome> Execute<TCommand, TEvent>(Actor.Program program, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
            where TCommand : class, ICommand => Let(() => dispatcher.Execute(program, to, id, command, cancel));

        private async Task<Outcome> Let(Func<Task<Outcome>> execute)
        {
            if (Interlocked.Increment(ref sent) > commands)
            {
                await closing.CancelAsync();
                closing.Token.ThrowIfCancellationRequested();
            }

            return await execute();
        }
    }
}
