using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What holds in any meeting in which ballots are corrected.</summary>
public sealed class RandomCorrectionTests
{
    [Fact]
    public void No_correction_leaves_a_false_result_standing_in_the_meeting_or_outside_it()
    {
        var late = 0;
        for (var seed = 0; late < Effort.Of(everyday: 10, gate: 60, full: 3_000); seed++)
        {
            var (meeting, told) = (new RandomMeeting(seed), new Told());
            for (var act = 0; act < 600 && !meeting.HasEnded; act++)
            {
                var (command, given) = meeting.Next();
                var events = MeetingDecider.Decide(meeting.View.State, command, given).Events;
                foreach (var happened in events)
                    told.Note(meeting.Record(happened, given).Event, meeting.View);
                if (events is not [.., MeetingEvent.BallotCorrected corrected])
                    continue;
                late += events.OfType<MeetingEvent.BusinessReopened>().Count();
                Assert.Equal((seed, ""), (seed, told.WhatIsFalse(meeting.View, corrected.Vote)));
            }
        }
    }

    /// <summary>What a meeting has announced and told other streams, kept from its events alone.</summary>
    private sealed class Told
    {
        private readonly Dictionary<int, Session> beforeClose = [];
        private readonly Dictionary<int, string> announced = [];
        private readonly Dictionary<(int Motion, int Item), ResolutionStanding> positions = [];
        private readonly HashSet<int> sent = [];
        private readonly HashSet<(int Vote, int Item)> approvals = [];
        private Session? last;

        public void Note(MeetingEvent happened, MeetingView view)
        {
            switch (happened)
            {
                case MeetingEvent.VoteClosed e:
                    (beforeClose[e.Vote], announced[e.Vote]) = (last!, OutcomesOf(view.Session!.Results[^1]));
                    break;
                case MeetingEvent.Resolved e:
                    foreach (var on in e.On)
                        positions[(e.Motion, on.Item)] = on.Standing;
                    break;
                case MeetingEvent.ItemSent e:
                    sent.Add(e.Vote);
                    break;
                case MeetingEvent.ItemRecalled e:
                    sent.Remove(e.Vote);
                    break;
                case MeetingEvent.MinutesAdopted e:
                    approvals.Add((e.Vote, e.Item));
                    break;
                case MeetingEvent.AdoptionUndone e:
                    approvals.Remove((e.Vote, e.Item));
                    break;
            }

            last = view.Session;
        }

        /// <summary>Empty if nothing is.</summary>
        public string WhatIsFalse(MeetingView view, int vote)
        {
            var results = view.Session!.Results;
            var done = results.Single(one => one.Vote.Vote == vote);
            var voided = results.Where(one => one.Voided is not null).Select(one => one.Vote.Vote).ToHashSet();
            if (Kinds.Write(done.Why!) != Kinds.Write(Teller.WhyOf(beforeClose[vote], done.Vote)))
                return "the count";
            if (done.Vote.Ballots.Any(cast => view.BallotOf(vote, new(cast.Key))!.Choice != cast.Value))
                return "a ballot that pages show";
            if (done.Voided is null && OutcomesOf(done) != announced[vote])
                return "the result";
            if (voided.Overlaps(sent) || voided.Overlaps(approvals.Select(approval => approval.Vote)))
                return "a referral, or an approval of minutes";
            var adopted = positions.Where(position => position.Value == ResolutionStanding.Adopted).Select(position => position.Key.Motion);
            if (adopted.Any(motion => !results.Any(one => one is { Stands: true, IsAdopted: true } && one.Motion.Motion == motion)))
                return "a position";
            return "";
        }

        private static string OutcomesOf(VoteDone done) =>
            string.Join(' ', done.Apart.Select(apart => apart.Why.Outcome).Prepend(done.Why!.Outcome));
    }
}
