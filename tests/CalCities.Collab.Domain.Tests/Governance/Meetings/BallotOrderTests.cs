using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using Stories = PressStories<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Her last press is her ballot, in whatever order her presses and the clerk's entries arrive.</summary>
public sealed class BallotOrderTests
{
    [Fact]
    public void Her_last_choice_stands_or_she_is_asked()
    {
        var stories = new Stories(VoteOpen, [Own("phone"), Own("laptop"), Aloud("clerk"), Aloud("clerk's tablet")])
        {
            Choices = 3,
            Standing = log => (int?)log.Select(recorded => recorded.Event).OfType<MeetingEvent.Voted>().LastOrDefault()?.Choice,
        };

        stories.Check();
    }

    [Fact]
    public void The_same_ballot_again_keeps_its_receipt_and_adds_no_line_to_the_log()
    {
        var voted = VoteOpen.Do(Ana, Votes(Ana, Choice.No));

        var again = voted.When(Votes(Ana, Choice.No) with { KnownAtPress = new(0, []) }, Ana)
            .ThenRecorded(new MeetingEvent.BallotRepeated(1, Ana.Member));

        var (before, after) = (ViewOf(voted.Log), ViewOf(again.Log));
        Assert.Equal(before.BallotOf(1, Ana.Member)!.Receipt, after.BallotOf(1, Ana.Member)!.Receipt);
        Assert.Equal(before.Record.Count, after.Record.Count);

        MeetingView ViewOf(IEnumerable<Recorded<MeetingEvent>> log) => log.Aggregate(MeetingView.Blank(voted.Stream), MeetingView.Fold);
    }

    private static Stories.Device Own(string name) => new(name, Ana,
        (meeting, _) => ((Meeting.Sitting)meeting).Session.Votes.HistoryOf(Ana.Member).Count,
        (choice, knew) => Votes(Ana, (Choice)choice) with { KnownAtPress = knew, IsOwn = true });

    private static Stories.Device Aloud(string name) => new(name, Clerk, (_, version) => version,
        (choice, knew) => new MeetingCommand.EnterBallot(1, Ana.Member, (Choice)choice, 1, Replaces: true) { KnownAtPress = knew });
}
