using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What other slices may know of a meeting. IsNoticed: in session under an agenda that was posted in time. Subject: the bill that is up.</summary>
[GenerateSerializer, Immutable, Alias("meetings.fact")]
public sealed record MeetingFact(GroupId Group, string Title, DateTimeOffset Starts, bool IsNoticed, bool HasEnded, string? Subject) : Fact
{
    /// <summary>Whether someone of this standing may see a group's meetings.</summary>
    public static bool MayBeSeenBy(Standing standing, GroupId group) => MeetingRights.See.Allows(standing.To(group));

    /// <summary>The agenda as it was last published, which revision that is and where the meeting is; empty before.</summary>
    [Id(7)]
    public ImmutableArray<AgendaItem> Published { get; init; } = [];

    [Id(8)]
    public int Revision { get; init; }

    [Id(9)]
    public Place? Place { get; init; }

    [Id(10)]
    public string GroupName { get; init; } = "";

    /// <summary>It was held and has ended, so that its minutes can be approved; and whether they are.</summary>
    [Id(11)]
    public bool HasMinutes { get; init; }

    [Id(12)]
    public bool HasApprovedMinutes { get; init; }

    /// <summary>The agenda at each posting, the last one last.</summary>
    [Id(13)]
    public ImmutableArray<PostedAgenda> Postings { get; init; } = [];

    /// <summary>How long before the start the body's rule wants the agenda posted.</summary>
    [Id(14)]
    public int NoticeHours { get; init; }

    /// <summary>It is not held.</summary>
    [Id(15)]
    public bool IsCancelled { get; init; }
}

/// <summary>An agenda as it was published then, with the title, start and place that it named.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.posted-agenda")]
public sealed record PostedAgenda(int Revision, ImmutableArray<AgendaItem> Items, DateTimeOffset At, bool InTime, string Title, DateTimeOffset Starts, Place Place)
{
    /// <summary>Whole hours from the posting to the start; none for one that came after it.</summary>
    public int HoursBefore => (int)Math.Max(0, (Starts - At).Ticks / TimeSpan.TicksPerHour);

    /// <summary>The postings by which a meeting is noticed for this start, the last one first: in time, and neither they nor a later one named a later start.</summary>
    public static IEnumerable<PostedAgenda> Noticing(ImmutableArray<PostedAgenda> postings, DateTimeOffset starts) =>
        postings.Reverse().TakeWhile(posted => posted.Starts <= starts).Where(posted => posted.InTime);
}

/// <summary>A meeting, as deciding needs it.</summary>
[GenerateSerializer, Alias("meetings.state")]
public abstract record Meeting
{
    private Meeting() { }

    [GenerateSerializer, Immutable, Alias("meetings.state.unscheduled")]
    public sealed record Unscheduled : Meeting;

    [GenerateSerializer, Immutable, Alias("meetings.state.planned")]
    public sealed record Planned(MeetingPlan Plan) : Meeting;

    /// <summary>The roll is open, or it is in session.</summary>
    [GenerateSerializer, Immutable, Alias("meetings.state.sitting")]
    public sealed record Sitting(MeetingPlan Plan, Session Session) : Meeting
    {
        /// <summary>Until then its opening can be undone.</summary>
        public bool HasDoneBusiness => !Plan.Pulled.IsEmpty || Session is not
        {
            Item: null, Before.IsEmpty: true, LastMotion: 0, Point: null, Ruling: null, Exceptions.IsEmpty: true, Speech: null, Spoken: [],
        };
    }

    [GenerateSerializer, Immutable, Alias("meetings.state.adjourned")]
    public sealed record Adjourned(MeetingPlan Plan, Session Session) : Meeting;

    [GenerateSerializer, Immutable, Alias("meetings.state.cancelled")]
    public sealed record Cancelled(MeetingPlan Plan) : Meeting;
}

