using System.Collections.Immutable;
using CalCities.Collab.Elections;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Groups;

/// <summary>The winners of an election take office when the day of their term begins, or at once.</summary>
public sealed class SeatWhenElected : IDeadline<ElectionEvent, GroupCommand>
{
    public static string Name => "seat-when-elected";

    public static ImmutableArray<Deadline<GroupCommand>> When(Recorded<ElectionEvent> recorded)
    {
        if (recorded.Event is not ElectionEvent.Finished { Officers.IsEmpty: false } e)
            return [];
        var at = e.TermBegins is { } day ? California.At(day, TimeOnly.MinValue) : recorded.Time;
        return [new(recorded.Stream.Key, at, new(e.Group.Stream, new GroupCommand.SeatElected(new(recorded.Stream.Key), e.Officers)))];
    }
}
