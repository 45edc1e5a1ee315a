using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Conferences;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Xunit;

namespace CalCities.Collab.Simulation;

/// <summary>A small league that plays the steps of a story. The mayor of Davis chairs every body, and one clerk serves them all.</summary>
public sealed partial class League
{
    public static readonly GroupId Eq = new("eq"), Housing = new("housing"), Caucus = new("caucus"), Committee = new("grc");
    public static readonly ImmutableArray<GroupId> Bodies = [Eq, GroupId.Board, GroupId.Assembly, Housing, Committee, Caucus];
    public static readonly ImmutableArray<BillId> Bills = [new("202520260AB1"), new("202520260AB2")];
    public static readonly ConferenceId Annual = new("annual");

    private static readonly ImmutableArray<string> Towns = ["Davis", "Ojai", "Arcata", "Biggs", "Colusa", "Fresno"];
    private static readonly ImmutableArray<MemberId> Mayors = [.. Towns.Select(town => new MemberId(town.ToLowerInvariant()))];
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Clerk = By.Person("clerk", Duty.Clerk);
    private static readonly Place Hall = new("1400 K Street, Sacramento", "", "", "", HasCaptions: false);

    private readonly List<MeetingId> meetings = [];
    private readonly List<string> story = [];
    private readonly Dictionary<MemberId, Actor.Person> people = [];

    /// <param name="kind">What the first of its two measures is, if not a bill.</param>
    public League(MeasureRules? kind = null)
    {
        Subjects = kind is null ? Bills : [new($"202520260{kind.Type}1"), Bills[1]];
        Hub = new(FactOf);
        foreach (var body in Bodies)
        {
            Must(body.Stream, new GroupCommand.Found(NameOf(body), KindOf(body), "The league’s business"), By.TheHub);
            if (body == Caucus)
                Must(body.Stream, new GroupCommand.SetRosterPrivacy(IsPrivate: false), By.TheHub);
            foreach (var mayor in Mayors[..^1])
                Appoint(mayor, body);
        }

        people.Clear();
        var (committee, assembly) = (Schedule(Committee, days: 69), Schedule(GroupId.Assembly, days: 70));
        var plan = new ConferencePlan("Annual Conference", assembly, Committee, committee, By.Start.AddDays(60), By.Start.AddDays(68),
            Concurrences: 1, SponsorCounts: false, NeedsAllCommittees: false, PetitionPercent: 10, MemberCities: 20, Fraction.TwoThirds);
        Must(Annual.Stream, new ConferenceCommand.Plan(plan), Staff);
        story.Clear();
    }

    public ImmutableArray<BillId> Subjects { get; }
    public SimulatedHub Hub { get; }

    public LeagueModel Model { get; } = new();

    /// <summary>What people did, a sentence each.</summary>
    public IReadOnlyList<string> Story => story;

    /// <summary>Faults that show only at the moment of a step.</summary>
    public IList<Fault> Seen { get; } = [];

    public IEnumerable<MeetingView> Meetings => meetings.Select(View);

    /// <summary>One body meets at a time.</summary>
    public MeetingView? Sitting => Meetings.FirstOrDefault(meeting => meeting.IsSitting);

    public Conference Conference => Hub.View<Conference, ConferenceEvent>(Annual.Stream);

    private Actor Chair => Person(Mayors[0]);

    public static string NumberOf(BillId bill) => $"{bill.Number}";

    public static string NameOf(GroupId body) => body.Value switch
    {
        "eq" => "Environmental Quality",
        "housing" => "Housing",
        "caucus" => "Women’s Caucus",
        "grc" => "Resolutions Committee",
        _ => body == GroupId.Board ? "Board of Directors" : "General Assembly",
    };

    public MeetingView View(MeetingId meeting) => Hub.View<MeetingView, MeetingEvent>(meeting.Stream);

    public DocketView Docket(GroupId body) => Hub.View<DocketView, DocketEvent>(DocketId.Of(body).Stream);

    public PositionView PositionOn(BillId bill) => Hub.View<PositionView, PositionEvent>(PositionId.Of(bill).Stream);

    public GroupPower PowerOf(GroupId body) => ((GroupFact)Hub.FactOf(body.Stream)!).Power;

