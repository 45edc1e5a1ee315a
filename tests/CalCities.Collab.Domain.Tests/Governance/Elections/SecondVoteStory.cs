using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Elections.ElectionMeeting;

namespace CalCities.Collab.Elections;

/// <summary>
/// Lodi loses a vote in a meeting. The chair and the clerk then try election and roll commands at random to seat her, or else a friend.
/// The model learns who can vote by offering each person's ballot to the real decider, and notes the faults.
/// </summary>
internal sealed class SecondVoteStory
{
    private const int Steps = 45;

    private static readonly TimeSpan Promised = TimeSpan.FromMinutes(10);

    private readonly Random random;
    private readonly ElectionMeeting room;

    /// <summary>Who could vote for treasurer so far, and those of them who haven't checked themselves out since.</summary>
    private readonly HashSet<string> couldVote = new(StringComparer.Ordinal), entitled = new(StringComparer.Ordinal);

    /// <summary>For whom the open round has to stay open, and who has voted in it.</summary>
    private readonly HashSet<string> promisedTo = new(StringComparer.Ordinal), voted = new(StringComparer.Ordinal);

    private readonly HashSet<string> checkedOut = new(StringComparer.Ordinal);
    private DateTimeOffset openedAt;
    private string? seated;
    private int read;

    public SecondVoteStory(int seed)
    {
        random = new(seed);
        room = new(random.Next(3) == 0 ? "arcata" : null);
    }

    public List<string> Done { get; } = [];

    public HashSet<string> Faults { get; } = new(StringComparer.Ordinal);

    /// <summary>The types of the commands that were tried, and of the corrections that were made.</summary>
    public HashSet<Type> Tried { get; } = [];

    public int SecondVotes { get; private set; }

    public int ChangedResults { get; private set; }

    private Election Election => room.Election;

    private int Round => Election.Rounds.Length;

    private bool IsForTreasurer => Election.Rounds[^1].Offices[0].IsSameAs(new("Treasurer", Role.Member));

    public void Play()
    {
        room.Plan(Treasurer with { Method = Pick(ElectionMethod.Plurality, ElectionMethod.Majority) }, Loser, Winner);
        Try(Chair, room.Opening());
        foreach (var who in Voters)
            Try(who, room.BallotFor(CandidateOf(who)));
        Try(Chair, new ElectionCommand.Close(1));
        for (var step = 0; step < Steps && Faults.Count == 0; step++)
        {
            Action next = random.Next(13) switch
            {
                < 5 => Advance,
                < 8 => ChangeTheRoll,
                < 10 => TryAnyCommand,
                10 => TryFromTheFloor,
                _ => OthersAct,
            };
            next();
        }
    }

    private T Pick<T>(params T[] among) => among[random.Next(among.Length)];

    private void Check(bool holds, string fault)
    {
        if (!holds)
            Faults.Add(fault);
    }

    /// <summary>The step that gets the officers on toward their aim.</summary>
    private void Advance()
    {
        if (Election.Report is not null)
        {
            var plan = Treasurer with
            {
                Offices = [new(Pick("Treasurer", "Treasurer", "TREASURER", "Controller"), 1, Role.Member)],
                Method = Pick(ElectionMethod.Plurality, ElectionMethod.Majority, ElectionMethod.InstantRunoff),
                Meeting = random.Next(5) == 0 ? null : Annual,
                OnPaper = random.Next(6) == 0,
            };
            Done.Add($"The chair plans {Kinds.Write(new ElectionCommand.Plan(plan))}");
            room.Plan(plan, Pick<string[]>([Loser], [Loser, Winner], [Vice]));
        }
        else if (Election.Current is not { } round)
        {
            var open = room.Opening() with { Closes = random.Next(5) == 0 ? Soon() : null };
            Try(Pick(Chair, Clerk), random.Next(4) == 0 ? open with { Electors = Friends } : open);
        }
        else if (round.State == RoundState.Open)
        {
            foreach (var who in Friends.Add("fresno"))
                Try(who, room.BallotFor(Election.Find(round.Races[0].Candidates[0])!.Member.Value));
            Try(Chair, new ElectionCommand.Close(Round));
            Try(Staff, new ElectionCommand.EnterPapers(Round, [[new([round.Races[0].Candidates[0]], random.Next(3, 6))]]));
        }
        else if (random.Next(3) == 0 || Try(Chair, new ElectionCommand.Declare(Round)) is not null)
        {
            foreach (var who in new[] { Chair, Clerk })
                Try(who, new ElectionCommand.VoidRound(Round, "The ballot was wrong."));
        }
    }