/// <summary>What a scheduled meeting keeps: its agenda in order, and which items have been published. Revision counts postings; IsChanged: since the last one.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.book")]
public sealed record MeetingPlan(
    GroupId Group, string GroupName, string Title, bool IsSpecial, DateTimeOffset Starts, Place Place, int NoticeHours,
    ImmutableArray<AgendaItem> Items, int LastItem, ImmutableSortedSet<int> Posted, ImmutableSortedSet<int> Pulled, int Revision, bool InTime, bool IsChanged)
{
    /// <summary>The agenda as it was last published; empty before.</summary>
    [Id(14)]
    public ImmutableArray<AgendaItem> Published { get; init; } = [];

    /// <summary>What left this agenda for a later one.</summary>
    [Id(30)]
    public ImmutableArray<TabledItem> Tabled { get; init; } = [];

    /// <summary>What came from earlier agendas, so that each comes once.</summary>
    [Id(31)]
    public ImmutableHashSet<TakenItem> TakenOver { get; init; } = [];

    [Id(15)]
    public MinutesState Minutes { get; init; } = MinutesState.Draft;

    /// <summary>The agenda at each posting, the last one last; of very many the last ones, and before all others those that were in time.</summary>
    [Id(16)]
    public ImmutableArray<PostedAgenda> Postings { get; init; } = [];

    /// <summary>
    /// What comes up next, as the agenda has it: the first item that is not done; but right after the consent calendar what was pulled from it.
    /// </summary>
    public AgendaItem? Next(Session session)
    {
        var open = Items.Where(item => !session.Finished.Contains(item.Item)).ToArray();
        var isCalendarDone = Items.Any(item => item.Text.Kind == ItemKind.Consent && session.Finished.Contains(item.Item)) && !OnCalendar(session).Any();
        return open.FirstOrDefault(item => isCalendarDone && item.Text.Kind == ItemKind.Consent)
            ?? open.FirstOrDefault(item => !Pulled.Contains(item.Item) || !OnCalendar(session).Any());
    }

    /// <summary>The consent calendar as it stands: noticed items that nobody pulled and that are not done.</summary>
    public IEnumerable<AgendaItem> OnCalendar(Session session) =>
        Items.Where(item => item.Text.Kind == ItemKind.Consent && !Pulled.Contains(item.Item) && !session.Finished.Contains(item.Item)
            && (Posted.Contains(item.Item) || (session.Item == item.Item && session.Floor.Item is { Found: true })));

    /// <summary>The number by which people know an item: that of the last posting, which they have in print, and what came since goes on from there.</summary>
    public int NumberOf(int item) => Published.Concat(Items).Select(known => known.Item).Distinct().ToList().IndexOf(item) + 1;

    public AgendaItem? Find(int item) => Items.FirstOrDefault(known => known.Item == item);

    /// <summary>What a result is about: the item may have gone to a later meeting since.</summary>
    public AgendaItem? Subject(int item) => Find(item) ?? Tabled.FirstOrDefault(gone => gone.Item.Item == item)?.Item;
}

/// <summary>An item that was put off to a later meeting, as that one was named then.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.tabled-item")]
public sealed record TabledItem(AgendaItem Item, MeetingId To, string ToTitle, DateTimeOffset ToStarts);

/// <summary>Where an item that was taken over came from.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.taken-item")]
public sealed record TakenItem(MeetingId From, int Item);

[GenerateSerializer, Alias("meetings.state.phase")]
public enum Phase
{
    /// <summary>Members check in; nothing is decided.</summary>
    RollOpen = 0,
    InSession = 1,
    InRecess = 2,
}

[GenerateSerializer, Alias("meetings.state.attendance")]
public enum Attendance
{
    Absent = 0,
    Present = 1,
    SteppedOut = 2,
    /// <summary>Gone for good, unless they check in anew.</summary>
    Left = 3,
}

