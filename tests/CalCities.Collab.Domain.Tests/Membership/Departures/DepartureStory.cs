using CalCities.Collab.Applications;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using static CalCities.Collab.Members.DepartureLeague;

namespace CalCities.Collab.Members;

/// <summary>Officials are suspended, leave and come back at random, while terms begin and elections run.</summary>
internal sealed class DepartureStory(int seed, bool tellsSuspensions = true)
{
    public const string Gained = "A suspended official gained a seat or office", Elected = "A suspended official was declared elected";

    private readonly Random random = new(seed);
    private readonly DepartureLeague league = new(tellsSuspensions);
    private readonly HashSet<MemberId> suspended = [], left = [];

    public HashSet<string> Faults { get; } = new(StringComparer.Ordinal);

    /// <summary>The rare turns that this story took.</summary>
    public HashSet<string> Turns { get; } = new(StringComparer.Ordinal);

    public DepartureStory Play(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            var before = suspended.ToDictionary(member => member, league.Held);
            var restored = Step(Officials[random.Next(Officials.Length)]);
            foreach (var (member, held) in before.Where(one => one.Key != restored))
                Check(league.Held(member).Except(held, StringComparer.Ordinal).All(line => IsStepDown(line, held)), Gained);
            Check(left.All(member => league.Held(member).Count == 0), "Someone who left still holds something");
        }

