using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>The demonstration, grown by ordinary commands to so many times a real league: its years, people and largest things.</summary>
internal sealed class SizedLeague(GrainHost hub, int times)
{
    public const string Discussion = "long-discussion", Committee = "long-meeting", Assembly = "large-meeting";
    public const string Department = "large-department", Bill = "202520260AB3001";

    public static readonly MemberId Chair = AgedLeague.SeatOf(0, 0);

    private const int Officials = 2_500, DepartmentSeats = 476, Posts = 200, CommitteeRollCalls = 10, AssemblyRollCalls = 5;
    private const int BillsWithLetters = 20, LettersOnOne = 47, LettersOnOthers = 10, Alerted = 500;

    private static readonly YearOfWork Year = new(
        Bills: 2_500, Positions: 300, Samples: 40, Meetings: 150, PostsInThread: 20, Committees: 7, Seats: 42);

    private static readonly Actor.Program Program = new("bench");
    private static readonly ParallelOptions AtOnce = new() { MaxDegreeOfParallelism = 64 };
    private static readonly string[] Cities = [.. Personas.Delegates.Select(one => one.City!)];

    public static ImmutableArray<MemberId> CommitteeSeats =>
        [.. Enumerable.Range(0, Year.Seats).Select(seat => AgedLeague.SeatOf(0, seat))];

    public static ImmutableArray<MemberId> AssemblySeats => [Chair, .. Enumerable.Range(1, Cities.Length - 1).Select(Official)];

    private DateTimeOffset Now => hub.Services.GetRequiredService<TimeProvider>().GetUtcNow();

    public static MemberId Official(int number) => new(Invariant($"official-{number}"));

    public static int RollCallsOf(string meeting, int times) => times * (meeting == Committee ? CommitteeRollCalls : AssemblyRollCalls);

    /// <summary>The folder of its database. It is kept in artifacts/sized, because filling it takes minutes.</summary>
    public static async Task<string> Folder(int times)
    {
        var folder = Repository.Artifacts(Invariant($"sized/{times}"));
        if (Directory.Exists(folder))
            return folder;
        var unfinished = folder + "-unfinished";
        if (Directory.Exists(unfinished))
            Directory.Delete(unfinished, recursive: true);
        var database = DatabaseIn(Directory.CreateDirectory(unfinished).FullName);
        await (await StartHost(database)).DisposeAsync();
        await using (var hub = await AgedLeague.OpenDemonstration(database))
            await new SizedLeague(hub, times).Grow();

        // A real hub signs its results as they come. This one does at its next start.
        await using (var host = await StartHost(database))
            await host.Idle(TimeSpan.FromSeconds(5));
        Directory.Move(unfinished, folder);
        return folder;
    }

    public static string DatabaseIn(string folder) => $"Data Source={Path.Combine(folder, "collab.db")}";

    public static string[] Settings(string database) =>
        [$"--ConnectionStrings:Hub={database}", "--Demo:Enabled=true", "--Demo:Actors=false"];

    public static Task<MeasuredHost> StartHost(string database) => MeasuredHost.Start(Settings(database));

    private static Task Each(int count, Func<int, Task> act) => Parallel.ForAsync(0, count, AtOnce, async (i, _) => await act(i));

    private async Task Grow()
    {
        await Step("years", () => AgedLeague.AddTo(hub, times, Year));
        await Step("officials", AddOfficials);
        await Step("a discussion", Discuss);
        await Step("letters", WriteLetters);
        await Step("a committee", () => Meet(Committee, new("c0"), CommitteeSeats));
        await Step("an assembly", () => Meet(Assembly, new("large-assembly"), AssemblySeats));

        async Task Step(string name, Func<Task> fill)
        {
            await fill();
            await Console.Error.WriteLineAsync(Invariant($"Size {times}: {await hub.CountEventsExcept():N0} events with {name}."));
        }
    }

    private async Task AddOfficials()
    {
        var department = await hub.Found(Department, "Large Department", GroupKind.Department);
        var assembly = await hub.Found("large-assembly", "Large Assembly");
        await Each(times * Officials, i => Run(Official(i),
            new MemberCommand.Join(Invariant($"Council Member {(i / Cities.Length) + 1}"), Cities[i % Cities.Length], Duty.None)));
        await Run(department, new GroupCommand.FillSeat(Chair, Role.Chair));
        await Run(assembly, new GroupCommand.FillSeat(Chair, Role.Chair));
        await Run(department, new GroupCommand.FillSeat(AgedLeague.Member, Role.Member));
        await Each(times * DepartmentSeats, i => Run(department, new GroupCommand.FillSeat(Official(i), Role.Member)));
        await Each(Cities.Length - 1, i => Run(assembly, new GroupCommand.FillSeat(Official(i + 1), Role.Member)));
    }