/// <summary>
/// A meeting from its roll to its end. Seats by their holder; recusals: by person, the items that they take no part in; Floor: what the rules of order go by, and
/// Motions: the words of what is pending on it, the last motion last; Results: the votes that were closed, the last one last.
/// </summary>
[GenerateSerializer, Immutable, Alias("meetings.state.session")]
public sealed record Session(
    BodyRules Rules, GroupPower Power, ImmutableSortedDictionary<string, MeetingSeat> Seats, ImmutableArray<MemberId> Alternates, int Vacancies, Phase Phase, MemberId? Presiding,
    int? Item, Stage Stage, Situation Floor, ImmutableSortedSet<int> Finished, ImmutableSortedDictionary<string, ImmutableSortedDictionary<int, Recusal>> Recusals,
    ImmutableArray<ListedSpeaker> Speakers, int LastSpeaker, bool IsListClosed, Speech? Speech,
    ImmutableArray<StatedMotion> Motions, int LastMotion, RaisedPoint? Point, ChairsRuling? Ruling,
    BallotBox? Vote, int LastVote, ImmutableArray<VoteDone> Results)
{
    /// <summary>By item of the consent calendar: the seats that are recorded otherwise on it than on the rest.</summary>
    [Id(40)]
    public ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Choice>> Exceptions { get; init; } = ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Choice>>.Empty;

    /// <summary>How long each has spoken in this meeting, in the order of their first speech.</summary>
    [Id(30)]
    public ImmutableArray<SpeakingTime> Spoken { get; init; } = [];

    /// <summary>An item was called and the chair asks first who has an interest in it; until they go on, a recusal is not late.</summary>
    [Id(31)]
    public bool AsksRecusals { get; init; }

    /// <summary>Who recused themselves late from the item that is up, and the interest that they named.</summary>
    [Id(32)]
    public ImmutableArray<LateRecusal> Late { get; init; } = [];

    /// <summary>How long each speaks, unless the clerk gave them a time of their own.</summary>
    [Id(33)]
    public int SpeechSeconds { get; init; } = 180;

    /// <summary>Items that were up, as they were left: called again, they go on from there.</summary>
    [Id(34)]
    public ImmutableSortedDictionary<int, PendingItem> Before { get; init; } = ImmutableSortedDictionary<int, PendingItem>.Empty;

    /// <summary>Who is nominated while names are taken, in the order in which they were named.</summary>
    [Id(35)]
    public ImmutableArray<string> Nominees { get; init; } = [];

    /// <summary>Whom the body named to preside, neither chair nor vice chair being able to; until one of them takes the chair.</summary>
    [Id(36)]
    public MemberId? ProTem { get; init; }

    /// <summary>Items that the chair finished because recusals had taken their quorum.</summary>
    [Id(37)]
    public ImmutableSortedSet<int> WithoutQuorum { get; init; } = [];

    /// <summary>
    /// One of those who take part is chair or vice chair, or presides by an office elsewhere (the league's president, as her city's delegate). Of who leads the body
    /// without a seat in it nobody can say that they are still there.
    /// </summary>
    public bool IsLed => Taking.Any(seat =>
        (seat.Occupant == seat.Seat.Holder && seat.Seat.Role is Role.Chair or Role.ViceChair) || (seat.Occupant == Presiding && Presiding != ProTem));

    /// <summary>Seats that their body vacated during the meeting, as they were last.</summary>
    [Id(38)]
    public ImmutableSortedDictionary<string, MeetingSeat> Vacated { get; init; } = ImmutableSortedDictionary.Create<string, MeetingSeat>(StringComparer.Ordinal);

    public MeetingSeat? FindEver(MemberId seat) => Find(seat) ?? Vacated.GetValueOrDefault(seat.Value);

    public IEnumerable<MeetingSeat> VacatedSince(BallotBox vote) => Vacated.Values.Where(seat => vote.Ballots.ContainsKey(seat.Seat.Holder.Value));

    /// <summary>Each filled seat once: one that was vacated after its ballot stands in the place of its successor.</summary>
    public IEnumerable<MeetingSeat> SeatsIn(BallotBox vote) =>
        Seats.Values.Where(seat => !(vote.Successors.TryGetValue(seat.Seat.Holder, out var before) && Find(before) is null)).Concat(VacatedSince(vote));

    public MeetingSeat? Find(MemberId seat) => seat.Value is { } key ? Seats.GetValueOrDefault(key) : null;

    /// <summary>Whether who sits there entered what is recorded of a seat, or who keeps the roll did in their name.</summary>
    public EnteredBy EntryOf(MemberId seat, ActorName by) =>
        Find(seat)?.Occupant is { } occupant ? EntryFor(occupant, by) : EnteredBy.Themselves;

    /// <inheritdoc cref="EntryOf" />
    public EnteredBy EntryFor(MemberId member, ActorName by) => by.Member == member ? EnteredBy.Themselves : by.Member == Presiding ? EnteredBy.Chair : EnteredBy.Clerk;

    /// <summary>The seat that someone occupies now, checked in or stepped out.</summary>
    public MeetingSeat? Of(MemberId member) => Occupancy.Of(Seats).SeatOf(member);

    /// <summary>Someone's recusal from an item, if they take no part in it: an interest is a person's, wherever they sit.</summary>
    public Recusal? RecusalOf(MemberId member, int item) => member.Value is { } key ? Recusals.GetValueOrDefault(key)?.GetValueOrDefault(item) : null;

    /// <summary>The item has ended, or a vote decided something on it without them: that is not undone.</summary>
    public bool Stands(Recusal recusal, int item) => Finished.Contains(item) || Results.Skip(recusal.Votes).Any(done => done is { Voided: null, Why.IsDecided: true } && done.Motion.IsOn(item));

    /// <summary>Who sits there takes no part in an item.</summary>
    public bool IsRecused(MemberId seat, int? item) => Find(seat) is { } now && IsRecused(now, item);

    /// <inheritdoc cref="IsRecused(MemberId, int?)" />
    public bool IsRecused(MeetingSeat seat, int? item) => !Recusals.IsEmpty && item is { } at && seat.Occupant is { } sits && RecusalOf(sits, at) is not null;

    /// <summary>Takes no part in what is at hand. The consent calendar is many items: who is recused from one of them takes part in the others, and is counted so item by item.</summary>
    public bool IsOut(MemberId seat) => Find(seat) is { } now && IsOut(now);

    /// <inheritdoc cref="IsOut(MemberId)" />
    public bool IsOut(MeetingSeat seat) => Floor.Item is not { Kind: ItemKind.Consent } && IsRecused(seat, Item);

    /// <summary>Someone is recused from the item at hand, and another sits in the seat for it.</summary>
    public bool IsKeptOut(MeetingSeat seat, MemberId member) => seat.Attendance == Attendance.Present && seat.Occupant != member && IsOut(seat with { Occupant = member });

    /// <summary>Is present, and takes part in the item at hand.</summary>
    public bool TakesPart(MeetingSeat seat) => seat.Attendance == Attendance.Present && !IsOut(seat);

    /// <summary>Seats that are present, without those who take no part in the item at hand.</summary>
    public IEnumerable<MeetingSeat> Taking => Seats.Values.Where(TakesPart);

    /// <summary>Seats that count in a vote: who takes part, and whose ballot stands though they have left since.</summary>
    public IEnumerable<MeetingSeat> Voting(BallotBox vote) => SeatsIn(vote).Where(seat => !IsOut(vote.CastBy(seat)) && (seat.Attendance == Attendance.Present || vote.Ballots.ContainsKey(seat.Seat.Holder.Value)));

    /// <summary>It is to be taken up another time: the body has tabled the item and done nothing on it since, or there was no quorum for it, by itself or when the rest of its calendar was decided.</summary>
    public bool IsPutOff(int item) => Finished.Contains(item)
        && (WithoutQuorum.Contains(item)
            || Results.LastOrDefault(done => done.Stands && done.Motion.IsOn(item) && Parliamentarian.Disposes(this, done.Motion.Kind))?.Apart.Any(apart => apart.Item == item && !apart.Why.IsDecided) == true
            || Results.LastOrDefault(done => done.Motion.Item == item || done.Motion.Covers.Contains(item)) is { Motion.Kind: MotionKind.Table, Voided: null, Why.Outcome: VoteOutcome.Adopted });

    /// <summary>How many take part.</summary>
    public int Attending => Occupancy.Of(Seats).Present - RecusedNow.Count();

    /// <summary>Whether one of those who take part is remote.</summary>
    public bool HasRemote => Occupancy.Of(Seats).Remote > RecusedNow.Count(seat => seat.IsRemote);

    /// <summary>Cities vote here, one vote each (bylaws; DOMAIN §3): one whose council has named no delegate is absent and a member all the same, not a vacant seat.</summary>
    public bool IsByCity => Occupancy.Of(Seats).IsByCity;

    /// <summary>The members of the body: filled seats, or the member cities.</summary>
    public int Filled => Seats.Count + (IsByCity ? Vacancies : 0);

    /// <summary>With the vacant ones.</summary>
    public int AllSeats => Seats.Count + Vacancies;

    public int QuorumNeeded => Rules.Quorum.Needed(AllSeats, Filled);

    public bool HasQuorum => Attending >= QuorumNeeded;

    /// <summary>A vote is open that can't go on with so few. One to recess or adjourn can.</summary>
    public bool HasLostQuorumInVote => Vote is { } vote && vote.Rule.Quorum != QuorumRule.NotAsked && !HasQuorum;

    /// <summary>There would be a quorum for another item: only who is recused from this one is missing.</summary>
    public bool LacksOnlyRecused => !HasQuorum && Occupancy.Of(Seats).Present >= QuorumNeeded;

    /// <summary>Seats that are present but take no part in the item at hand.</summary>
    private IEnumerable<MeetingSeat> RecusedNow => Recusals.Keys.Select(member => Of(new MemberId(member))).OfType<MeetingSeat>()
        .Where(seat => seat.Attendance == Attendance.Present && IsOut(seat));

    /// <summary>The motion that is taken next.</summary>
    public StatedMotion? Top => Motions is [.., var top] ? top : null;
}

