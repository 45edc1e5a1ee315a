using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Front;

/// <summary>The directory of groups shows the same dates as the public pages.</summary>
internal sealed class PublicSchedule(MeetingQueries meetings, TimeProvider clock) : IGroupSchedule
{
    public async Task<IEnumerable<GroupMeeting>> Coming(CancellationToken cancel) =>
        PublicMeeting.Coming(await meetings.Current(cancel), clock.GetUtcNow()).Select(one => new GroupMeeting(one.Group, one.Starts));
}
