namespace CalCities.Collab.Groups;

public sealed record GroupMeeting(GroupId Group, DateTimeOffset Starts);

/// <summary>Tells the directory of groups when they meet.</summary>
public interface IGroupSchedule
{
    /// <summary>Today's meetings and later ones, the next first.</summary>
    Task<IEnumerable<GroupMeeting>> Coming(CancellationToken cancel);
}
