using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What holds in any meeting, whatever its rules and however its seats change.</summary>
public sealed class RandomMeetingTests
{
    [Fact]
    public void Each_result_counts_every_seat_and_nobody_twice_and_takes_effect_as_the_rules_of_order_say()
    {
        var closed = 0;
        for (var seed = 0; closed < Effort.Of(everyday: 50, gate: 300, full: 15_000); seed++)
        {
            var (meeting, pendingAt) = (new RandomMeeting(seed), new Dictionary<int, MotionKind[]>());
            for (var act = 0; act < 600 && !meeting.HasEnded; act++)
            {
                var ((command, context), before) = (meeting.Next(), meeting.View.Session);
                var events = MeetingDecider.Decide(meeting.View.State, command, context).Events;
                foreach (var happened in events)
                    meeting.Record(happened, context);
                if (events is not [MeetingEvent.VoteClosed { Why: var why, Vote: var vote }, ..] || meeting.HasEnded)
                    continue;
                closed++;
                var voters = why.Portions.Where(portion => portion.Vote is SeatVote.Yes or SeatVote.No or SeatVote.Abstain);
                Assert.Distinct(voters.SelectMany(portion => portion.Names), StringComparer.Ordinal);
                Assert.Equal((seed, before!.Roll.AllSeats), (seed, why.Count.Seats + (why.IsByVoice ? why.QuorumPresent : 0)));
                var expected = Course.Closed(Parliamentarian.RulesOf(before), SituationOf(before), why.Outcome);
                // The model has no memory, so it brings back only a main motion. A substitute comes back with all that was under it.
                pendingAt[vote] = [.. SituationOf(before).Motions.Select(motion => motion.Kind)];
                var after = meeting.View.Session!;
                if (Decisions.ReopenedBy(after, after.Results[^1]) is { Motion.Kind: MotionKind.Substitute, Vote.Vote: var again })
                    expected = expected with { Motions = [.. pendingAt[again].Select(kind => expected.Top! with { Kind = kind })] };
                Assert.Equal((seed, Pending(expected)), (seed, Pending(SituationOf(after))));
            }
        }
    }

    private static Situation SituationOf(Session session) => Parliamentarian.SituationOf(session, Move.Of(Act.Vote));

    private static string Pending(Situation now) =>
        Kinds.Write(new { now.Session, now.Item, now.Motions, now.Vote, now.Nominations, now.RulesSuspended });
}
