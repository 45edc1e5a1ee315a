using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>What is broadcast to an audience, in random meetings under random rules.</summary>
public sealed class MeetingAudienceTests
{
    [Fact]
    public void An_audience_gets_only_ballots_that_each_of_its_people_may_see_and_no_news_of_a_hidden_one()
    {
        var (hidden, byVoters) = (0, 0);
        for (var seed = 0; hidden < Effort.Of(everyday: 20, gate: 200, full: 5_000) || byVoters < Effort.Of(2, 20, 20); seed++)
        {
            var meeting = new RandomMeeting(seed);
            for (var act = 0; act < 400 && !meeting.HasEnded; act++)
            {
                var (command, context) = meeting.Next();
                foreach (var happened in MeetingDecider.Decide(meeting.View.State, command, context).Events)
                {
                    var before = MeetingVisibility.For(MeetingAudience.Members, meeting.View);
                    meeting.Record(happened, context);
                    byVoters += CheckEachPerson(meeting.View);
                    if (happened is not MeetingEvent.Voted || meeting.View.Session!.Rules.Tally == TallyPolicy.Live)
                        continue;
                    hidden++;
                    var after = MeetingVisibility.For(MeetingAudience.Members, meeting.View);
                    Assert.Equal((seed, true, before.LastNonTallyVersion), (seed, after.IsTallyHidden, after.LastNonTallyVersion));
                    Assert.Equal(BallotsIn(before), BallotsIn(after));
                    Assert.Same(after, MeetingVisibility.For(MeetingAudience.Public, meeting.View));
                }
            }
        }
    }

    /// <summary>Returns how many of them are in the audience of those who have voted.</summary>
    private static int CheckEachPerson(MeetingView view)
    {
        var voters = 0;
        foreach (var viewer in Everyone.OfType<Actor.Person>().Select(person => new Viewer(person.Member, person.Profile)))
        {
            var (own, audience) = (MeetingVisibility.For(viewer, view), MeetingVisibility.AudienceOf(viewer, view));
            Assert.Equal(own is null, audience is null);
            if (audience is not { } one)
                continue;
            Assert.Subset(BallotsIn(own!), BallotsIn(MeetingVisibility.For(one, view)));
            Assert.Equal(own!.IsTallyHidden, MeetingVisibility.For(one, view).IsTallyHidden);
            voters += one == MeetingAudience.Voters ? 1 : 0;
        }

        return voters;
    }

    private static HashSet<(int Vote, string Seat, Choice Choice)> BallotsIn(MeetingView view) =>
    [
        .. view.Ballots.SelectMany(vote => vote.Value.Select(ballot => (vote.Key, ballot.Key, ballot.Value.Choice))),
        .. view.Session?.Vote?.Ballots.Select(ballot => (view.Session.Vote.Vote, ballot.Key, ballot.Value)) ?? [],
    ];
}
