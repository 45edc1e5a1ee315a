using CalCities.Collab.Live;

namespace CalCities.Collab.Groups;

/// <summary>Lists and facts hold every seat. These cut them to what a group's visibility rule gives a viewer.</summary>
public static class VisibleSeats
{
    /// <summary>A list can be behind the group, so a caucus's row needs its seat in the view that the viewer was handed.</summary>
    public static ImmutableArray<RosterRow> Among(GroupView seen, ImmutableArray<RosterRow> rows) =>
        seen.Kind == GroupKind.Caucus ? rows.RemoveAll(row => !seen.Seats.ContainsKey(row.Member.Value)) : rows;

    /// <summary>A person's seats that a viewer may know of.</summary>
    /// <param name="whole">All of them, from the person's fact or a list.</param>
    public static async Task<ImmutableArray<VisibleSeat>> Of(
        MemberId person, IEnumerable<Seat> whole, LiveTopics topics, Viewer viewer, CancellationToken cancel)
    {
        List<VisibleSeat> visible = [];
        foreach (var seat in whole)
        {
            if (!seat.Group.KeepsOwnRecord())
            {
                visible.Add(new(seat, IsHidden: false));
                continue;
            }

            if ((await topics.Read(seat.Group, viewer, cancel)).View is not { } group)
                continue;
            if (group.Kind != GroupKind.Caucus || group.Seats.ContainsKey(person.Value))
                visible.Add(new(seat, group.Privacy.Hides(person)));
        }

        return [.. visible];
    }
}

/// <param name="IsHidden">Those outside its caucus don't see it.</param>
public sealed record VisibleSeat(Seat Seat, bool IsHidden);
