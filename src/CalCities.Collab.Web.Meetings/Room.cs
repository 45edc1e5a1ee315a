using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Preparing.Debates;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting as one person's page shows it at one moment: what they may see, who they are in it, and the way to act. Parts of the room get it and nothing else.</summary>
public sealed record Room(
    MeetingView View, MemberId Me, Profile Profile, DateTimeOffset Now, IReadOnlyDictionary<string, string> Names, IReadOnlySet<string> Connected,
    Func<CommandId, MeetingCommand, Task<Outcome>> Execute)
{
    /// <summary>Which division each person of the roster comes from, by its name.</summary>
    public IReadOnlyDictionary<string, string> Divisions { get; init; } = System.Collections.Frozen.FrozenDictionary<string, string>.Empty;

    /// <summary>Where each seat stands on the body's roll.</summary>
    public IReadOnlyDictionary<string, int> Order { get; init; } = System.Collections.Frozen.FrozenDictionary<string, int>.Empty;

    /// <summary>The group's meetings, for who keeps this one.</summary>
    public System.Collections.Immutable.ImmutableArray<MeetingRow> GroupMeetings { get; init; } = [];

    /// <summary>The titles of this meeting's elections that aren't finished, for whoever runs it.</summary>
    public System.Collections.Immutable.ImmutableArray<string> OpenElections { get; init; } = [];

    /// <summary>The earlier meetings whose minutes are on the agenda, for whoever runs this one.</summary>
    public System.Collections.Immutable.ImmutableList<MeetingView> EarlierMinutes { get; init; } = [];

    /// <summary>Carries out what is pressed on this page.</summary>
    public ActionRunner Actions { get; init; } = new();

    /// <summary>This person's ballot or objection, if it was refused.</summary>
    public MissedPresses Missed { get; init; } = new();

    /// <summary>What came of this person's entries in roll calls.</summary>
    public RollEntries Entries { get; init; } = new();

    /// <summary>Known only inside <see cref="WithDebates"/>.</summary>
    public AgendaDebates Debates { get; init; } = AgendaDebates.None;

    /// <summary>The discussion of the item that is up. Known only inside <see cref="WithDiscussion"/>.</summary>
    public Threads.ThreadView? Discussion { get; init; }

    /// <summary>For a part that has nothing to press and names people by the roll alone.</summary>
    public static Room ForLooking(MeetingView view, Viewer viewer, DateTimeOffset now) => new(
        view, viewer.Member, viewer.Profile, now, SeatNames.None, System.Collections.Frozen.FrozenSet<string>.Empty,
        (_, _) => throw new InvalidOperationException("This room is only looked at."));

    /// <summary>The same for a part that a whole audience shares: nobody in particular is looking.</summary>
    public static Room ForAudience(MeetingAudience audience, MeetingView view, DateTimeOffset now) =>
        ForLooking(MeetingVisibility.For(audience, view), new(new(""), new("", null, Duty.Follower, [])), now);

    public MeetingRole Role { get; } = MeetingRole.Of(View, Me, Profile);

    public MeetingPlan Plan => View.Plan!;

    /// <summary>Null before the roll is opened.</summary>
    public Session? Session => View.Session;

    /// <summary>Under way: the roll is open, and it has not been adjourned.</summary>
    public bool IsSitting => View.IsSitting;

    /// <summary>More seats than any committee has: so many pages are open that long lists are sent only to who asks for them.</summary>
    public bool IsHall => Session?.Roll.Seats.Count > 150;

    /// <summary>The seat that this person sits in now.</summary>
    public MeetingSeat? Mine => Session?.Roll.SeatOf(Me);

    /// <summary>The chair has recognized this person, and her speech hasn't ended.</summary>
    public bool HasFloor => IsSitting && Mine is { } seat && Session!.Speakers.Speech?.Speaker.Seat == seat.Holder;

    /// <summary>The open roll call waits for this person's own ballot.</summary>
    public bool OwesBallot => !IsRecused && Session is { Vote: { Method: Voting.VoteMethod.RollCall, TakenOnPaper: null } vote }
        && Mine is { Attendance: Attendance.Present } seat
        && !Session.IsVotePaused && !vote.Successors.ContainsKey(seat.Holder)
        && View.BallotOf(vote.Vote, seat.Holder) is null && !Teller.OnlyBreaksTies(Session, vote, seat);

    /// <summary>The seat that this person holds or may take as its alternate, where they don't sit.</summary>
    public MeetingSeat? Offered => Mine is not null || !IsSitting ? null
        : Session!.Roll.Find(Me) ?? Session.Roll.SeatsOfAlternate(Me).FirstOrDefault(seat => !Session.TakesPart(seat));

    /// <summary>What the rules of order say against an act of whoever presides; null when it is in order.</summary>
    public Voting.Reason? Validate(Voting.Act act) =>
        Parliamentarian.Validate(Session!, Officer, Session!.Roll.SeatOf(Officer), Voting.Move.Of(act));

    /// <summary>The body's chair, then its vice chairs.</summary>
    public System.Collections.Immutable.ImmutableArray<MemberId> Officers { get; init; } = [];

    /// <summary>Who presides; this person until somebody does.</summary>
    public MemberId Officer => Session?.Roll.Presiding ?? Me;

    /// <summary>Who is here and could take the chair, if the clerk enters it.</summary>
    public IEnumerable<MemberId> CouldPreside => Officers.Concat(Session!.Roll.ProTem is { } named ? [named] : [])
        .Where(member => member != Session.Roll.Presiding && !Session.Roll.IsAway(member)
            && !(Session.Roll.SeatOf(member) is { } seat && Session.IsOut(seat)));

    /// <summary>The open roll call, if this viewer can enter what members answer aloud or marked on a sheet.</summary>
    public BallotBox? RollCallToEnter => Session?.Vote is { Method: Voting.VoteMethod.RollCall } vote
        && (vote.TakenOnPaper is null ? Role.CanEnterForMembers : Role.CanKeepRoll)
        && !Session.IsCandidate(Me)
            ? vote
            : null;

    /// <summary>Null on a page that has none.</summary>
    public PrivateNotes? Notes { get; init; }

    /// <summary>The last vote's result, until its item is finished. One that itself ended the item stays until other business.</summary>
    public VoteDone? CurrentResult => Session is { Results: [.., var last] } session
        && (session.Business.BeforeVote is not null || IsUp(session, last.Motion)) ? last : null;

    /// <summary>The item that is up. The consent calendar goes by its first item once the one that called it is pulled.</summary>
    public AgendaItem? Item
    {
        get
        {
            if (Session?.Item is not { } called)
                return null;
            var calendar = Plan.CalendarUp(Session);
            return calendar.IsEmpty || calendar.Any(item => item.Item == called) ? Plan.Find(called) : calendar[0];
        }
    }

    /// <summary>An item is up, done with, or on the floor: its place on the agenda is fixed.</summary>
    public bool IsTaken(int item) => Session?.Business.HasTakenUp(item) == true;

    /// <summary>The bill's number, or the item's title, as people call what is up.</summary>
    public string Subject => Item is { } item ? item.BillNumber ?? item.Text.Title : "this";

    /// <summary>Those of the group's meetings that an item can be put off to.</summary>
    public IEnumerable<MeetingRow> Later(IEnumerable<MeetingRow> meetings) =>
        meetings.Where(row => row.Stage == MeetingStage.Planned && row.Starts > Plan.Starts && row.Starts > Now);

    /// <summary>Seats as the roll is called.</summary>
    public IEnumerable<MemberId> InOrder(IEnumerable<MemberId> seats) =>
        seats.OrderBy(seat => Order.GetValueOrDefault(seat.Value, int.MaxValue)).ThenBy(NameOf, SearchText.Alphabetical);

    /// <summary>The first of these seats by name, as the roll is called, and how many more there are.</summary>
    public string NamesOf(IReadOnlyCollection<MemberId> seats)
    {
        const int Most = 15;
        return string.Join("; ", InOrder(seats).Take(Most).Select(NameOf)) + (seats.Count > Most ? $" and {seats.Count - Most} more" : "");
    }

    /// <summary>The members who are present and not recused from an item.</summary>
    public System.Collections.Immutable.ImmutableArray<MemberId> TakingPartIn(int item) =>
        [.. Session!.Taking.Where(seat => !Session.Roll.IsRecused(seat, item)).Select(seat => seat.Occupant!.Value)];

    public bool IsRecused => Mine is { } seat && Session!.IsOut(seat);

    /// <summary>The division of a seat, or where it comes from instead.</summary>
    public string DivisionOf(MemberId seat) => Divisions.GetValueOrDefault(seat.Value, "At large");

    public string NameOf(MeetingSeat seat) => seat.Called ?? Names.GetValueOrDefault(seat.Holder.Value, seat.Holder.Value);

    public string NameOf(MemberId seat) => Session?.Roll.FindEver(seat) is { } now ? NameOf(now) : Names.GetValueOrDefault(seat.Value, seat.Value);

    /// <summary>The names by which a search finds a seat: of whoever sits in it, its holder and its alternates.</summary>
    public IEnumerable<string> PeopleOf(MeetingSeat seat) =>
        seat.Seat.Alternates.Add(seat.Holder).Select(member => Names.GetValueOrDefault(member.Value, "")).Prepend(NameOf(seat));

    /// <summary>Someone who sits here, by who they are.</summary>
    public string NameOfMember(MemberId member) => View.Attendance.FirstOrDefault(seat => seat.Occupant == member) is { } seat ? NameOf(seat) : Names.GetValueOrDefault(member.Value, member.Value);

    /// <summary>Whether the occupant's device is here; presence is what the roll says, this only tells the chair whom to call.</summary>
    public bool IsConnected(MeetingSeat seat) =>
        seat.Occupant is { } occupant && (View.Meeting.IsPractice || Connected.Contains(occupant.Value));

    /// <summary>
    /// Sends a command with what this room showed. A handler calls it on the room that it was drawn with, kept in a local variable: when
    /// a press arrives, the component's parameter may be a later one.
    /// </summary>
    public Task<bool> Send(Sending sending, MeetingCommand command, string done = "") =>
        sending.Send(command with { On = command.On ?? Scene.For(command, Session) }, Execute, done);

    /// <summary>A motion on the calendar isn't on an item that is taken up by itself afterward.</summary>
    private static bool IsUp(Session session, StatedMotion motion) =>
        session.Item is { } item && motion.IsOn(item) && (motion.Covers.IsEmpty || session.Business.IsOnCalendar);
}
