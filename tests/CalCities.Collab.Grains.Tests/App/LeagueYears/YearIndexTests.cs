using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.LeagueYears;

/// <summary>A year's counts through the real dispatcher, log and indexes.</summary>
public abstract class YearIndexContract(string database)
{
    private static readonly GroupId Eq = new("eq"), Caucus = new("harborside");
    private static readonly MeetingId December = new("december"), January = new("january");
    private static readonly ThreadId Thread = new("water");

    private readonly LaterClock clock = new();
    private GrainHost hub = null!;
    private MemberId chair;
    private int sent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private YearQueries Queries => hub.Services.GetRequiredService<YearQueries>();

    [Fact]
    public async Task Each_year_counts_for_the_city_that_someone_was_of_then_as_corrected_and_without_caucuses()
    {
        await using var kept = await KeptDatabase.New(database);
        await using (hub = await GrainHost.Start(kept.ConnectionString, builder => builder.Services.AddSingleton<TimeProvider>(clock)))
            await ActOverNewYear();

        var findings = await kept.Keeper.Verify(Cancel);
        Assert.Equal((0, null), (findings.Faults, findings.FirstFault));
    }

    private async Task ActOverNewYear()
    {
        await hub.Found("eq", "Environmental Quality");
        await hub.Found(Caucus.Value, "Harborside", GroupKind.Caucus);
        chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair), (Caucus, Role.Chair));
        var ana = await hub.Join("ana", "City Manager", "Arcata", Duty.None, (Eq, Role.Member), (Caucus, Role.Member));
        var ben = await hub.Join("ben", "Mayor", "Biggs", Duty.None, (Eq, Role.Member));
        var clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await hub.Join("alternate", "Mayor", "Ojai", Duty.None, (Eq, Role.Alternate));

        // In Greenwich it is the next year already.
        clock.Later = California.At(new(2026, 12, 31), new(22, 0)) - TestClock.Now;
        await Hold(December, Eq, ana, ben);
        await Hold(new("of-caucus"), Caucus, ana);
        await Do(chair, Thread, new ThreadCommand.Open(Eq, null, "Water", Readers.AllMembers));
        await Post(ana, "old");
        await Post(ben, "hidden");
        await Post(ben, "shown-again");

        clock.Later += TimeSpan.FromDays(3);
        await Change(ana, new MemberCommand.Describe(null, "City Manager", "Colusa", Duty.None));
        await Change(Eq, new GroupCommand.VacateSeat(ben));
        await hub.CaughtUp();
        await Post(ana, "new");
        await Hold(January, Eq);
        await Do(chair, Thread, new ThreadCommand.Hide(new("hidden"), "Off topic"));
        await Do(chair, Thread, new ThreadCommand.Hide(new("shown-again"), "Off topic"));
        await Do(chair, Thread, new ThreadCommand.Unhide(new("shown-again")));
        Assert.Equal(["arcata 1 1 1 1", "biggs 1 1 1 1", "davis 1 1 1 0"], await Counts(2026));

        var proposed = await Do(clerk, December, new MeetingCommand.ProposeCorrection(new RecordCorrection.Absent(ben), "Not there"));
        await Do(chair, December, new MeetingCommand.ConfirmCorrection(proposed.Version, Results: 0));

        Assert.Equal(["arcata 1 1 1 1", "biggs 1 1 0 1", "davis 1 1 1 0"], await Counts(2026));
        Assert.Equal(["colusa 1 1 0 1", "davis 1 1 1 0"], await Counts(2027));
        Assert.Empty(await Counts(2025));
        Assert.Equal([2026, 2027], (await Queries.Years(Cancel)).Order());
        Assert.Equal([December], await Queries.Meetings(2026, Cancel));
        Assert.Equal([Thread.Stream], await Queries.Streams(2027, Cancel));
    }

    /// <summary>Each city with its seats, meetings, attendance and posts.</summary>
    private async Task<List<string>> Counts(int year)
    {
        await hub.CaughtUp();
        var counts = await Queries.Counts(year, Cancel);
        ILookup<CityId, int>[] figures = [counts.Seats, counts.Expected, counts.Attended, counts.Posts];
        return
        [
            .. figures.SelectMany(figure => figure.Select(city => city.Key)).Distinct()
                .Select(city => $"{city} {string.Join(' ', figures.Select(figure => figure[city].Sum()))}").Order(StringComparer.Ordinal),
        ];
    }

    private async Task Hold(MeetingId meeting, GroupId group, params MemberId[] others)
    {
        MeetingCommand[] commands =
        [
            new MeetingCommand.Schedule(group, "Meeting", false, clock.GetUtcNow().AddMinutes(10), new("City Hall", "", "", "", true)),
            new MeetingCommand.OpenRoll(group), .. others.Append(chair).Select(seat => new MeetingCommand.CheckIn(seat, seat, false)),
            new MeetingCommand.CallToOrder(), new MeetingCommand.Adjourn(),
        ];
        foreach (var command in commands)
            await Do(chair, meeting, command);
    }

    private Task<Outcome.Recorded> Post(MemberId by, string id) =>
        Do(by, Thread, new ThreadCommand.Post(new(id), null, null, Stance.None, id, []));

    private async Task<Outcome.Recorded> Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await hub.Dispatcher.Execute(by, to, new CommandId($"c{++sent}"), command, Cancel);
        Assert.Null((outcome as Outcome.Refused)?.Refusal);
        return Assert.IsType<Outcome.Recorded>(outcome);
    }

    private async Task Change<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), to, new($"c{++sent}"), command, Cancel));
}

public sealed class SqliteYearIndexTests() : YearIndexContract("SQLite");

public sealed class PostgresYearIndexTests() : YearIndexContract("PostgreSQL");
