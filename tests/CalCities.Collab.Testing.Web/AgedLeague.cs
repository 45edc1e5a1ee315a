using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Demo;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static System.FormattableString;

namespace CalCities.Collab.Testing;

/// <summary>What a league does in a year. Each position has a thread, and each meeting three roll calls.</summary>
public sealed record YearOfWork(int Bills, int Positions, int Samples, int Meetings, int PostsInThread, int Committees, int Seats);

/// <summary>Writes years of history through the dispatcher, each at its own time, the last ending now.</summary>
public sealed class AgedLeague
{
    public static readonly MemberId Staff = new("staff"), Clerk = new("clerk"), Member = SeatOf(0, 1);

    /// <summary>Above the numbers of the demonstration's bills.</summary>
    private const int FirstBill = 3_001;

    private static readonly Actor.Program Import = new("aging");
    private static readonly string[] Subjects = ["Housing", "Water", "Transit", "Parks", "Elections", "Wildfire", "Recycling"];
    private static readonly string[] Ends = ["Chaptered", "Vetoed", "Died"];
    private static readonly ParallelOptions AtOnce = new() { MaxDegreeOfParallelism = 32 };

    private readonly GrainHost hub;
    private readonly DemoClock clock;
    private readonly YearOfWork size;

    private AgedLeague(GrainHost hub, DemoClock clock, YearOfWork size) => (this.hub, this.clock, this.size) = (hub, clock, size);

    /// <summary>The main pages, each with who asks for it; null is the public.</summary>
    public static ImmutableArray<(MemberId? Who, string Address)> Pages { get; } =
    [
        .. from page in new[] { "/welcome", "/advocacy", "/delivers", "/league/c0" } select ((MemberId?)null, page),
        .. from page in new[]
           {
               "/", "/bills", "/bills/desk", "/threads", "/threads/y0-t0", "/meetings", "/meetings?tab=all", "/meetings?tab=past",
               "/meetings/y0-m0/record", "/groups", "/groups/c0", "/groups/c0?tab=meetings", "/groups/c0?tab=bills", "/inbox",
               "/hearings", "/letters", "/search?q=housing", "/ledger", "/me/votes",
           }
           select ((MemberId?)Member, page),
        .. from page in new[] { "/", "/bills", "/letters", "/admin", "/admin/positions" } select ((MemberId?)Staff, page),
    ];

    /// <summary>Fills an empty database.</summary>
    public static async Task Fill(string database, int years, YearOfWork size)
    {
        var clock = new DemoClock(TestClock.Shared);
        await using var hub = await GrainHost.Start(database, builder => clock.AddTo(builder.Services));
        clock.StepTo(TestClock.Now.AddYears(-years).AddDays(-1));
        await hub.Join(Staff.Value, "Legislative Advocate", null, Duty.Staff);
        await hub.Join(Clerk.Value, "Committee Clerk", null, Duty.Clerk);
        await hub.Found(GroupId.Board.Value, "Board of Directors", GroupKind.Board);
        await new AgedLeague(hub, clock, size).Live(years);
    }

    /// <summary>A host on a filled demonstration, on that demonstration's day.</summary>
    public static Task<GrainHost> OpenDemonstration(string database)
    {
        var clock = new DemoClock(TestClock.Shared);
        clock.GoOnFrom(DemoDay.FirstMorning.AddHours(1));
        return GrainHost.Start(database, builder => clock.AddTo(builder.Services));
    }

    /// <summary>Adds the years to a hub from <see cref="OpenDemonstration"/>.</summary>
    public static Task AddTo(GrainHost hub, int years, YearOfWork size) =>
        new AgedLeague(hub, hub.Services.GetRequiredService<DemoClock>(), size).Live(years);

    private static GroupId Committee(int number) => new(Invariant($"c{number}"));

    public static MemberId SeatOf(int committee, int seat) => new(Invariant($"c{committee}-seat-{seat}"));

    public static string Prose(int seed) => string.Join(" Our council asks about ", Subjects.Select((_, i) => Subjects[(seed + i) % 7]));

