using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Who can be the second person that voiding a vote needs. Nobody enters that for someone else.</summary>
public sealed class VoidRights : IRights
{
    public static readonly Right Agree = new("someone else has asked to void the vote", MeetingRights.Move.May, VoidRefusals.NotInTheRoom,
        "meetings.agree-to-void")
    { Never = MeetingRights.TakePart.Never };

    public static ImmutableArray<Right> Rows { get; } = [Agree];

    public static bool MayAgree(Actor.Person person, GroupId group, Session session) =>
        Agree.Allows(MeetingRights.To(person, group, session.Roll.SeatOf(person.Member), session));
}
