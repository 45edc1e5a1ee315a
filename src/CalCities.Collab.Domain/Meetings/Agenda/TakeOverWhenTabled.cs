using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>When an item is tabled to a later meeting, it comes onto that one's agenda.</summary>
public sealed class TakeOverWhenTabled : IPolicy<MeetingEvent, MeetingCommand>
{
    public static string Name => "take-over-when-tabled";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<MeetingEvent> recorded) =>
        recorded.Event is MeetingEvent.ItemTabled e
            ? [new(e.To.Stream, new MeetingCommand.TakeOver(new MeetingId(recorded.Stream.Key), e.Item, e.By))]
            : [];
}