    private static CommandId NewId() => new(Guid.CreateVersion7().ToString("N"));

    private static async Task Recorded(Task<Outcome> sent)
    {
        if (await sent is not Outcome.Recorded and var outcome)
            throw new InvalidOperationException($"The hub answered {outcome}.");
    }

    /// <summary>Half of the last year's bills are still in committee. All others have ended.</summary>
    private static BillObservation Observed(BillNumber number, DateOnly day, bool hasEnded)
    {
        var subject = $"{Subjects[number.Number % Subjects.Length]}: local government.";
        var status = hasEnded ? Ends[number.Number % Ends.Length] : "In Committee Process";
        ImmutableArray<BillAction> history =
        [
            new(day, 1, "Read first time. To print.", null, "Assembly", "Desk", null, "Pending Referral"),
            new(day.AddDays(1), 2, "Referred to Com. on L. GOV.", null, "Assembly", "Committee", "CX15", "In Committee Process"),
        ];
        var print = Invariant($"{number.Years[..4]}0AB{number.Number}99INT");
        return SomeBills.Observed with
        {
            Number = number,
            AsOf = day.AddDays(2).ToDateTime(default),
            Subject = subject,
            Place = new("Assembly", "Committee", "CX15", status, "Introduced", null, null),
            Versions = [new(print, 99, day, "Introduced", subject, "Majority", false, true, false, false, false)],
            History = hasEnded ? history.Add(new(day.AddDays(2), 3, $"{status}.", null, "Assembly", "Desk", null, status)) : history,
            RollCalls = [],
        };
    }

    private Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Recorded(hub.Dispatcher.Execute(by, to, NewId(), command));

    private Task Observe(BillNumber number, DateOnly day, bool hasEnded) =>
        Recorded(hub.Dispatcher.Execute(Import, number.Id, NewId(), (BillCommand)new BillCommand.Observe(Observed(number, day, hasEnded))));

    private async Task Live(int years)
    {
        clock.ReturnToPresent();
        var now = clock.GetUtcNow();
        clock.StepTo(now.AddYears(-years).AddDays(-1));
        await FoundCommittees();
        for (var ago = years - 1; ago >= 0; ago--)
            await LiveYear(ago, now.AddYears(-ago));
        clock.ReturnToPresent();
        await hub.CaughtUp();
    }

    private async Task FoundCommittees()
    {
        for (var committee = 0; committee < size.Committees; committee++)
        {
            var group = await hub.Found(Committee(committee).Value, $"{Subjects[committee]} Committee");
            await Task.WhenAll(Enumerable.Range(0, size.Seats).Select(seat => hub.Join(SeatOf(committee, seat).Value,
                Invariant($"Member {seat} of {Subjects[committee]}"), null, Duty.None, (group, seat == 0 ? Role.Chair : Role.Member))));
        }
    }

    private async Task LiveYear(int ago, DateTimeOffset end)
    {
        var (start, first) = (end.AddYears(-1), California.FirstYearOfSessionOn(California.Day(end)));
        var bills = Enumerable.Range(FirstBill + (ago % 2 * size.Bills), size.Bills)
            .Select(number => new BillNumber(Invariant($"{first}{first + 1}"), 0, "AB", number)).ToList();
        clock.StepTo(start.AddDays(3));
        await Parallel.ForEachAsync(bills, AtOnce, async (bill, _) => await Observe(bill, California.Day(start), hasEnded: false));
        await Parallel.ForAsync(0, size.Positions, AtOnce, async (i, _) => await TakePosition(bills[i].Id, i));
        foreach (var some in bills.Take(size.Positions).Select(bill => bill.Id).Chunk(50))
            await Do(Staff, FollowingId.Of(Staff), new FollowingCommand.FollowBills([.. some]));
        await Do(Member, FollowingId.Of(Member), new FollowingCommand.FollowBills([.. bills.Take(50).Select(bill => bill.Id)]));
        for (var month = 0; month < 10; month++)
        {
            await hub.CaughtUp();
            clock.StepTo(start.AddMonths(month + 1));
            await Parallel.ForEachAsync(InMonth(size.Positions), AtOnce, async (i, _) => await Debate(ago, i, bills[i].Id));
            await Parallel.ForEachAsync(InMonth(size.Meetings), AtOnce, async (i, _) => await Meet(ago, i));

            IEnumerable<int> InMonth(int count) => Enumerable.Range(0, count).Where(i => i * 10 / count == month);
        }

        clock.StepTo(end.AddDays(-10));
        await Parallel.ForEachAsync(bills.Where(bill => ago > 0 || bill.Number % 2 == 0), AtOnce,
            async (bill, _) => await Observe(bill, California.Day(end).AddDays(-13), hasEnded: true));
        await hub.CaughtUp();
    }