    private async Task Discuss()
    {
        var thread = new ThreadId(Discussion);
        await Do(Chair, thread, new ThreadCommand.Open(new(Department), new BillId(Bill), "A long discussion", Readers.AllMembers));
        await Each(times * Posts, async i =>
        {
            var post = new PostId(Invariant($"p{i}"));
            await Do(Official(i), thread, new ThreadCommand.Post(post, null, null, (Stance)(i % 4), AgedLeague.Prose(i), []));
            for (var other = 1; other <= i % 6; other++)
                await Do(Official(i + other), thread, new ThreadCommand.Agree(post));
        });
    }

    private async Task WriteLetters()
    {
        var first = new BillId(Bill);
        ImmutableArray<AskedMember> asked = [.. Enumerable.Range(0, times * Alerted).Select(i => new AskedMember(Official(i), ""))];
        await Do(AgedLeague.Staff, new AlertId(Bill), new AlertCommand.Call("Call the author.", Now.AddDays(9), ["Everyone"], asked));
        await Each(asked.Length / 3, i => Do(Official(i * 3), new AlertId(Bill), new AlertCommand.Answer(1, AlertAnswer.Called)));
        await Each(times * LettersOnOne, city => Write(first, city));
        for (var other = 1; other < BillsWithLetters; other++)
        {
            // Bills with even numbers have ended.
            var bill = new BillId(Invariant($"202520260AB{first.Number!.Number + (2 * other)}"));
            await Each(times * LettersOnOthers, city => Write(bill, city));
        }
    }

    private async Task Write(BillId bill, int city)
    {
        LetterCommand[] steps =
        [
            new LetterCommand.Begin(new(AddresseeKind.Committee, "CX15", "Assembly Local Government Committee"), $"City of {Cities[city]}"),
            new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
            new LetterCommand.Authorise(1, new(AuthorityKind.Platform, new(2025, 1, 21))),
            new LetterCommand.Finish(1),
            new LetterCommand.MarkSent(1, California.Day(Now)),
        ];
        foreach (var step in steps)
            await Do(Official(city), CityLettersId.Of(CityId.OfName(Cities[city]), bill), step);
    }

    /// <summary>The meeting stays in session, and has three items left.</summary>
    private async Task Meet(string id, GroupId group, ImmutableArray<MemberId> seats)
    {
        var (meeting, rollCalls) = (new MeetingId(id), RollCallsOf(id, times));
        Task ByChair(MeetingCommand command) => Do(Chair, meeting, command);

        var place = new Place("1400 K Street, Sacramento", "", "", "", HasCaptions: false);
        await ByChair(new MeetingCommand.Schedule(group, "Long meeting", IsSpecial: false, Now.AddDays(4), place));
        for (var item = 1; item <= rollCalls + 3; item++)
            await ByChair(new MeetingCommand.AddItem(new(ItemKind.Action, Invariant($"Work program, part {item}"), null, null, [])));
        await ByChair(new MeetingCommand.PostAgenda());
        await Do(AgedLeague.Clerk, meeting, new MeetingCommand.OpenRoll(group));
        await Each(seats.Length, i => Do(seats[i], meeting, new MeetingCommand.CheckIn(seats[i], seats[i], IsRemote: false)));
        await ByChair(new MeetingCommand.CallToOrder());
        for (var item = 1; item <= rollCalls; item++)
        {
            await ByChair(new MeetingCommand.CallItem(item));
            await ByChair(new MeetingCommand.MakeMotion(seats[1], MotionKind.Main, new(null, "", "Adopt it")) { SecondedBy = seats[2] });
            await ByChair(new MeetingCommand.OpenVote(item, VoteMethod.RollCall));

            // The clerk enters one spoken ballot, which can be corrected.
            await Each(seats.Length, i => Do(i == 2 ? AgedLeague.Clerk : seats[i], meeting,
                new MeetingCommand.Cast(item, seats[i], (i + item) % 5 == 0 && i != 2 ? Choice.No : Choice.Yes, 1)));
            await ByChair(new MeetingCommand.CloseVote(item));
            await ByChair(new MeetingCommand.FinishItem());
        }
    }

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand => Hall.Recorded(await hub.Dispatcher.Execute(by, to, new($"{Guid.NewGuid():N}"), command));

    private async Task Run<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand => Hall.Recorded(await hub.Dispatcher.Execute(Program, to, new($"{Guid.NewGuid():N}"), command));
}
