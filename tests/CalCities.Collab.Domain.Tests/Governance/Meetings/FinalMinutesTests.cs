using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Final minutes are a stored text.</summary>
public sealed class FinalMinutesTests
{
    private const string Stored = "Words that the hub would not write today.";

    private static readonly MinutesDocument Text = new("Minutes", [], [new(new(1), MinutesBlockKind.Paragraph, [new(Stored)])], []);
    private static readonly ApproveMinutes Approval = new(new("july"), 1, Eq, "July", Starts);
    private static readonly ApproveMinutes Amendment = new(new("august"), 1, Eq, "August", Starts) { AsCorrected = true };
    private static readonly FakeMeeting Over = InSession.Do(Chair, new Adjourn()).Knowing(InSession.Stream, new WrittenMinutes(Text));
    private static readonly FakeMeeting Approved = Over.Do(By.Rule, Approval);

    [Fact]
    public void They_read_as_stored_until_a_vote_reopens_them()
    {
        var stored = Approved.When(StoreAfter(Approved), By.Rule).ThenRecorded(new MeetingEvent.MinutesStored(Text));

        Assert.Equal([Stored], ActionMinutesTests.Read(stored.Do(Clerk, new PublishMinutes(false))));
        Assert.Equal(ActionMinutesTests.Read(Over), ActionMinutesTests.Read(stored.Do(By.Rule, new UndoApproval(Approval.In, 1))));
        Assert.Equal(ActionMinutesTests.Read(Over), ActionMinutesTests.Read(stored.Do(By.Rule, Amendment)));
    }

    [Fact]
    public void A_text_that_was_written_before_an_amendment_is_not_stored_after_it()
    {
        var reopened = Approved.Do(By.Rule, Amendment);
        var amended = reopened.Do(Clerk, new FinishCorrections());

        reopened.When(StoreAfter(Approved), By.Rule).ThenNothing();
        amended.When(StoreAfter(Approved), By.Rule).ThenNothing();
        amended.When(StoreAfter(amended), By.Rule).ThenRecorded(new MeetingEvent.MinutesStored(Text));
    }

    [Fact]
    public void Only_the_hub_stores_them_and_never_in_place_of_a_log_that_was_approved()
    {
        var asLog = Over.GivenBy(By.Rule, new MeetingEvent.MinutesApproved(Approval.In, 1, "July", Starts, 0));

        Approved.When(StoreAfter(Approved), Clerk).ThenRefused(MeetingRefusals.OnlyTheHub);
        asLog.When(StoreAfter(asLog), By.Rule).ThenNothing();
    }

    private static MeetingCommand StoreAfter(FakeMeeting meeting) => StoreMinutesWhenFinal.When(meeting.Log[^1]).Single().Command;
}
