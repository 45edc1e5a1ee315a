using CalCities.Collab.Dockets;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>What the docket places, the meeting's agenda takes up.</summary>
public sealed class AddItemWhenPlaced : IPolicy<DocketEvent, MeetingCommand>
{
    public static string Name => "add-item-when-placed";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<DocketEvent> recorded) =>
        recorded.Event switch
        {
            DocketEvent.Placed e => [new(e.Meeting.Stream, new MeetingCommand.AddItem(e.Item) { Source = e.Source })],
            DocketEvent.Withdrawn e => [new(e.Meeting.Stream, new MeetingCommand.ReviseItem(e.Source, e.Item))],
            DocketEvent.TakenOff e => [new(e.Meeting.Stream, new MeetingCommand.RemovePlacedItem(e.Source))],
            DocketEvent.Outdated { IsResult: true } e =>
                [new(e.Meeting.Stream, new MeetingCommand.NoteChangedSource(e.Source, e.Item.Bill, e.Item.Title))],
            _ => [],
        };
}
