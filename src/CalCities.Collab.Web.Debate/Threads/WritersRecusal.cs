using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>Finds out before a member sends anything that a recusal keeps her out of a discussion.</summary>
public static class WritersRecusal
{
    /// <summary>What she would be told if she posted now; null if nothing. Unless the group is meeting, it takes one call.</summary>
    public static async Task<Refusal?> Find(IGrainFactory grains, MemberId writer, ThreadId id, GroupId group)
    {
        var sitting = (await grains.FactOf(group))?.Sitting ?? [];
        foreach (var meeting in sitting)
        {
            var known = await grains.GrainOf(meeting.Stream).GetFact();
            if (known.Fact is not MeetingSessionFact room || !room.Recusals.Any(item => item.Members.Contains(writer)))
                continue;
            if (await grains.FactOf(id) is not { } thread)
                return null;
            if (RecusedWriters.ValidateWriter(writer, id, thread, meeting.Stream, room) is { } recused)
                return recused;
        }

        return null;
    }
}