/// <summary>A seat on the roll, who sits in it, and how they are named.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.seat")]
public sealed record MeetingSeat(RollSeat Seat, Attendance Attendance, bool IsRemote, MemberId? Occupant, Byline? Name)
{
    /// <summary>How the seat is called on the roll: who sits there, or (where cities vote) the city and then by whom; null before they checked in.</summary>
    public string? Called => Name is { City: { } city } of && Seat.By is { IsCity: true } ? $"{city} ({of.Name ?? of.Office})" : Name?.DisplayName;
}

/// <summary>Who entered what a member said: they did, or another in their name.</summary>
[GenerateSerializer, Alias("meetings.state.entered-by")]
public enum EnteredBy
{
    Themselves = 0,
    Clerk = 1,
    Chair = 2,
}

/// <summary>A person's recusal from an item: how they were called then, and how many votes had ended.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.recusal")]
public sealed record Recusal(string Name, int Votes);

/// <summary>Someone who named an interest in an item when it was under way already.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.late-recusal")]
public sealed record LateRecusal(MemberId Member, string Name, int Item, string Interest);

/// <summary>Someone on the list. Seconds: a time of their own, where they have one.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.speaker")]
public sealed record ListedSpeaker(int Speaker, MemberId? Seat, string Name, string Affiliation, Side Side, int? Seconds)
{
    [Id(6)]
    public EnteredBy Entered { get; init; }
}