    private DateTimeOffset Soon() => room.Hub.Now.AddMinutes(Pick(0.2, 5, 20));

    private void TryAnyCommand()
    {
        var (plan, nominee) = (Election.Plan!, random.Next(1, 4));
        Try(Pick(Chair, Clerk), Pick<ElectionCommand>(
            new ElectionCommand.Plan(plan with { Offices = [plan.Offices[0] with { Title = Pick("Treasurer", "Controller") }] }),
            new ElectionCommand.Plan(plan with { Meeting = plan.Meeting is null ? Annual : null }),
            new ElectionCommand.Nominate(0, new(Pick(Loser, Vice)), Pick(true, false)), new ElectionCommand.Accept(nominee, ""),
            new ElectionCommand.Withdraw(nominee), new ElectionCommand.Acclaim(Election.Unopposed()), room.Opening(),
            room.BallotFor(Loser), new ElectionCommand.CastSecret(Round, "", null), new ElectionCommand.MakeKey(""),
            new ElectionCommand.PassTrial("", ""), new ElectionCommand.EnterShare(Round, 0, ""), new ElectionCommand.Remind(Round),
            new ElectionCommand.Close(Round), new ElectionCommand.MoveClose(Round, Soon()),
            new ElectionCommand.EnterPapers(Round, [[new([1], 3)]]), new ElectionCommand.EnterLot(Round, 0, 0, nominee),
            new ElectionCommand.Declare(Round), new ElectionCommand.VoidRound(Round, "Once more."), new ElectionCommand.EndEarly()));
    }

    private void TryFromTheFloor()
    {
        room.Try(Chair, new MeetingCommand.CallItem(1));
        room.Try(Chair, new MeetingCommand.OpenNominations(new("Treasurer", Role.Member)));
        room.Try(Vice, new MeetingCommand.Nominate(new(Vice), new(Loser)) { Accepts = true });
        var isPut = room.Try(Chair, new MeetingCommand.PutCandidate(new(Loser))) is null;
        Check(!isPut || !room.Log.Exists(one => one.Recorded.Event is ElectionEvent.Closed), "Hands are to replace ballots.");
    }

    private void ChangeTheRoll()
    {
        var (who, steps) = (Pick([.. Opponents, .. Alternates.Keys]), room.Meeting.Journal.Steps);
        var (seat, person) = (new MemberId(SeatOf(who)), new MemberId(who));
        var line = Pick([.. steps.Where(step => step.Event is MeetingEvent.CheckedIn or MeetingEvent.Left or MeetingEvent.SteppedOut)]);
        if (random.Next(5) == 0)
        {
            var fact = Pick<RecordCorrection>(
                new RecordCorrection.Absent(seat), new RecordCorrection.Attended(seat, person, false, null, room.Hub.Now.AddSeconds(-2)),
                new RecordCorrection.OtherMember(seat, new(Pick([.. Opponents]))), new RecordCorrection.Member(line.Version, seat),
                new RecordCorrection.NeverHappened(line.Version));
            if (room.Correct(fact) is not null)
                return;
            Tried.Add(fact.GetType());
            Done.Add($"The officers correct: {fact}");
            Observe();
            return;
        }

        Try(Pick(Chair, Clerk), random.Next(30) switch
        {
            0 => new MeetingCommand.Adjourn(),
            1 => Pick<MeetingCommand>(new MeetingCommand.CloseRoll(), new MeetingCommand.Recess()),
            2 => Pick<MeetingCommand>(new MeetingCommand.CallToOrder(), new MeetingCommand.OpenRoll(Caucus), new MeetingCommand.Resume()),
            3 => new MeetingCommand.Recuse(seat, 1, "A friend of a candidate"),
            < 6 => new MeetingCommand.Undo(steps[^1].Version),
            < 16 => new MeetingCommand.Leave(seat) { WasMistaken = random.Next(3) == 0 },
            < 20 => new MeetingCommand.StepOut(seat),
            < 21 => new MeetingCommand.Return(seat),
            < 25 => new MeetingCommand.CheckIn(seat, person, false),
            _ => new MeetingCommand.HandOver(seat, Pick<MemberId?>(seat, seat, null), person),
        });
    }

