using System.Text.Json.Serialization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Where a motion to refer or postpone sends its item. Name: as it read when the motion was made.</summary>
public sealed record Destination(GroupId Group, string Name)
{
    /// <summary>The later meeting of a postponement. A referral has none: it waits on the group's docket.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MeetingId? Meeting { get; init; }
}