/// <summary>How often and how long someone has spoken, together.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.spoken")]
public sealed record SpeakingTime(MemberId? Seat, string Name, string Affiliation, int Speeches, int Seconds);

/// <summary>Who has the floor, since when, for how long.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.speech")]
public sealed record Speech(ListedSpeaker Speaker, DateTimeOffset Since, int Seconds);

/// <summary>A motion that is pending. Wording counts its words' changes from 1.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.motion")]
public sealed record StatedMotion(int Motion, int? Item, MemberId Mover, MotionKind Kind, MotionWords Words, int Wording, MemberId? Second, ImmutableArray<int> Covers)
{
    /// <summary>Who moved it, as the seat was called then, and by whom it was entered, if by another.</summary>
    [Id(8)]
    public string MovedBy { get; init; } = "";

    /// <summary>Likewise; empty without a second.</summary>
    [Id(9)]
    public string SecondedBy { get; init; } = "";

    /// <summary>Made on this item, or on a consent calendar with it.</summary>
    public bool IsOn(int item) => Item == item || Covers.Contains(item);
}

[GenerateSerializer, Immutable, Alias("meetings.state.point")]
public sealed record RaisedPoint(MemberId Seat, string Words)
{
    [Id(2)]
    public EnteredBy Entered { get; init; }
}