    private async Task TakePosition(BillId bill, int number)
    {
        MotionWords words = new(number % 4 < 2 ? Position.Support : Position.Oppose, "", "");
        await Do(Staff, PositionId.Of(bill), new PositionCommand.Recommend(words, Prose(number)));
        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(words, "Local control"));
        if (number < size.Samples)
            await Do(Staff, SampleLetterId.Of(bill), new SampleCommand.Write("On behalf of the {city}, I write about {bill}."));
    }

    private async Task Debate(int ago, int number, BillId bill)
    {
        var (thread, committee) = (new ThreadId(Invariant($"y{ago}-t{number}")), number % size.Committees);
        var readers = number % 4 == 3 ? Readers.GroupOnly : Readers.AllMembers;
        await Do(SeatOf(committee, 0), thread, new ThreadCommand.Open(Committee(committee), bill, $"What {bill.Number} means", readers));
        for (var post = 0; post < size.PostsInThread; post++)
        {
            await Do(SeatOf(committee, (number + post) % size.Seats), thread,
                new ThreadCommand.Post(new(Invariant($"p{post}")), null, null, (Stance)(post % 3), Prose(number + post), []));
        }
    }

    private async Task Meet(int ago, int number)
    {
        var (meeting, committee) = (new MeetingId(Invariant($"y{ago}-m{number}")), number % size.Committees);
        var (group, seats) = (Committee(committee), Enumerable.Range(0, size.Seats).Select(seat => SeatOf(committee, seat)).ToList());
        Task Chair(MeetingCommand command) => Do(seats[0], meeting, command);
        Task Each(Func<MemberId, MeetingCommand> command) => Task.WhenAll(seats.Select(seat => Do(Clerk, meeting, command(seat))));

        var place = new Place("1400 K Street, Sacramento", "", "", "", HasCaptions: false);
        await Chair(new MeetingCommand.Schedule(group, "Regular meeting", IsSpecial: false, clock.GetUtcNow().AddDays(4), place));
        for (var item = 1; item <= 3; item++)
            await Chair(new MeetingCommand.AddItem(new(ItemKind.Action, Invariant($"Work program, part {item}"), null, null, [])));
        await Chair(new MeetingCommand.PostAgenda());
        await Do(Clerk, meeting, new MeetingCommand.OpenRoll(group));
        await Each(seat => new MeetingCommand.CheckIn(seat, seat, IsRemote: false));
        await Chair(new MeetingCommand.CallToOrder());
        for (var item = 1; item <= 3; item++)
        {
            await Chair(new MeetingCommand.CallItem(item));
            await Chair(new MeetingCommand.MakeMotion(seats[1], MotionKind.Main, new(null, "", "Adopt it")) { SecondedBy = seats[2] });
            await Chair(new MeetingCommand.OpenVote(item, VoteMethod.RollCall));
            await Each(seat => new MeetingCommand.Cast(item, seat, Choice.Yes, 1));
            await Chair(new MeetingCommand.CloseVote(item));
            await Chair(new MeetingCommand.FinishItem());
        }

        await Chair(new MeetingCommand.Adjourn());
    }
}
