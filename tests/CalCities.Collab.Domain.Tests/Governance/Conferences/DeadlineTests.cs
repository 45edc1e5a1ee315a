using CalCities.Collab.Meetings;
using CalCities.Collab.Simulation;

namespace CalCities.Collab.Conferences;

/// <summary>The committee meets on day 69 and the Assembly on day 70. Resolutions are due on day 60, and petitions on day 68.</summary>
public sealed class DeadlineTests
{
    private readonly League league = new();

    private ConferencePlan Plan => league.Conference.Plan!;

    [Fact]
    public void Each_deadline_keeps_its_distance_from_its_meeting_and_staff_are_told_the_latest()
    {
        Move(Plan.AssemblyMeeting, days: 14);
        Assert.Equal((Day(60), Day(82)), (DeadlineRules.LastDayOf(Plan), California.Day(Plan.SignBy)));

        Move(Plan.CommitteeMeeting, days: 14);
        Assert.Equal((Day(74), Day(82)), (DeadlineRules.LastDayOf(Plan), California.Day(Plan.SignBy)));

        var told = Assert.Single(league.Hub.Notices, one => one.Notice.Key == "deadlines").Notice.Sentence;
        Assert.Contains($"Resolutions are due {California.DateAndTime(DeadlineRules.SubmitBy(Day(74)))}", told, StringComparison.Ordinal);
    }

    [Fact]
    public void A_slip_in_a_date_that_is_put_right_leaves_the_deadlines_as_they_were()
    {
        Move(Plan.CommitteeMeeting, days: 30);
        Assert.Equal(Plan.SignBy, Plan.SubmitBy);

        Move(Plan.CommitteeMeeting, days: -30);
        Assert.Equal((Day(60), Day(68)), (DeadlineRules.LastDayOf(Plan), California.Day(Plan.SignBy)));
    }

    [Fact]
    public void They_move_even_if_the_clerk_has_removed_the_conferences_item()
    {
        Send(Plan.AssemblyMeeting, new MeetingCommand.RemoveItem(1));

        Move(Plan.AssemblyMeeting, days: -1);

        Assert.Equal(Day(67), California.Day(Plan.SignBy));
    }

    [Fact]
    public void Another_room_or_a_meeting_that_is_no_longer_the_conferences_moves_nothing()
    {
        var before = Plan;
        var meeting = league.View(Plan.AssemblyMeeting).Plan!;

        Send(Plan.AssemblyMeeting, new MeetingCommand.Rearrange(meeting.Title, meeting.Starts, meeting.Place with { Room = "Ballroom" }));

        Assert.Equal(before, Plan);
        SomeConference.Planned.When(new ConferenceCommand.FollowMeeting(new("other"), By.Start), By.Rule).ThenNothing();
    }

    [Fact]
    public void A_referral_asks_before_it_replaces_a_colleagues() =>
        SomeConference.Referred.AsksBeforeReplacing("eq; rt", SomeConference.Staff,
            seen => new ConferenceCommand.Refer(1, 1, [SomeConference.Eq]) { Replaces = seen });

    private static DateOnly Day(int days) => California.Day(By.Start.AddDays(days));

    private void Move(MeetingId id, int days)
    {
        var meeting = league.View(id).Plan!;
        Send(id, new MeetingCommand.Rearrange(meeting.Title, meeting.Starts.AddDays(days), meeting.Place));
    }

    private void Send(MeetingId id, MeetingCommand command) => Assert.Null(league.Hub.Send(id.Stream, command, SomeConference.Staff));
}
