using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

public sealed class StaffClerkTests
{
    [Fact]
    public void A_staff_member_does_a_clerks_work_in_the_group_that_has_her_as_its_clerk_and_in_no_other()
    {
        (FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> Meeting, MeetingCommand Command)[] work =
        [
            (Posted, new OpenRoll(Eq)),
            (RollOpen, new CheckIn(Ana.Member, Ana.Member, false)),
            (OnSb54, Moves(Ana, MotionKind.Main, SupportIt)),
            (VoteOpen, Votes(Ana, Choice.No)),
            (InSession, new ListStaff("Policy Analyst")),
        ];

        Assert.All(work, one =>
        {
            Assert.Null(one.Meeting.RefusalOf(ClerkOf(Eq), one.Command));
            Assert.NotNull(one.Meeting.RefusalOf(ClerkOf(new("housing")), one.Command));
        });
    }

    private static Actor.Person ClerkOf(GroupId group) => Staff with { Profile = Staff.Profile with { Seats = [new(group, Role.Clerk)] } };
}
