using CalCities.Collab.Threads;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Taking part in a meeting by typing.</summary>
public sealed class WrittenDebateTests
{
    [Fact]
    public void A_member_says_that_she_cannot_be_heard_at_any_time_until_she_takes_it_back_or_leaves()
    {
        var report = new ReportAudio(Ana.Member, CanBeHeard: false);

        Assert.All([RollOpen.Do(Ana, new CheckIn(Ana.Member, Ana.Member, true)), OnSb54, VoteOpen], meeting =>
        {
            var unheard = meeting.Do(Ana, report);
            Assert.Equal(Ana.Member, Assert.Single(unheard.Now().Speakers.Unheard));
            unheard.When(report, Ana).ThenNothing();
            Assert.Empty(unheard.Do(Ana, report with { CanBeHeard = true }).Now().Speakers.Unheard);
            Assert.Empty(unheard.Do(Ana, new Leave(Ana.Member)).Now().Speakers.Unheard);
        });
        OnSb54.When(report, Ben).ThenRefused(MeetingRefusals.NotYourSeat);
        Assert.Null(((ICommand)report).ConversationTopicIn(OnSb54.Stream, MeetingDecider.GetFact(OnSb54.Do(Chair, new Recess()).State)));
    }

    [Fact]
    public void A_post_is_marked_only_while_its_groups_meeting_is_in_session_and_refused_from_a_recused_member()
    {
        var recused = OnSb54.Do(Ana, new Recuse(Ana.Member, 4, "I own a landfill"));

        Assert.True(IsMarked(Post(OnSb54, Ana)));
        Assert.True(IsMarked(Post(recused, Ben)));
        Assert.False(IsMarked(Post(Posted, Ana)));
        Assert.False(IsMarked(Post(InSession.Do(Chair, new Adjourn()), Ana)));
        Assert.Equal(ThreadRefusals.Recused("Solid waste"), Post(recused, Ana).Refusal);

        static bool IsMarked(Decision<ThreadEvent> decision) => decision.Events.OfType<ThreadEvent.Posted>().Single().IsDuringMeeting;
    }

    private static Decision<ThreadEvent> Post(FakeMeeting meeting, Actor.Person by) =>
        new FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>(new ThreadId("waste").Stream)
            .Knowing(Eq.Stream, EqGroup).Knowing(Sb54.Stream, new Bills.BillFact("SB 54", "Solid waste"))
            .Knowing(meeting.Stream, MeetingDecider.GetFact(meeting.State)!)
            .When(new ThreadCommand.Open(Eq, Sb54, "Solid waste", Readers.GroupOnly), Chair).After
            .When(new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Who pays?", []) { During = MeetingId.Of(meeting.Stream) }, by)
            .Decision;
}