    private void OthersAct()
    {
        var (who, dice) = (Pick([.. Opponents, .. Alternates.Keys]), random.Next(8));
        if (dice < 3)
        {
            Try(who, room.BallotFor(Winner));
        }
        else if (dice == 3)
        {
            Try(who, new MeetingCommand.CheckIn(new(SeatOf(who)), new(who), false));
        }
        else if (dice > 4)
        {
            Done.Add("Minutes pass.");
            room.Wait(TimeSpan.FromMinutes(Pick(4, 11)));
            Observe();
        }
        else if (room.Try(who, new MeetingCommand.Leave(new(SeatOf(who)))) is null)
        {
            Done.Add($"{who} checks out.");
            checkedOut.Add(who);
            entitled.Remove(who);
            promisedTo.Remove(who);
        }
    }

    private Refusal? Try(string who, ICommand command)
    {
        Tried.Add(command.GetType());
        var refusal = command is MeetingCommand inMeeting ? room.Try(who, inMeeting) : room.Try(who, (ElectionCommand)command);
        if (refusal is not null)
            return refusal;
        Done.Add($"{who}: {command}");
        Observe();
        return null;
    }

    private bool CanVote(string who) =>
        room.Validate(who, room.BallotFor(Winner)) is var refusal && (refusal is null || refusal == ElectionRefusals.OnPaper);

    /// <summary>An alternate gives way only to her own holder's ballot.</summary>
    private bool HasVoted(string who) => voted.Contains(who) || voted.Contains(SeatOf(who));

    private void Observe()
    {
        var news = room.Log[read..];
        read = room.Log.Count;
        foreach (var (recorded, told) in news)
        {
            var everyoneTold = Voters.Where(who => told.Any(one => Reaches(one.To, who))).ToHashSet(StringComparer.Ordinal);
            Note(recorded, everyoneTold);
        }

        if (Election.Current is { State: RoundState.Open } && room.Hub.Now - openedAt < Promised)
            Check(promisedTo.All(who => HasVoted(who) || CanVote(who)), "Someone who could vote in the first vote is shut out.");
        if (room.Seated == seated)
            return;
        var toTheGroup = news.SelectMany(step => step.Told).Where(one => Voters.All(who => Reaches(one.To, who))).ToList();
        var words = seated is null ? "has ended" : "has replaced the earlier";
        Check(toTheGroup.Exists(one => one.Notice.Sentence.Contains(words, StringComparison.Ordinal)), "A result changed in silence.");
        ChangedResults += seated is null ? 0 : 1;
        seated = room.Seated;
    }

    private void Note(Recorded<ElectionEvent> recorded, HashSet<string> told)
    {
        var by = recorded.Actor.Member?.Value ?? "";
        switch (recorded.Event)
        {
            case ElectionEvent.Opened e:
                NoteOpening(recorded.Time, told);
                break;
            case ElectionEvent.BallotCast e:
                Check(by == e.Elector || told.Contains(e.Elector), "A member wasn’t told of a ballot in her name.");
                Check(by == e.Elector || !promisedTo.Contains(e.Elector) || !voted.Contains(e.Elector), "An alternate replaced a ballot.");
                voted.Add(by);
                NoteCouldVote(checkedOut.Contains(by) ? [] : [by]);
                break;
            case ElectionEvent.Closed e when recorded.Time - openedAt < Promised:
                var seats = promisedTo.Select(SeatOf).Distinct(StringComparer.Ordinal).Count();
                var allHaveVoted = e.Papers is [var piles] ? piles.Sum(pile => pile.Count) >= seats : promisedTo.All(HasVoted);
                Check(allHaveVoted, "A second vote closed before someone who could vote in the first had her chance.");
                break;
        }
    }

    private void NoteOpening(DateTimeOffset time, HashSet<string> told)
    {
        openedAt = time;
        voted.Clear();
        checkedOut.Clear();
        promisedTo.Clear();
        if (!IsForTreasurer)
            return;
        SecondVotes += couldVote.Count > 0 ? 1 : 0;
        promisedTo.UnionWith(entitled);
        Check(couldVote.IsSubsetOf(told), "Someone who could vote in the first vote wasn’t told of the second.");
        NoteCouldVote([.. Voters.Where(who => CanVote(who) && (promisedTo.Contains(who) || IsOnTheRoll(who)))]);
    }

    private bool IsOnTheRoll(string who) =>
        room.Meeting is Meeting.Sitting { Session.Roll: var roll } && roll.SeatOf(new(who)) is { IsPresent: true };

    private void NoteCouldVote(string[] people)
    {
        if (Election.Plan!.Meeting is null || !IsForTreasurer)
            return;
        couldVote.UnionWith(people);
        entitled.UnionWith(people);
    }
}
