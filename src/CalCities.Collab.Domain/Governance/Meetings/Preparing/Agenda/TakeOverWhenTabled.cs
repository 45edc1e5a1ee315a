namespace CalCities.Collab.Meetings.Preparing;

/// <summary>An item that is tabled or postponed to a later meeting comes onto its agenda, and leaves it if that vote is voided.</summary>
public sealed class TakeOverWhenTabled : IPolicy<MeetingEvent, MeetingCommand>
{
    public static string Name => "take-over-when-tabled";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<MeetingEvent> recorded)
    {
        var from = new MeetingId(recorded.Stream.Key);
        return recorded.Event switch
        {
            MeetingEvent.ItemTabled e => [new(e.To.Stream, new MeetingCommand.TakeOver(from, e.Item, e.By))],
            MeetingEvent.ItemSent { To.Meeting: { } later } e =>
                [new(later.Stream, new MeetingCommand.TakeOver(from, e.Item, e.By) { IsPostponed = true })],
            MeetingEvent.ItemRecalled { From.Meeting: { } later } e => [new(later.Stream, HandBack(from, e.Item))],
            // In this policy, so that it never overtakes the item that carries the file.
            MeetingEvent.FileWithdrawn e =>
                [.. e.AlsoIn.Select(other => new PolicyCommand<MeetingCommand>(other.Stream, new MeetingCommand.WithdrawFile(e.Hash)))],
            _ => [],
        };
    }

    private static MeetingCommand.HandBack HandBack(MeetingId from, AgendaItem item) =>
        new(from, item.Item) { Motions = item.Text.Proposed, Source = item.CarriedFrom(from).Source };
}