    /// <summary>A step that isn't possible now does nothing, so any step can be left out of a story.</summary>
    public void Play(Step step)
    {
        var (body, which, how) = (Bodies[step.Body], step.Which, step.How);
        Action play = step.Deed switch
        {
            Deed.Schedule => () => Schedule(body, days: 5 + which),
            Deed.WriteItem => () => WriteItem(Coming(body, which), which, how),
            Deed.WritePolicy => () => WritePolicy(Coming(body, which), which, how),
            Deed.Review => () => Review(which, how),
            Deed.MakeConsent => () => MakeConsent(body, which, how),
            Deed.StoreOldConsent => () => StoreOldConsent(Coming(body, 0), how),
            Deed.Post => () => Keep(Coming(body, which), new MeetingCommand.PostAgenda(), "posts the agenda"),
            Deed.Cancel => () => Keep(Coming(body, which), new MeetingCommand.Cancel("Storm"), "cancels it"),
            Deed.Table => () => Table(body, which, how),
            Deed.Remove => () => Remove(body, which, how),
            Deed.ReviseAgenda => () => ReviseAgenda(body, which),
            Deed.ChangeRoster => () => ChangeRoster(body),
            Deed.SendMotion => () => SendMotion(body, which, how),
            Deed.SubmitResolution => () => SubmitResolution(which),
            Deed.WithdrawResolution => () => WithdrawResolution(which),
            Deed.SendView => () => SendView(which),
            Deed.Decide => () => Decide(body, which, how),
            Deed.Move => () => Move(body, which),
            Deed.Amend => () => Amend(body, which, how),
            Deed.Refer => () => SendOn(body, MotionKind.Refer, which, how),
            Deed.Postpone => () => SendOn(body, MotionKind.Postpone, which, how),
            Deed.Reconsider => () => Reconsider(which, how),
            Deed.Void => VoidLastVote,
            Deed.Correct => () => Correct(which, how),
            Deed.MoveOn => MoveOn,
            Deed.HearPublic => () => HearPublic(body, which),
            Deed.EnterFromPaper => () => EnterFromPaper(body, which, how),
            Deed.Publish => () => Publish(which, how),
            _ => Adjourn,
        };
        play();
    }

    private static GroupKind KindOf(GroupId body) => body.Value switch
    {
        "eq" or "housing" => GroupKind.PolicyCommittee,
        "caucus" => GroupKind.Caucus,
        "grc" => GroupKind.ResolutionsCommittee,
        _ => body == GroupId.Board ? GroupKind.Board : GroupKind.GeneralAssembly,
    };

    private static Role RoleOf(MemberId mayor, GroupId body)
    {
        if (body == GroupId.Assembly)
            return Role.Delegate;
        if (mayor == Mayors[1])
            return Role.ViceChair;
        return mayor == Mayors[0] ? Role.Chair : Role.Member;
    }

    private static T? Pick<T>(IEnumerable<T> choices, int which) where T : class =>
        choices.ToList() is { Count: > 0 } all ? all[which % all.Count] : null;

    private Fact? FactOf(StreamId stream)
    {
        if (Subjects.Any(bill => bill.Stream == stream))
            return new BillFact(NumberOf(new(stream.Key)), "Housing");
        if (Mayors.Any(mayor => mayor.Stream == stream))
            return new MemberFact(Person(new(stream.Key)).Profile);
        return stream == new CityId(stream.Key).Stream
            ? new CityFact(stream.Key, Eq, true, ImmutableSortedDictionary<string, int>.Empty)
            : null;
    }

    private Actor.Person Person(MemberId mayor)
    {
        if (people.TryGetValue(mayor, out var known))
            return known;
        var seats = Bodies.Where(body => SeatedIn(body).Contains(mayor)).Select(body => new Seat(body, RoleOf(mayor, body)));
        return people[mayor] = new(mayor, new Profile("Mayor", Towns[Mayors.IndexOf(mayor)], Duty.None, [.. seats]));
    }

    private IEnumerable<MemberId> SeatedIn(GroupId body) =>
        (Hub.FactOf(body.Stream) as GroupFact)?.Seats.Keys.Select(key => new MemberId(key)) ?? [];

    private void Appoint(MemberId mayor, GroupId body)
    {
        GroupCommand command = body == GroupId.Assembly
            ? new GroupCommand.SeatDelegation(new(mayor.Value), mayor, [], [])
            : new GroupCommand.FillSeat(mayor, RoleOf(mayor, body));
        Must(body.Stream, command, By.TheHub);
    }

    private bool Try(StreamId to, ICommand command, Actor by) => Hub.Send(to, command, by) is null;

    private void Must(StreamId to, ICommand command, Actor by)
    {
        if (Hub.Send(to, command, by) is { } refusal)
            Assert.Fail($"{command.GetType().Name} was refused: {refusal.Sentence}");
    }

    private void Tell(FormattableString sentence) => story.Add(FormattableString.Invariant(sentence));
}
