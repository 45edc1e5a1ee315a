using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Notices;
using CalCities.Collab.Simulation;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Members;

/// <summary>
/// Three cities of three officials each, a committee, a division and the General Assembly, with the real deciders and policies.
/// Accounts and elections are hosted here, and all else in the hub.
/// </summary>
internal sealed class DepartureLeague
{
    public static readonly GroupId Committee = new("eq"), Division = new("valley");
    public static readonly ImmutableArray<GroupId> Bodies = [Committee, Division, GroupId.Assembly];
    public static readonly ImmutableArray<string> CityNames = ["Davis", "Lodi", "Ojai"];
    public static readonly Actor Staff = By.Person("staff", Duty.Staff), Clerk = By.Person("clerk", Duty.Clerk);

    /// <summary>Each city's first is its delegate, and the other two are its alternates.</summary>
    public static readonly ImmutableArray<MemberId> Officials =
        [.. CityNames.SelectMany(_ => Enumerable.Range(1, 3), (city, place) => new MemberId(Invariant($"{IdOf(city)}-{place}")))];

    private readonly Dictionary<StreamId, Member> accounts = [];
    private readonly Dictionary<StreamId, Election> elections = [];
    private readonly List<Deadline<GroupCommand>> seatings = [];
    private readonly bool tellsSuspensions;
    private int terms, meetings;