        return this;
    }

    private static bool IsStepDown(string line, List<string> held) =>
        held.Contains(line.Replace($"{Role.Member}", $"{Role.Chair}", StringComparison.Ordinal), StringComparer.Ordinal);

    private void Check(bool holds, string fault)
    {
        if (!holds)
            Faults.Add(fault);
    }

    /// <summary>Returns whose leaving it undid, if anyone's.</summary>
    private MemberId? Step(MemberId who)
    {
        switch (random.Next(14))
        {
            case 0:
                league.Suspend(who);
                suspended.Add(who);
                break;
            case 1:
                Leave(who);
                break;
            case 2 or 3:
                ComeBack(who);
                return who;
            case 4 or 5:
                league.Appoint(who, random.Next(4) == 0 ? Role.Chair : Role.Member, nextTerm: random.Next(3) > 0);
                break;
            case 6:
                league.Send(Division, new GroupCommand.FillSeat(who, Role.Member));
                league.Send(Division, new GroupCommand.NameSecretary(who));
                break;
            case 7:
                var applicant = new GroupCommand.SeatApplicant(new RoundId("round"), who, Role.Member, Appointer.President, false);
                league.Hub.Send(Committee.Stream, applicant, By.Rule);
                break;
            case 8:
                BeginTerm();
                break;
            case 9:
                CallTheAssemblysRoll();
                break;
            default:
                GoOnWithElection(who);
                break;
        }

        return null;
    }

    private void Leave(MemberId who)
    {
        var held = league.Held(who);
        var isMistake = !left.Contains(who) && random.Next(3) == 0;
        league.Leave(who);
        Check(!NominationRules.Withdrawable(league.Election, who).Any(), "Someone who left is still a candidate");
        if (!isMistake)
        {
            suspended.Add(who);
            left.Add(who);
            return;
        }

        Turns.Add("a mistake is undone");
        Assert.Null(league.Send(who, new MemberCommand.UndoLeaving()));
        Check(league.Held(who).SequenceEqual(held, StringComparer.Ordinal), "Undo didn't give everything back");
        Check(league.Account(who) is Member.Suspended == suspended.Contains(who), "Undo changed an earlier suspension");
    }

    private void ComeBack(MemberId who)
    {
        if (left.Remove(who) && random.Next(2) == 0)
            Assert.Null(league.Send(who, new MemberCommand.UndoLeaving()));
        Assert.Null(league.Send(who, new MemberCommand.Reinstate()));
        suspended.Remove(who);
    }

    private void BeginTerm()
    {
        var named = league.Group(Committee).NextSeats.Keys.Select(member => new MemberId(member)).ToList();
        var told = league.Told(GroupNotices.PassedOver).Count();
        league.BeginTerm();
        var passedOver = named.Count(suspended.Contains);
        if (passedOver > 0)
            Turns.Add("a term begins with someone suspended");
        Check(league.Told(GroupNotices.PassedOver).Count() == told + passedOver, "Someone was left off a term without a word");
        Check(named.Except(suspended).All(one => league.Group(Committee).Seats.ContainsKey(one.Value)), "A new member wasn't seated");
    }

    private void CallTheAssemblysRoll()
    {
        var meeting = league.OpenRoll(GroupId.Assembly);
        var roll = league.SessionOf(meeting).Roll;
        Check(roll.AllSeats == CityNames.Length, "The roll doesn't count each city once");
        foreach (var city in CityNames)
        {
            var by = Appointer.Of(IdOf(city));
            var named = league.Group(GroupId.Assembly).Seats.Where(seat => seat.Value.By == by).ToList();
            var hasNoDelegate = !named.Exists(seat => seat.Value.Counts);
            var requests = league.Told(GroupNotices.NoDelegate).Count(tell => tell.Notice.Key == $"no-delegate/{IdOf(city)}");
            Check(requests == (hasNoDelegate ? 1 : 0), "A city's clerk isn't told whether it has a delegate");
            if (named.Select(seat => new MemberId(seat.Key)).Except(suspended).ToList() is not [.., var comes])
                continue;
            if (hasNoDelegate)
                Turns.Add("a city has only alternates");
            var seat = roll.Seats.Values.SingleOrDefault(one => one.Seat.By == by);
            var checkIn = new MeetingCommand.CheckIn(seat?.Holder ?? comes, comes, IsRemote: false);
            Check(league.Hub.Send(meeting.Stream, checkIn, league.Person(comes)) is null, "A city dropped off the roll");
        }

        Assert.Null(league.Hub.Send(meeting.Stream, new MeetingCommand.CloseRoll(), Clerk));
    }

    /// <summary>One step at a time, so that a candidate can be suspended or leave between any two.</summary>
    private void GoOnWithElection(MemberId who)
    {
        var election = league.Election;
        var round = election.Rounds.Length;
        if (election.Plan is null || election.Report is not null)
        {
            league.SeatWinners();
            league.PlanElection();
        }
        else if (election.Current is { State: RoundState.Closed })
        {
            Declare(new ElectionCommand.Declare(round));
        }
        else if (election.Current is { } open)
        {
            foreach (var voter in Officials.Except(suspended))
                league.Send(new ElectionCommand.Cast(round, [[open.Races[0].Candidates[0]]], null), league.Person(voter));
            league.Send(new ElectionCommand.Close(round), Staff);
        }
        else if (election.Unopposed().IsEmpty)
        {
            league.Send(new ElectionCommand.Nominate(0, who, IsSlate: true), Staff);
            league.Send(new ElectionCommand.Accept(league.Election.Nominees.Length, ""), Staff);
        }
        else if (random.Next(2) == 0)
        {
            league.Hub.WaitUntil(OfficeRules.AcclaimFrom(election));
            Declare(new ElectionCommand.Acclaim(election.Unopposed()));
        }
        else
        {
            league.Send(new ElectionCommand.Open(round + 1, null, []), Staff);
        }
    }

    /// <summary>Staff give up on an election that can't be declared.</summary>
    private void Declare(ElectionCommand command)
    {
        var refusal = league.Send(command, Staff);
        var winners = league.Election.Nominees.Where(one => one.State == NomineeState.Elected).Select(one => one.Member);
        Check(!winners.Any(suspended.Contains), Elected);
        if (refusal is null)
            return;
        if (refusal.Code.EndsWith("Suspended", StringComparison.Ordinal))
            Turns.Add("a winner is suspended");
        foreach (var officer in new[] { Staff, Clerk })
            league.Send(new ElectionCommand.VoidRound(league.Election.Rounds.Length, "Nobody can be declared."), officer);
        league.Send(new ElectionCommand.EndEarly(), Staff);
    }
}
