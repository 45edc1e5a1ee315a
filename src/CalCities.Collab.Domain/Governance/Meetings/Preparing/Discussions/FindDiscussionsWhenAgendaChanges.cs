namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// An item without a discussion gets one when it is added or changed, when the agenda is posted and when the roll opens. Nothing that
/// a member writes sets this off. It covers the whole log, since earlier releases recorded none.
/// </summary>
public sealed class FindDiscussionsWhenAgendaChanges : IPolicy<MeetingEvent, MeetingCommand>
{
    public static string Name => "find-discussions-when-agenda-changes";

    public static bool CoversWholeLog => true;

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<MeetingEvent> recorded)
    {
        if (recorded.Event is MeetingEvent.AgendaPosted or MeetingEvent.RollOpened)
            return [new(recorded.Stream, new MeetingCommand.FindDiscussions(Item: null))];
        var item = recorded.Event switch
        {
            MeetingEvent.ItemAdded e => e.Item,
            MeetingEvent.ItemChanged e => e.Item,
            MeetingEvent.ItemTakenOver e => e.Item,
            _ => null,
        };
        if (item is null || (item.Text.Bill is null && item.Sources().IsEmpty))
            return [];
        return [new(recorded.Stream, new MeetingCommand.FindDiscussions(item.Item))];
    }
}
