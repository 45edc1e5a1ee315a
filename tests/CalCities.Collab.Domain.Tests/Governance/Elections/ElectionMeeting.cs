using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Simulation;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Elections;

/// <summary>
/// A caucus of seven in session, with the real deciders, policies and notice rules. The chair, the vice chair and Lodi want Lodi as
/// treasurer, and the other four want Davis. People go by their cities. Elections are hosted here, and all else in the hub.
/// </summary>
internal sealed class ElectionMeeting
{
    public const string Chair = "ojai", Vice = "indio", Loser = "lodi", Winner = "davis", Clerk = "clerk", Staff = "staff";

    public static readonly GroupId Caucus = new("caucus");
    public static readonly MeetingId Annual = new("annual");
    public static readonly ImmutableArray<string> Friends = [Chair, Vice, Loser], Opponents = [Winner, "chico", "biggs", "colusa"];

    /// <summary>Each alternate's holder.</summary>
    public static readonly ImmutableSortedDictionary<string, string> Alternates =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal).Add("arcata", "chico").Add("fresno", "biggs");

    public static readonly ImmutableArray<string> Holders = [.. Friends, .. Opponents], Voters = [.. Holders, .. Alternates.Keys];

    public static readonly ElectionPlan Treasurer = new(
        Caucus, "Treasurer", [new("Treasurer", 1, Role.Member)], null, false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false,
        null, Annual, []);

    private readonly Dictionary<StreamId, (Election State, int Version)> elections = [];
    private readonly Dictionary<string, Deadline<ElectionCommand>> due = new(StringComparer.Ordinal);

    /// <param name="alternate">Sits from the start, for a holder who stays away.</param>
    /// <param name="secretary">Is named before the meeting.</param>
    public ElectionMeeting(string? alternate = null, string? secretary = null)
    {
        Hub = new(stream => stream.Type == new MemberId(Chair).Stream.Type
            ? new MemberFact(PersonOf(stream.Key).Profile)
            : elections.TryGetValue(stream, out var hosted) ? ElectionDecider.GetFact(hosted.State) : null);
        GroupCommand[] founding =
        [
            new GroupCommand.Found("Caucus", GroupKind.Caucus, ""), new GroupCommand.Allot(Appointer.President, Holders.Length),
            new GroupCommand.SetRules(BodyRules.OfTheLeague with { AllowsVoiceVote = true, ObjectionSeconds = 0 }),
            .. Voters.Select(who => new GroupCommand.Appoint(
                new(who), RoleOf(who), Appointer.President, Alternates.TryGetValue(who, out var holder) ? new(holder) : null, false)),
        ];
        if (secretary is not null)
            founding = [.. founding, new GroupCommand.NameSecretary(new(secretary))];
        foreach (var command in founding)
            Assert.Null(Hub.Send(Caucus.Stream, command, PersonOf(Staff)));
        var starts = By.Start.AddDays(7);
        Do(Clerk, new MeetingCommand.Schedule(Caucus, "Annual meeting", false, starts, MeetingPast.Hall));
        Do(Clerk, new MeetingCommand.AddItem(MeetingPast.Item(ItemKind.Action, "Election of officers")));
        Do(Clerk, new MeetingCommand.PostAgenda());
        Hub.WaitUntil(starts);
        Do(Clerk, new MeetingCommand.OpenRoll(Caucus));
        foreach (var holder in Holders)
        {
            var who = alternate is not null && Alternates[alternate] == holder ? alternate : holder;
            Do(who, new MeetingCommand.CheckIn(new(holder), new(who), false));
        }

        Do(Chair, new MeetingCommand.CallToOrder());
    }

    public SimulatedHub Hub { get; }

    /// <summary>The latest one that was planned, which gets all commands.</summary>
    public ElectionId Id { get; private set; }

    public Election Election => elections.GetValueOrDefault(Id.Stream).State ?? Election.Unplanned;

    public MeetingView View => Hub.View<MeetingView, MeetingEvent>(Annual.Stream);

    public Meeting Meeting => View.State;

    public GroupFact Group => (GroupFact)Hub.FactOf(Caucus.Stream)!;

    public List<string> Minutes => [.. ActionMinutes.Of(View, new Dictionary<MemberId, Byline>()).Select(block => block.Text)];

    /// <summary>What all elections have recorded, with the notices that each event gave.</summary>
    public List<(Recorded<ElectionEvent> Recorded, NoticeAction.Notify[] Told)> Log { get; } = [];

    /// <summary>The treasurer once the meeting's winners have taken office.</summary>
    public string? Seated => OfficerHandover.WinnersOf(View.Session!).Select(won => won.Officer).Concat(Group.Officers)
        .FirstOrDefault(one => string.Equals(one.Title, "Treasurer", StringComparison.OrdinalIgnoreCase))?.Member.Value;

    /// <summary>As the page that opens a round lists them.</summary>
    public ImmutableArray<string> Present => Meeting is Meeting.Sitting { Session.Roll: var roll }
        ? [.. roll.Seats.Values.Where(seat => seat.IsPresent).Select(seat => seat.Holder.Value)]
        : [];

    public static string CandidateOf(string who) => Friends.Contains(who, StringComparer.Ordinal) ? Loser : Winner;

    public static string SeatOf(string who) => Alternates.GetValueOrDefault(who, who);

    public static Actor.Person PersonOf(string who) => new(new(who), who switch
    {
        Clerk => new Profile("Committee Clerk", null, Duty.Clerk, []),
        Staff => new Profile("Legislative Advocate", null, Duty.Staff, []),
        _ => new Profile("Mayor", char.ToUpperInvariant(who[0]) + who[1..], Duty.None, [new Seat(Caucus, RoleOf(who))]),
    });

    public static bool Reaches(Audience audience, string who) => audience switch
    {
        Audience.Listed list => list.Entries.Contains(who, StringComparer.Ordinal),
        Audience.Union both => Reaches(both.Left, who) || Reaches(both.Right, who),
        Audience.Difference rest => Reaches(rest.Left, who) && !Reaches(rest.Right, who),
        _ => audience == Audiences.SeatsOf(Caucus) && Voters.Contains(who, StringComparer.Ordinal),
    };

    /// <summary>The sentences of one type that someone has been told.</summary>
    public string[] Told(string who, NoticeType type) =>
    [
        .. from step in Log
           from told in step.Told
           where told.Notice.Type == type && Reaches(told.To, who) && (told.IncludesActor || step.Recorded.Actor.Member?.Value != who)
           select told.Notice.Sentence,
    ];

    public Refusal? Try(string who, MeetingCommand command) => Hub.Send(
        Annual.Stream, command, AsNow(who),
            command is MeetingCommand.OpenNominations or MeetingCommand.PutCandidate ? VotesBeside(null) : null);

    public Refusal? Try(string who, ElectionCommand command) => Send(Id.Stream, command, PersonOf(who));

    public void Do(string who, MeetingCommand command) => Assert.Null(Try(who, command));

    public void Do(string who, ElectionCommand command) => Assert.Null(Try(who, command));

    /// <summary>What the answer would be. Nothing is recorded.</summary>
    public Refusal? Validate(string who, ElectionCommand command) => Decide(Id.Stream, command, PersonOf(who)).Refusal;

    /// <summary>A new election, in which the candidates stand. A refused one is forgotten.</summary>
    public void Plan(ElectionPlan plan, params string[] candidates)
    {
        var id = new ElectionId(Invariant($"election-{elections.Count}"));
        if (Send(id.Stream, new ElectionCommand.Plan(plan), PersonOf(Chair)) is not null)
            return;
        Id = id;
        foreach (var candidate in candidates)
            Do(candidate, new ElectionCommand.Nominate(0, new(candidate), false));
    }

    public ElectionCommand.Open Opening() => new(Election.Rounds.Length + 1, null, Present);

    /// <summary>For a candidate in the open round. It is blank if she doesn't stand.</summary>
    public ElectionCommand.Cast BallotFor(string candidate) => new(
        Election.Rounds.Length,
        [[.. (Election.Current?.Races[0].Candidates ?? []).Where(number => Election.Find(number)!.Member.Value == candidate)]], null);

    /// <summary>The chair proposes a correction, and the clerk confirms it.</summary>
    public Refusal? Correct(RecordCorrection fact, string proposer = Chair, string confirmer = Clerk) =>
        Try(proposer, new MeetingCommand.ProposeCorrection(fact, "The record was wrong.")) ?? ConfirmLast(confirmer);

    public Refusal? ConfirmLast(string who)
    {
        var (number, proposed) = View.Plan!.Minutes.Proposed.Last();
        var (preview, refusal) = CorrectionRules.Preview(View, proposed.Proposal, AsNow(who), Hub.Now);
        return refusal ?? Try(who, new MeetingCommand.ConfirmCorrection(number, preview!.Corrected.Results.Length));
    }

    /// <summary>The line of the last such step.</summary>
    public long LineOf<TStep>(Func<TStep, bool>? isIt = null) where TStep : MeetingEvent =>
        Meeting.Journal.Steps.Last(step => step.Event is TStep found && (isIt?.Invoke(found) ?? true)).Version;

    public void Wait(TimeSpan time)
    {
        var until = Hub.Now + time;
        foreach (var deadline in due.Values.Where(one => one.At <= until).OrderBy(one => one.At).ToList())
        {
            due.Remove(deadline.Key);
            Hub.WaitUntil(deadline.At);
            if (deadline.Command is { } next)
                Send(next.To, next.Command, By.Rule);
        }

        Hub.WaitUntil(until);
    }

    private static Role RoleOf(string who) =>
        who switch { Chair => Role.Chair, Vice => Role.ViceChair, _ => Alternates.ContainsKey(who) ? Role.Alternate : Role.Member };

    /// <summary>With the facts that the dispatcher reads, and what its check tells of the other elections.</summary>
    private Decision<ElectionEvent> Decide(StreamId to, ElectionCommand command, Actor by)
    {
        var state = elections.GetValueOrDefault(to).State ?? Election.Unplanned;
        var needs = ((ICommand)command).Needs.AddRange(ElectionDecider.GetFact(state)?.Parents() ?? []);
        List<KnownFact> facts = [.. needs.Select(stream => new KnownFact(stream, 1, Hub.FactOf(stream)))];
        if (command is ElectionCommand.Open or ElectionCommand.Acclaim or ElectionCommand.Plan)
            facts.Add(new(to, 0, new EarlierVotes([.. VotesBeside(to).Votes, .. ((MeetingFact)Hub.FactOf(Annual.Stream)!).ElectionVotes])));
        return ElectionDecider.Decide(state, command, new(by, Hub.Now, [.. facts]) { To = to });
    }

    private EarlierVotes VotesBeside(StreamId? own)
    {
        var noted = Hub.LogOf(Caucus.Stream).Select(step => step.Event).OfType<GroupEvent.ElectionNoted>();
        var others = noted.Select(one => one.Election.Stream).Distinct().Where(stream => stream != own);
        return EarlierVotes.In(others.Select(stream => elections[stream].State));
    }

    /// <summary>With the office that they hold now.</summary>
    private Actor.Person AsNow(string who)
    {
        var person = PersonOf(who);
        if (Group.Seats.GetValueOrDefault(who) is not { } held)
            return person;
        var seat = new Seat(Caucus, held.Role) { IsSecretary = Group.Secretary?.Value == who };
        return person with { Profile = person.Profile with { Seats = [seat] } };
    }

    private Refusal? Send(StreamId to, ElectionCommand command, Actor by)
    {
        Hub.WaitUntil(Hub.Now.AddSeconds(1));
        var (decision, first) = (Decide(to, command, by), Log.Count);
        foreach (var (part, happened) in decision.Events.Index())
        {
            var (state, version) = elections.GetValueOrDefault(to, (Election.Unplanned, 0));
            var id = new CommandId(Invariant($"election-command-{first}"));
            var recorded = new Recorded<ElectionEvent>(to, version + 1, Log.Count + 1, id, part, by.NameInLog, Hub.Now, happened);
            elections[to] = (state = ElectionDecider.Fold(state, recorded), version + 1);
            Log.Add((recorded, [.. ElectionNotices.When(recorded, state).OfType<NoticeAction.Notify>()]));
        }

        foreach (var (recorded, _) in Log[first..])
            RunPolicies(recorded);
        return decision.Refusal;
    }

    /// <summary>Every term here begins at once.</summary>
    private void RunPolicies(Recorded<ElectionEvent> recorded)
    {
        var seating = SeatWhenElected.When(recorded).Select(deadline => deadline.Command!);
        foreach (var next in NoteElectionWhenPlannedOrEnded.When(recorded).Concat(seating))
            Hub.Send(next.To, next.Command, By.Rule);
        foreach (var next in ReportWhenElected.When(recorded))
            Hub.Send(next.To, next.Command, By.Rule);
        foreach (var deadline in CloseWhenTimeIsUp.When(recorded))
            due[deadline.Key] = deadline;
    }
}