/// <summary>The chair's last ruling, which may be appealed until other business.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.ruling")]
public sealed record ChairsRuling(string Words, bool IsWellTaken, string Reason)
{
    /// <summary>What it put in order, if it did: reversed, it is not any more.</summary>
    [Id(3)]
    public Move? PutInOrder { get; init; }
}

/// <summary>The vote that stands open, on these words of the motion, with the ballots by seat.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.vote")]
public sealed record BallotBox(
    int Vote, int Motion, VoteMethod Method, VotingRule Rule, ImmutableSortedDictionary<string, Choice> Ballots,
    ImmutableSortedDictionary<string, Silence> Silent, CountedHands? Hands, int Wording, DateTimeOffset Opened)
{
    /// <summary>How long the window for objections has waited in all, without the waiting under way.</summary>
    [Id(30)]
    public TimeSpan Waited { get; init; }

    /// <summary>Since when the window for objections waits; null when it runs.</summary>
    [Id(31)]
    public DateTimeOffset? WaitsSince { get; init; }

    /// <summary>Seats that asked for more time, the last one last; each once a vote.</summary>
    [Id(32)]
    public ImmutableArray<MemberId> AskedForTime { get; init; } = [];

    /// <summary>When the clock of a roll call reminds; null without one.</summary>
    [Id(33)]
    public DateTimeOffset? RemindAt { get; init; }

    /// <summary>Seats that were called once and did not answer, the last one last.</summary>
    [Id(34)]
    public ImmutableArray<MemberId> Unanswered { get; init; } = [];

    /// <summary>Who cast the ballot of a seat in which another has sat down since: it stands, and the newcomer may change it.</summary>
    [Id(35)]
    public ImmutableSortedDictionary<string, MeetingSeat> Former { get; init; } = ImmutableSortedDictionary.Create<string, MeetingSeat>(StringComparer.Ordinal);

    /// <summary>Seats whose ballots were entered by another, or from paper: until the vote is closed they can be taken out again.</summary>
    [Id(36)]
    public ImmutableHashSet<MemberId> Entered { get; init; } = [];

    /// <summary>What was cast last in a seat by whoever sits there themselves: it counts again when what was entered in its place is taken out.</summary>
    [Id(37)]
    public ImmutableSortedDictionary<string, Choice> Own { get; init; } = ImmutableSortedDictionary.Create<string, Choice>(StringComparer.Ordinal);

    /// <summary>Seats filled during this vote, each with the one before it whose ballot stands: a seat votes once.</summary>
    [Id(38)]
    public ImmutableDictionary<MemberId, MemberId> Successors { get; init; } = ImmutableDictionary<MemberId, MemberId>.Empty;

    /// <summary>It has a ballot, or a word why not.</summary>
    public bool HasAnswered(MemberId seat) => Ballots.ContainsKey(seat.Value) || Silent.ContainsKey(seat.Value);

    /// <summary>A seat as it was when its ballot was cast; as it is, where nobody else has sat down in it since.</summary>
    public MeetingSeat CastBy(MeetingSeat seat) => Former.GetValueOrDefault(seat.Seat.Holder.Value, seat);

    /// <summary>When it was taken on paper, if it was: its ballots are entered from the sheet.</summary>
    [Id(9)]
    public DateTimeOffset? TakenOnPaper { get; init; }

    /// <summary>When objections to unanimous consent can no more be made, if the window does not wait.</summary>
    public DateTimeOffset WindowEnds(int seconds) => Opened.AddSeconds(seconds) + Waited;
}

[GenerateSerializer, Immutable, Alias("meetings.state.hands")]
public sealed record CountedHands(int Yes, int No, int Abstain);

/// <summary>A vote that was closed or voided (with a reason). Motions: what was pending when it was put, to which a voided vote goes back.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.vote-done")]
public sealed record VoteDone(BallotBox Vote, StatedMotion Motion, Derivation? Why, string? Voided, bool IsReconsidered, ImmutableArray<StatedMotion> Motions)
{
    /// <summary>Items of a consent calendar that came out apart from the rest.</summary>
    [Id(6)]
    public ImmutableArray<ItemOutcome> Apart { get; init; } = [];

    /// <summary>Stands: neither voided nor taken up again.</summary>
    public bool Stands => Voided is null && !IsReconsidered;
}
