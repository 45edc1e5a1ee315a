using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Notices;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class MeetingNoticesTests
{
    private const string Body = "(seats/eq and followers/group/eq) except (muted/eq among seats/eq)";

    private static readonly FakeMeeting Adopted =
        VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1));

    [Fact]
    public void An_agenda_is_told_to_seats_that_have_not_muted_the_group_and_to_its_followers() =>
        Assert.Equal([$"tell {Body}: The agenda for “June meeting” is posted and ready to read."],
            After<MeetingEvent.AgendaPosted>(Posted));

    [Fact]
    public void A_result_names_its_item_and_is_withdrawn_when_the_vote_is_voided()
    {
        var title = Adopted.Plan().Find(4)!.Text.Title;
        Assert.Equal([$"tell {Body}: Environmental Quality recommended “Support” on SB 54, {title}.", "retract open-vote"],
            After<MeetingEvent.VoteClosed>(Adopted));
        Assert.Equal(["withdraw vote/1", "retract open-vote"],
            After<MeetingEvent.VoteVoided>(Adopted.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted"))));
    }

    [Fact]
    public void Whoever_voted_on_a_bill_has_taken_part_in_it()
    {
        var voters = string.Join(", ", Seated.Select(person => person.Member.Value).Order(StringComparer.Ordinal));
        Assert.Equal([$"{voters} join participants/{Sb54}"], After<MeetingEvent.Resolved>(Adopted));
    }

    [Fact]
    public void A_ballot_is_told_to_nobody() => Assert.Empty(After<MeetingEvent.Voted>(Adopted));

    private static string[] After<TKind>(FakeMeeting meeting) where TKind : MeetingEvent
    {
        var version = meeting.Log.Last(recorded => recorded.Event is TKind).Version;
        return NoticeLines.ActionsFor<MeetingNotices, MeetingEvent, MeetingView>(meeting.Log[..(int)version]).Lines();
    }
}
