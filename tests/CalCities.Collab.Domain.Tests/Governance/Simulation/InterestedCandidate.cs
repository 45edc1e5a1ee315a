using CalCities.Collab.Elections;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Elections.ElectionMeeting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Simulation;

/// <summary>The vice chair stands for treasurer. She, the chair and the clerk try any command, before and after the adjournment.</summary>
internal sealed class InterestedCandidate(int seed)
{
    private readonly Random random = new(seed);
    private readonly ElectionMeeting room = new ElectionMeeting().Nominating(FloorSteps.AsTreasurer, Vice, Winner);
    private readonly List<string> story = [];

    public int ClosedVotes => room.View.Session?.Results.Count(done => done is { Why: not null, Motion.Elects: not null }) ?? 0;

    public int RefusedAsCandidate { get; private set; }

    private AnyMeetingCommand Make => new(random, room.View, room.Hub.Now) { Seats = [.. Holders.Select(who => new MemberId(who))] };

    public void Play()
    {
        for (var step = 0; step < 90 && room.View.Session is not null; step++)
        {
            if (step == 65)
                Send(Chair, new Adjourn());
            var command = random.Next(4) == 0 ? Make.Of(Pick(AnyMeetingCommand.Kinds)) : Onward();
            _ = Send(Vice, command) || Send(Pick(Chair, Clerk), command) || Send(Clerk, command);
        }

        if (room.View.Session is { } session)
        {
            CheckStatements(session);
            CheckAttendance(session);
        }
    }

    private MeetingCommand Onward() => room.View.Session! switch
    {
        _ when !room.View.Plan!.Minutes.Proposed.IsEmpty && random.Next(2) == 0 => Make.Of<ConfirmCorrection>(),
        _ when !room.View.IsSitting || random.Next(5) == 0 =>
            Make.Of(Pick(typeof(ProposeCorrection), typeof(ProposeCorrection), typeof(Leave))),
        { Vote.Method: VoteMethod.RollCall } when room.View.Awaited is [var seat, ..] => Make.Of<EnterBallot>() with { Seat = seat },
        { Vote: { Method: VoteMethod.HandCount, Hands: null } vote } session => Hands(vote.Vote, session.Attending),
        { Vote: not null } => Make.Of(Pick(typeof(CloseVote), typeof(CloseVote), typeof(DeclareVoiceVote), typeof(CheckIn))),
        { Top: { } motion } => new OpenVote(motion.Motion, Pick(VoteMethod.HandCount, VoteMethod.RollCall, VoteMethod.Voice)),
        { Business.Election: { } election } session when election.NextIn(session) is { } next && !election.IsDecidedIn(session) =>
            new PutCandidate(next.Member),
        { Item: null } => new CallItem(1),
        _ => new OpenNominations(FloorSteps.AsTreasurer),
    };

    private EnterHands Hands(int vote, int present)
    {
        var yes = random.Next(present);
        return new(vote, yes, present - yes, 0);
    }

    private bool Send(string who, MeetingCommand command)
    {
        var (before, isCandidate) = (Election(), room.View.Session?.Business.Elections.Any(one => one.HasCandidate(new(Vice))) == true);
        var proposer = command is ConfirmCorrection c
            ? room.View.Plan!.Minutes.Proposed.GetValueOrDefault(c.Proposal)?.Proposal.Member
            : null;
        var refusal = room.Try(who, command);
        if (refusal == FloorElectionRefusals.OwnElection || refusal == FloorElectionRefusals.CorrectsOwnElection)
            RefusedAsCandidate++;
        if (refusal is not null)
            return false;
        story.Add($"{who}: {command.GetType().Name} {Kinds.Write(command)}");
        var isHers = isCandidate && (who == Vice || proposer?.Value == Vice);
        Check(!isHers || before.SequenceEqual(Election(), StringComparer.Ordinal), "A candidate changed a count of her own election.");
        return true;
    }

    private List<string> Election() =>
    [
        .. from done in room.View.Session?.Results ?? []
           where done.Motion.Elects is not null
           select $"{done.Motion.Elects!.Member} {done.Why?.Count} {done.Why?.Outcome} {done.Voided}",
    ];

    /// <summary>No member but the three pressed anything, so each step in another's name must be in that member's statement.</summary>
    private void CheckStatements(Session session)
    {
        var entered = from step in room.Meeting.Journal.Steps
                      let member = step.Event switch
                      {
                          MeetingEvent.Nominated e => e.Seat,
                          MeetingEvent.NominationSeconded e => e.Seat,
                          MeetingEvent.NominationAnswered e => e.Member,
                          _ => (MemberId?)null,
                      }
                      where member is { } named && named != step.Actor.Member
                      select (step, member!.Value);
        foreach (var (step, member) in entered)
        {
            var entry = room.View.StatementOf(member)
                .Find(one => one.Key.StartsWith($"{step.Version}-meetings.nominat", StringComparison.Ordinal));
            Check(entry is not null, $"The statement of {member} lacks line {step.Version}.");
            Check(CorrectableSteps.CanBeStruck(step.Event), $"Line {step.Version} can’t be corrected.");
            Check(room.Try(member.Value, new DisputeEntry(entry!.Key, MemberSays.NeverHappened, null))
                is null or { Code: "DisputedAlready" },
                $"{member} can’t dispute line {step.Version}.");
        }

        if (!room.View.IsSitting)
            Check(room.Group.Officers.SequenceEqual(OfficerHandover.WinnersOf(session).Select(won => won.Officer)),
                "The group has another treasurer.");
    }

    private void CheckAttendance(Session session)
    {
        var attended = room.View.Attendance.Count(seat => seat.Name is not null);
        foreach (var done in session.Results.Where(done => done.Why is not null))
            Check(done.Why!.Count.Voted <= attended, $"Vote {done.Vote.Vote} has more votes than the {attended} who attended.");
    }

    private void Check(bool holds, string fault)
    {
        if (!holds)
            throw new InvalidOperationException($"{fault}\n{string.Join('\n', story)}");
    }

    private T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
}
