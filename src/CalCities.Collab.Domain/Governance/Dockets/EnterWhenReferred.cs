using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Dockets;

/// <summary>An item that one body refers to another waits for that one's next agenda, until the vote that referred it is voided.</summary>
public sealed class EnterWhenReferred : IPolicy<MeetingEvent, DocketCommand>
{
    public static string Name => "enter-docket-when-referred";

    public static ImmutableArray<PolicyCommand<DocketCommand>> When(Recorded<MeetingEvent> recorded)
    {
        return recorded.Event switch
        {
            MeetingEvent.ItemSent { To.Meeting: null } e =>
                [new(DocketId.Of(e.To.Group).Stream, new DocketCommand.Enter(SourceOf(e.Item), e.Item.Text) { From = e.Group })],
            MeetingEvent.ItemRecalled { From.Meeting: null } e =>
                [new(DocketId.Of(e.From.Group).Stream, new DocketCommand.Withdraw(SourceOf(e.Item), Withdrawn(e.Item.Text)))],
            _ => [],
        };

        string SourceOf(AgendaItem item) => $"referred:{recorded.Stream.Key}:{item.Item}";
    }

    private static ItemText Withdrawn(ItemText item) =>
        item with { Title = $"{item.Title}, referral withdrawn", Referral = null, Resolution = null };
}
