using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Several acts of a meeting in one step.</summary>
internal static class MeetingSteps
{
    /// <summary>Entered by the clerk with its second.</summary>
    public static FakeMeeting WithMotion(this FakeMeeting meeting, MeetingCommand.MakeMotion motion) =>
        meeting.Do(Clerk, motion with { SecondedBy = motion.Seat == Ben.Member ? Cal.Member : Ben.Member });

    /// <summary>The pending motion is put to a roll call in which all vote alike, and the chair closes it.</summary>
    public static FakeMeeting.Decided VotedBy(this FakeMeeting meeting, Choice choice)
    {
        var (motion, vote) = (meeting.Now().Top!, meeting.Now().Votes.LastVote + 1);
        return meeting.Do(Chair, new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall))
            .AllVote(vote, motion.Wording, [.. Seated.Select(person => (person, choice))])
            .When(new MeetingCommand.CloseVote(vote), Chair);
    }

    /// <summary>What the last result means, as the room and the minutes say it.</summary>
    public static string Meaning(this FakeMeeting meeting) =>
        MotionEffects.Meaning(meeting.Plan(), meeting.Now(), meeting.Now().Results[^1]);
}
