using System.Globalization;
using CalCities.Collab.Cities;
using CalCities.Collab.Counts;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Files;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;
using CalCities.Collab.Security;

namespace CalCities.Collab.Demo;

/// <summary>
/// Fills an empty demonstration before it answers anyone, and adds what is upcoming at every start. Each command has the same id at
/// every start, so a fill that was cut off goes on and nothing is there twice. The follower joins last: where it is, all is.
/// </summary>
internal sealed class DemoFill(
    ICommandDispatcher dispatcher, DemoPlayer player, DemoUpcoming upcoming, DemoClock clock, TokenBuckets buckets, LogQueries log,
        IGrainFactory grains,
    IConfiguration settings, ILogger<DemoFill> logger) : IHostedService, LeagueSeed.ISender
{
    /// <summary>Commands under way together: the log takes them in as one append, more would only wait in memory.</summary>
    private const int AtOnce = 64;

    private static readonly Persona Follower = Personas.All.Single(persona => persona.Duty == Duty.Follower);

    private volatile string progress = "Starting";

    /// <summary>Returns when the hub is full and its lists show it.</summary>
    /// <exception cref="StartRefusedException">A content file has a mistake, or something else stands in this database.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var (now, firstDay) = (clock.GetUtcNow(), await DemoDay.FirstDay(log, cancellationToken));
        var calendar = new DemoCalendar(firstDay ?? California.Day(now), now);
        var isFilled = await player.Ask(new MemberId(Follower.Slug).Stream) is { Fact: not null };
        // The content is written for an empty database. After an import, or a fill that was cut off, some of it may not fit.
        var isEmpty = await log.Head(cancellationToken) == 0;
        await using var page = isFilled ? null : await FillingPage.Open(settings, () => progress);
        var leftOut = isFilled ? [] : await Fill(calendar, isEmpty, cancellationToken);
        leftOut.AddRange(await upcoming.Add(calendar, onlyHearings: isFilled && firstDay is null, cancellationToken));
        foreach (var reason in leftOut)
            logger.Log(isEmpty ? LogLevel.Warning : LogLevel.Debug, "The demonstration goes on without an act: {Reason}", reason);
        if (!isFilled && !isEmpty && leftOut.Count > 0)
            Console.WriteLine($"Made-up actions left out, because they don't fit what was imported or already there: {leftOut.Count}.");
        await player.CatchUp(cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task<long> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, string id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand => await dispatcher.Execute(DemoPlayer.Program, to, new(id), command, cancel) switch
        {
            Outcome.Recorded recorded => recorded.Position,
            Outcome.Refused refused => throw Refused($"{id} was refused ({refused.Refusal.Sentence})"),
            _ => throw DemoPlayer.Unknown(new(id)),
        };

    /// <summary>Returns a sentence for each act that was left out. In an empty database, a refusal is a mistake in the content.</summary>
    private async Task<List<string>> Fill(DemoCalendar calendar, bool isEmpty, CancellationToken cancel)
    {
        var content = player.Files.Read(calendar);
        List<string> leftOut = [];
        try
        {
            Report(1, "cities, groups and members");
            clock.StepTo(calendar.Beginning);
            await Found(calendar.FirstDay, cancel);

            Report(2, "bills");
            await Task.WhenAll(player.Files.Pictures.Select(picture => player.Store.Save(Pictures.Kind, picture, cancel)));
            var hasRealLegislators = !await SeatLegislators(content, cancel);
            var realHearings = await ImportedHearings(content, cancel);
            await AllOf(content.FirstBills().Select(bill => Observe(bill, content)), cancel);
            await player.CatchUp(cancel);

            Report(3, "five months of debates, meetings and letters");
            var acts = content.History().ToLookup(act => realHearings.Contains(act.To) || (hasRealLegislators && IsAboutLegislator(act)));
            leftOut.AddRange(acts[true].Select(act => $"{act.To} is about a real legislator or hearing"));
            foreach (var minute in acts[false].GroupBy(act => act.At).OrderBy(minute => minute.Key))
            {
                clock.StepTo(minute.Key);
                buckets.Refill();
                leftOut.AddRange(await player.Play(minute, cancel));
                if (isEmpty && leftOut is [var refusal, ..])
                    throw Refused(refusal);
            }
        }
        finally
        {
            clock.ReturnToPresent();
        }

        Report(4, "upcoming events, and signatures on the results");
        await Task.WhenAll(Personas.All.Where(persona => persona.Seats.Any(seat => seat.Role == Role.Chair)).Select(ShowContactDetails));
        await Join(Follower)(cancel);
        return leftOut;
    }

    /// <summary>The domain and the number are reserved for examples.</summary>
    private Task ShowContactDetails(Persona persona) =>
        grains.GetGrain<IContactGrain>(persona.Slug).Save(new($"{persona.Slug}@example.org", "(916) 555-0199"));

    private void Report(int step, string what)
    {
        progress = $"Step {step} of 4: {what}";
        Console.WriteLine($"Filling the demonstration, step {step} of 4: {what}");
    }

    /// <summary>False where an extract was imported first: the ids would be those of real legislators.</summary>
    private async Task<bool> SeatLegislators(DemoContent content, CancellationToken cancel)
    {
        if (await player.MadeUpLegislature() is null)
            return false;
        await Send(LegislatureId.California, "seats", DemoLegislature.Members, cancel);
        await Send(LegislatureId.California, "details", DemoLegislature.Details(content), cancel);
        return true;
    }

    private static bool IsAboutLegislator(DemoAct act) =>
        act.To == new CountId(act.To.Key).Stream || act.To == new AcquaintancesId(act.To.Key).Stream;

    /// <summary>A hearing's id is its committee and day, so a made-up one would replace a real one's agenda.</summary>
    private async Task<HashSet<StreamId>> ImportedHearings(DemoContent content, CancellationToken cancel)
    {
        HashSet<StreamId> imported = [];
        foreach (var hearing in content.Hearings)
        {
            if (await log.FirstCommand(hearing.Stream, cancel) is { } id && !id.Contains($"{DemoContent.Past}-", StringComparison.Ordinal))
                imported.Add(hearing.Stream);
        }

        return imported;
    }

    /// <summary>The league's groups and cities, and the personas in their seats.</summary>
    private async Task Found(DateOnly firstDay, CancellationToken cancel)
    {
        // A rule that is new to a hub follows what happens from then on: the one that gives standing must be there before the first seat.
        await player.CatchUp(cancel);
        var staff = Cast.PersonaOf(Cast.Staff);
        await Join(staff, firstDay.ToString(DemoDay.FirstCommand, CultureInfo.InvariantCulture))(cancel);
        var others = Personas.All.Except([staff, Follower]).Concat(Personas.Delegates);
        var league = LeagueSeed.Acts(this, California.Day(clock.GetUtcNow()));
        await AllOf([.. league, .. others.Select(persona => Join(persona))], cancel);

        // Before anyone is seated, since whoever joins a private roster stays hidden.
        foreach (var caucus in League.Groups.Where(group => group.Kind == GroupKind.Caucus && group.Group != Personas.PrivateCaucus))
            await Send(caucus.Group, $"open-roster-{caucus.Group}", new GroupCommand.SetRosterPrivacy(IsPrivate: false), cancel);
        var delegates = from one in Personas.Delegates select new PersonaSeat(one, one.Seats[0], Appointer.Of(CityId.OfName(one.City!)));
        await AllOf([.. Personas.Seats.Concat(delegates).Select(Seat), .. Personas.All.Where(Personas.SitsOnCouncil).Select(Sit)], cancel);
    }

    private Func<CancellationToken, Task<long>> Join(Persona persona, string? id = null) => cancel => Send(
        new MemberId(persona.Slug), id ?? $"join-{persona.Slug}",
        new MemberCommand.Join(persona.Office, persona.City, persona.Duty), cancel);

    private Func<CancellationToken, Task<long>> Seat(PersonaSeat held) => cancel =>
        Send(held.Seat.Group, $"seat-{held.Persona.Slug}", held.By is { } by
            ? new GroupCommand.Appoint(new(held.Persona.Slug), held.Seat.Role, by, null, NextTerm: false)
            : (GroupCommand)new GroupCommand.FillSeat(new(held.Persona.Slug), held.Seat.Role), cancel);

    private Func<CancellationToken, Task<long>> Sit(Persona persona) => cancel => Send(
        new MemberId(persona.Slug), $"sit-{persona.Slug}",
        new MemberCommand.Sit(new(CityId.OfName(persona.City!), LocalBody.Council)), cancel);

    private Func<CancellationToken, Task<long>> Observe(DemoBill bill, DemoContent content) => async cancel =>
        await Send(bill.Bill, $"observe-{bill.Bill}", await bill.Command(content, player, cancel), cancel);

    private static Task AllOf(IEnumerable<Func<CancellationToken, Task<long>>> commands, CancellationToken cancel) =>
        Parallel.ForEachAsync(commands, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
            async (send, stop) => await send(stop));

    private static StartRefusedException Refused(string what) =>
        new($"The demonstration could not be filled: {what} Start with another database, or set Demo:Enabled=false.");
}
