using System.Collections.Concurrent;
using System.Collections.Immutable;
using CalCities.Collab.Applications;
using CalCities.Collab.Articles;
using CalCities.Collab.Bills;
using CalCities.Collab.Briefings;
using CalCities.Collab.Cities;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;
using CalCities.Collab.SavedSearches;
using CalCities.Collab.Security;

namespace CalCities.Collab.Demo;

/// <summary>
/// Fills an empty demonstration hub before it answers anyone, by the commands that everybody else uses. Each command's id derives from
/// names, so a fill that was cut off is resumed, and nothing is there twice. The follower joins last: where it is, all is.
/// </summary>
internal sealed class DemoFill(IDoor door, IGrainFactory grains, FileStore files, TimeProvider clock) : IHostedService, LeagueSeed.ISender
{
    /// <summary>Commands under way together: the log takes them in as one append, more would only wait in memory.</summary>
    private const int AtOnce = 64;

    private static readonly Actor.Program Demo = new("demo");

    private readonly IFeedRunner feed = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);

    /// <summary>Returns when the hub is full and its lists show it.</summary>
    /// <exception cref="StartRefusedException">A command was refused (something else stands in this database) or nobody knows what became of it.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var follower = Personas.All.Single(persona => persona.Duty == Duty.Follower);
        if (await grains.GetGrain<ITellingGrain>(GrainId.Create("member", follower.Slug)).Tell() is { Fact: MemberFact })
        {
            await CaughtUp(await AllOf([Hear, Publish, Announce], cancellationToken), cancellationToken);
            return;
        }

        Console.WriteLine("Filling the demonstration hub. This happens once and takes a few seconds.");

        // A rule that is new to a hub follows what happens from then on: the one that gives standing must be there before the first seat.
        await feed.WaitFor(0);
        await AllOf(
        [
            .. LeagueSeed.Acts(this),
            .. Personas.All.Where(persona => persona != follower).Concat(Personas.Delegates).Select(Join),
            .. DemoBills.All.Select(Observe),
        ], cancellationToken);
        await CaughtUp(await AllOf([.. Personas.Seats.Select(FillSeat), .. Personas.Delegates.Select(persona => FillSeat(new PersonaSeat(persona, persona.Seats[0], Appointer.Of(CityId.OfName(persona.City!))))), .. Personas.All.Where(Personas.SitsOnCouncil).Select(Sit)], cancellationToken), cancellationToken);
        await Play("staff", new SavedSearchesId("staff"), "search", new SavedSearchCommand.Save("Airbnb"), cancellationToken);
        await PlayAll(FollowingId.Of(DemoHearings.Follower), DemoHearings.Follows, cancellationToken);
        await AllOf([.. DemoMeetings.All.Select(Prepare), AllowVoiceVotes, Hear, .. DemoPositions.All.Select(Advise)], cancellationToken);
        await CaughtUp(await AllOf(DemoThreads.All.Select(ThreadScript), cancellationToken), cancellationToken);
        await AllOf([Offer, Publish, Announce, Quote, Refer, .. DemoReferrals.Threads.Select(ThreadScript)], cancellationToken);
        await PlayAll(DemoBillLists.List, DemoBillLists.Acts, cancellationToken);
        var last = await AllOf([.. DemoLetters.All.Select(Write), Apply, Register, .. DemoPositions.Past.Select(Enter)], cancellationToken);

        // One rule took a thread's motion to its docket, and another takes it on to the agenda.
        await CaughtUp(last, cancellationToken);
        await Play("tcpw-chair", DemoDebate.Meeting, "post", new MeetingCommand.PostAgenda(), cancellationToken);
        await CaughtUp(await Join(follower)(cancellationToken), cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private Func<CancellationToken, Task<long>> Join(Persona persona) => cancel =>
        Send(new MemberId(persona.Slug), $"join-{persona.Slug}", new MemberCommand.Join(persona.Office, persona.City, persona.Duty), cancel);

    private Func<CancellationToken, Task<long>> Observe(BillObservation seen) => async cancel => await Send(
        seen.Number.Id, $"observe-{seen.Number.Id}",
        new BillCommand.Observe(await DemoAnalyses.Analyzed(await DemoTexts.Worded(seen, files, cancel), files, cancel)), cancel);

    private Func<CancellationToken, Task<long>> FillSeat(PersonaSeat held) => cancel =>
        Send(held.Seat.Group, $"seat-{held.Persona.Slug}", held.By is { } by
            ? new GroupCommand.Appoint(new MemberId(held.Persona.Slug), held.Seat.Role, by, null, NextTerm: false)
            : new GroupCommand.FillSeat(new MemberId(held.Persona.Slug), held.Seat.Role), cancel);

    private Task<long> AllowVoiceVotes(CancellationToken cancel) =>
        Send(new GroupId("eq"), "voice-votes-eq", new GroupCommand.SetRules(BodyRules.OfTheLeague with { AllowsVoiceVote = true }), cancel);

    private Func<CancellationToken, Task<long>> Sit(Persona persona) => cancel =>
        Send(new MemberId(persona.Slug), $"sit-{persona.Slug}", new MemberCommand.Sit(new LocalBody(CityId.OfName(persona.City!), LocalBody.Council)), cancel);

    /// <summary>All of a thread, one act after the other, each by the persona that does it.</summary>
    private Func<CancellationToken, Task<long>> ThreadScript(DemoThread talk) => async cancel =>
    {
        var position = 0L;
        foreach (var (index, act) in talk.Acts.Index())
            position = await Play(act.By.Value, talk.Thread, $"{index}", act.Command, cancel);

        return position;
    };

    /// <summary>Staff's word on a bill.</summary>
    private Func<CancellationToken, Task<long>> Advise((BillId Bill, PositionCommand Command) word) => async cancel =>
    {
        var id = new CommandId($"demo-position-{word.Bill}-{Kinds.OfTheHub.NameOf(word.Command)}");
        return Recorded(id, await door.Execute(Caller.InProcess(new MemberId("staff")), PositionId.Of(word.Bill), id, word.Command, cancel));
    };

    /// <summary>
    /// What the front door shows, also in a demonstration that an earlier version filled. A round's days are of its first start.
    /// </summary>
    private async Task<long> Publish(CancellationToken cancel)
    {
        var position = 0L;
        foreach (var (round, plan) in DemoRounds.From(California.Day(clock.GetUtcNow())))
        {
            if (await grains.GetGrain<IRoundGrain>(round.Value).Tell() is not { Version: 0 })
                continue;
            if (round == DemoRounds.Committees)
                await WriteTexts(cancel);
            position = await Play("staff", round, "open", new RoundCommand.Open(plan), cancel);
        }
        return position;
    }

    private async Task<long> Announce(CancellationToken cancel)
    {
        var position = 0L;
        foreach (var (briefing, plan) in DemoBriefings.From(clock.GetUtcNow()))
        {
            if (await grains.GetGrain<IBriefingGrain>(briefing.Value).Tell() is { Version: 0 })
                position = await Play("staff", briefing, "announce", new BriefingCommand.Announce(plan, 0), cancel);
        }
        return position;
    }

    private async Task<long> Refer(CancellationToken cancel)
    {
        var bill = (BillFact)(await grains.GetGrain<IBillGrain>(DemoReferrals.Bill.Value).Tell()).Fact!;
        var position = 0L;
        foreach (var (part, by, command) in DemoReferrals.Acts(California.Day(clock.GetUtcNow()), bill.Prints.FirstOrDefault()?.Id ?? ""))
            position = await Play(by, ReferralId.Of(DemoReferrals.Bill), part, command, cancel);
        return position;
    }

    private async Task WriteTexts(CancellationToken cancel)
    {
        foreach (var (id, text) in DemoArticles.All)
            await Play("staff", id, "first", new ArticleCommand.Publish(text, 0), cancel);
        foreach (var (id, edition) in DemoLibrary.All)
            await Play("staff", id, $"{edition.Head.Number}", edition, cancel);
    }

    private Func<CancellationToken, Task<long>> Enter((BillId Bill, PositionCommand.EnterDecision Decision) past) => cancel =>
        Play("staff", PositionId.Of(past.Bill), past.Decision.Group.Value, past.Decision, cancel);

    private Task<long> Apply(CancellationToken cancel) => PlayAll(DemoRounds.Committees, DemoRounds.Acts, cancel);

    private async Task<long> Quote(CancellationToken cancel)
    {
        var position = 0L;
        foreach (var (index, (by, command)) in (await DemoPassages.Acts(files, cancel)).Index())
            position = await Play(by, DemoPassages.Thread, $"passage-{index}", command, cancel);
        return position;
    }

    private Task<long> Register(CancellationToken cancel) => PlayAll(DemoBriefings.Coming, DemoBriefings.Acts, cancel);

    private async Task<long> PlayAll<TCommand, TEvent>(
        IAggregateId<TCommand, TEvent> to, IEnumerable<(string, TCommand)> acts, CancellationToken cancel)
        where TCommand : class, ICommand
    {
        var position = 0L;
        foreach (var (index, (by, command)) in acts.Index())
            position = await Play(by, to, $"{index}", command, cancel);
        return position;
    }

    private async Task<long> Play<TCommand, TEvent>(
        string persona, IAggregateId<TCommand, TEvent> to, string part, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand
    {
        var id = new CommandId($"demo-{to}-{part}");
        return Recorded(id, await door.Execute(Caller.InProcess(new(persona)), to, id, command, cancel));
    }

    /// <summary>The league's sample letter.</summary>
    private async Task<long> Offer(CancellationToken cancel)
    {
        var id = new CommandId("demo-sample-letter");
        return Recorded(id, await door.Execute(Caller.InProcess(new MemberId("staff")), SampleLetterId.Of(DemoLetters.Bill), id, DemoLetters.Sample, cancel));
    }

    /// <summary>A city's letter, from its first word to the day on which it was sent.</summary>
    private Func<CancellationToken, Task<long>> Write((Persona By, ImmutableArray<LetterCommand> Commands) letter) => async cancel =>
    {
        var letters = CityLettersId.Of(CityId.OfName(letter.By.City!), DemoLetters.Bill);
        foreach (var (index, command) in letter.Commands.Index())
            await Send(command, $"{index}");
        // Its day is a fill's own: one that goes on on another day finds it sent.
        var today = California.Day(clock.GetUtcNow());
        return await Send(new LetterCommand.MarkSent(1, today), today.ToString("yyyyMMdd", System.Globalization.CultureInfo.InvariantCulture));

        Task<long> Send(LetterCommand command, string part) => Play(letter.By.Slug, letters, part, command, cancel);
    };

    /// <summary>Who presides schedules the meeting and writes its agenda. Its day is of the first start, so one that is scheduled already is left.</summary>
    private Func<CancellationToken, Task<long>> Prepare(DemoMeeting demo) => async cancel =>
    {
        var (chair, meeting, position) = (Caller.InProcess(new MemberId(demo.By)), demo.Meeting, 0L);
        if (await grains.GetGrain<ITellingGrain>(GrainId.Create(meeting.Stream.Type, meeting.Stream.Key)).Tell() is { Fact: null })
            await SendFor(demo.Scheduled(clock.GetUtcNow()), 0);
        foreach (var (index, command) in demo.Prepared.Index())
        {
            foreach (var upload in command is MeetingCommand.PostAgenda ? await DemoReports.Stored(demo, files, cancel) : [])
                await Play("staff", meeting, upload.File.Hash[..8], upload, cancel);
            await SendFor(command, index + 1);
        }

        return position;

        async Task SendFor(MeetingCommand command, int index)
        {
            var id = new CommandId($"demo-{meeting}-{index}");
            var by = command is MeetingCommand.Cast or MeetingCommand.AddParagraph ? Caller.InProcess(new MemberId("clerk")) : chair;
            position = Recorded(id, await door.Execute(by, meeting, id, command, cancel));
        }
    };

    /// <summary>The Legislature sits whenever the demonstration is started: each day has its own hearings.</summary>
    private async Task<long> Hear(CancellationToken cancel)
    {
        var position = 0L;
        foreach (var (index, (hearing, command, by)) in DemoHearings.Around(California.Day(clock.GetUtcNow())).Index())
        {
            var id = new CommandId($"demo-{hearing}-{index}");
            position = Math.Max(position, Recorded(id, by is { } member ? await door.Execute(Caller.InProcess(member), hearing, id, command, cancel) : await door.Execute(Demo, hearing, id, command, cancel)));
        }

        return position;
    }

    Task<long> LeagueSeed.ISender.Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, string id, TCommand command, CancellationToken cancel) => Send(to, id, command, cancel);

    private async Task<long> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, string id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand =>
        Recorded(new(id), await door.Execute(Demo, to, new CommandId(id), command, cancel));

    /// <summary>Sends them with a bound on how many are under way; the last position that they reached.</summary>
    private static async Task<long> AllOf(IEnumerable<Func<CancellationToken, Task<long>>> commands, CancellationToken cancel)
    {
        ConcurrentBag<long> positions = [];
        await Parallel.ForEachAsync(commands, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
            async (send, stop) => positions.Add(await send(stop)));
        return positions.Max();
    }

    /// <summary>Waits until the lists show this position and the rules have followed it.</summary>
    private async Task CaughtUp(long position, CancellationToken cancel)
    {
        FeedReached reached;
        do
        {
            reached = await feed.WaitFor(position).WaitAsync(cancel);
        }
        while (reached.Shared < position || reached.Policies < position);
    }

    private static long Recorded(CommandId id, Outcome outcome) => outcome switch
    {
        Outcome.Recorded recorded => recorded.Position,
        Outcome.Refused refused => throw new StartRefusedException(
            $"The demonstration could not be filled: {id} was refused ({refused.Refusal.Sentence}) Start with another database, or set Demo:Enabled=false."),
        _ => throw new StartRefusedException($"The demonstration could not be filled: nobody knows what became of {id}. Start again; the fill goes on where it stopped."),
    };
}

/// <summary>The demonstration's part of the host.</summary>
public static class DemonstrationHosting
{
    /// <summary>Fills the hub before it answers, where settings ask for a demonstration (Demo:Enabled; by default exactly when no connection string is set). After AddCluster.</summary>
    public static void AddDemonstration(this IHostApplicationBuilder builder)
    {
        if (Demonstration.Asked(builder.Configuration))
            builder.Services.AddHostedService<DemoFill>();
    }
}
