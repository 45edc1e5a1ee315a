using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class ReadyWordsTests
{
    private static IEnumerable<string> Names(FakeMeeting meeting) => ReadyWords.Of(meeting.Plan(), meeting.Now()).Select(ready => ready.Name);

    [Fact]
    public void On_a_bill_they_are_the_staff_recommendation_and_the_plain_positions() =>
        Assert.Equal(["Move the staff recommendation: Support", "Oppose", "Watch", "No position"],
            Names(InSession.Do(Clerk, new MeetingCommand.ChangeItem(4, Item(Voting.ItemKind.Action, "Solid waste", Sb54) with { Recommends = SupportIt })).Do(Chair, new MeetingCommand.CallItem(4))));

    [Fact]
    public void On_the_consent_calendar_it_is_adopted_and_other_matters_are_approved_or_someone_is_elected()
    {
        Assert.Empty(Names(InSession));
        Assert.Equal(["Adopt the consent calendar"], Names(InSession.Do(Chair, new MeetingCommand.CallItem(3))));
        var late = InSession.Do(Chair, new MeetingCommand.CallItem(5));
        Assert.Equal(["Approve ‘A late matter’ as presented"], Names(late));
        Assert.Equal(["Elect The Mayor of Ojai"], Names(late.Given(
            new MeetingEvent.NominationsOpened(), new MeetingEvent.Nominated(Ana.Member, "The Mayor of Ojai"),
            new MeetingEvent.NominationsClosed())));
    }
}