    /// <param name="tellsSuspensions">False makes a suspended account look like one that nobody asked.</param>
    public DepartureLeague(bool tellsSuspensions = true)
    {
        this.tellsSuspensions = tellsSuspensions;
        Hub = new(FactOf);
        Must(Committee, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        Must(Committee, new GroupCommand.Allot(Appointer.President, 5));
        Must(Division, new GroupCommand.Found("Valley", GroupKind.Division, ""));
        Must(GroupId.Assembly, new GroupCommand.Found("General Assembly", GroupKind.GeneralAssembly, ""));
        foreach (var (city, people) in CityNames.Zip(Officials.Chunk(3)))
        {
            foreach (var official in people)
            {
                Assert.Null(Send(official, new MemberCommand.Join("Council Member", city, Duty.None)));
                Assert.Null(Send(official, new MemberCommand.Sit(new(IdOf(city), LocalBody.Council))));
                Must(Division, new GroupCommand.FillSeat(official, Role.Member));
            }

            Must(GroupId.Assembly, new GroupCommand.Allot(Appointer.Of(IdOf(city)), 1));
            Must(GroupId.Assembly, new GroupCommand.SeatDelegation(IdOf(city), people[0], [.. people[1..]], []));
        }

        PlanTerm();
    }

    public SimulatedHub Hub { get; }

    /// <summary>The latest one that was planned.</summary>
    public ElectionId ElectionId { get; private set; }

    public Election Election => elections.GetValueOrDefault(ElectionId.Stream, Election.Unplanned);

    public static CityId IdOf(string city) => CityId.OfName(city);

    public GroupFact Group(GroupId group) => (GroupFact)Hub.FactOf(group.Stream)!;

    public Member Account(MemberId member) => accounts[member.Stream];

    public Actor.Person Person(MemberId member) => new(member, ((MemberFact)FactOf(member.Stream)!).Profile);

    public IEnumerable<NoticeAction.Notify> Told(NoticeType type) => Hub.Notices.Where(tell => tell.Notice.Type == type);

    /// <summary>All that someone holds, a line each.</summary>
    public List<string> Held(MemberId member)
    {
        List<string> held = [];
        foreach (var id in Bodies)
        {
            var group = Group(id);
            if (group.Seats.GetValueOrDefault(member.Value) is { } seat)
                held.Add($"{id}: {seat.Role}");
            if (group.NextSeats.GetValueOrDefault(member.Value) is { } next)
                held.Add($"{id}, next term: {next.Role}");
            if (group.Secretary == member)
                held.Add($"{id}: secretary");
            held.AddRange(group.Officers.Where(officer => officer.Member == member).Select(officer => $"{id}: {officer.Title}"));
        }

        if (Account(member) is Member.Joined { Profile.Body: not null } or Member.Suspended { Profile.Body: not null })
            held.Add("council");
        return held;
    }

    public Refusal? Send(GroupId group, GroupCommand command) => Hub.Send(group.Stream, command, Staff);

    public void Must(GroupId group, GroupCommand command) => Assert.Null(Send(group, command));

    public Refusal? Appoint(MemberId member, Role role = Role.Member, bool nextTerm = false) =>
        Send(Committee, new GroupCommand.Appoint(member, role, Appointer.President, null, nextTerm));

    public void Suspend(MemberId member) => Assert.Null(Send(member, new MemberCommand.Suspend("Asked to")));

    /// <summary>Like the page, it names the groups in which the person has a seat.</summary>
    public void Leave(MemberId member)
    {
        var seatedIn = Bodies.Where(id => Group(id).Seats.ContainsKey(member.Value) || Group(id).NextSeats.ContainsKey(member.Value));
        Assert.Null(Send(member, new MemberCommand.LeaveOffice([.. seatedIn], elections.Count == 0 ? [] : [ElectionId], [])));
    }

    public Refusal? Send(MemberId member, MemberCommand command)
    {
        var state = accounts.GetValueOrDefault(member.Stream, MemberDecider.Initial);
        var decision = MemberDecider.Decide(state, command, ContextOf(member.Stream, command, Staff));
        List<Recorded<MemberEvent>> log = [.. decision.Events.Select(happened => Record(member.Stream, Staff, happened))];
        accounts[member.Stream] = log.Aggregate(state, MemberDecider.Fold);
        foreach (var next in log.SelectMany(recorded => EndSeatsWhenMemberLeaves.When(recorded)))
            Assert.Null(Hub.Send(next.To, next.Command, By.Rule));
        foreach (var next in log.SelectMany(recorded => WithdrawNomineeWhenMemberLeaves.When(recorded)))
            Assert.Null(Send(next.Command, By.Rule));
        return decision.Refusal;
    }

    /// <summary>The division is to elect a president, who takes office at once or after some days.</summary>
    public void PlanElection(int daysUntilTerm = 0)
    {
        ElectionId = new(Invariant($"election-{elections.Count}"));
        DateOnly? begins = daysUntilTerm == 0 ? null : California.Day(Hub.Now).AddDays(daysUntilTerm);
        var plan = new ElectionPlan(Division, "Officers", [new("President", 1, Role.Chair)], null, false, ElectionMethod.Plurality,
            TieBreak.Lot, false, 1, false, null, null, []);
        Assert.Null(Send(new ElectionCommand.Plan(plan with { TermBegins = begins }), Staff));
    }

    public Refusal? Send(ElectionCommand command, Actor by)
    {
        var stream = ElectionId.Stream;
        var decision = ElectionDecider.Decide(Election, command, ContextOf(stream, command, by));
        List<Recorded<ElectionEvent>> log = [.. decision.Events.Select(happened => Record(stream, by, happened))];
        elections[stream] = log.Aggregate(Election, ElectionDecider.Fold);
        foreach (var next in log.SelectMany(recorded => NoteElectionWhenPlannedOrEnded.When(recorded)))
            Hub.Send(next.To, next.Command, By.Rule);
        seatings.AddRange(log.SelectMany(recorded => SeatWhenElected.When(recorded)));
        return decision.Refusal;
    }

    /// <summary>Waits until the winners of all declared elections are to take office.</summary>
    public void SeatWinners()
    {
        foreach (var seating in seatings)
        {
            Hub.WaitUntil(seating.At);
            Hub.Send(seating.Command!.To, seating.Command.Command, By.Rule);
        }

        seatings.Clear();
    }

    /// <summary>The committee's roster is marked complete, its day comes, and another term is planned.</summary>
    public void BeginTerm()
    {
        Must(Committee, new GroupCommand.MarkNextRoster(IsComplete: true));
        Hub.WaitUntil(Hub.View<GroupView, GroupEvent>(Committee.Stream).Next!.Begins);
        PlanTerm();
    }

    public MeetingId OpenRoll(GroupId group)
    {
        var meeting = new MeetingId(Invariant($"meeting-{++meetings}"));
        var starts = Hub.Now.AddDays(4);
        Assert.Null(Hub.Send(meeting.Stream, new MeetingCommand.Schedule(group, "Annual meeting", false, starts, MeetingPast.Hall), Clerk));
        Assert.Null(Hub.Send(meeting.Stream, new MeetingCommand.AddItem(MeetingPast.Item(ItemKind.Action, "Dues")), Clerk));
        Assert.Null(Hub.Send(meeting.Stream, new MeetingCommand.PostAgenda(), Clerk));
        Hub.WaitUntil(starts);
        Assert.Null(Hub.Send(meeting.Stream, new MeetingCommand.OpenRoll(group), Clerk));
        return meeting;
    }

    public Session SessionOf(MeetingId meeting) => Hub.View<MeetingView, MeetingEvent>(meeting.Stream).Session!;

    private void PlanTerm() => Must(Committee, new GroupCommand.PlanTerm(Invariant($"Term {++terms}"), Hub.Now.AddYears(5)));

    private Recorded<TEvent> Record<TEvent>(StreamId stream, Actor by, TEvent happened) where TEvent : class =>
        new(stream, 1, 1, new("command"), 0, by.NameInLog, Hub.Now, happened);

    private DecisionContext ContextOf(StreamId to, ICommand command, Actor by)
    {
        var needs = command.NeedsFor(to).AddRange(command.NeedsNamedByTarget(Hub.FactOf(to)));
        return new(by, Hub.Now, [.. needs.Select(stream => new KnownFact(stream, 1, Hub.FactOf(stream)))]) { To = to };
    }

    /// <summary>An account's seats are read from the groups, in place of the policy that copies them.</summary>
    private Fact? FactOf(StreamId stream)
    {
        if (elections.TryGetValue(stream, out var election))
            return ElectionDecider.GetFact(election);
        var fact = accounts.TryGetValue(stream, out var account) ? MemberDecider.GetFact(account) : null;
        if (fact is not MemberFact { Profile: var profile })
            return tellsSuspensions ? fact : null;
        var seats = from id in Bodies
                    let held = (Hub.FactOf(id.Stream) as GroupFact)?.Seats.GetValueOrDefault(stream.Key)
                    where held is not null
                    select new Seat(id, held.Role);
        return new MemberFact(profile with { Seats = [.. seats] });
    }
}
