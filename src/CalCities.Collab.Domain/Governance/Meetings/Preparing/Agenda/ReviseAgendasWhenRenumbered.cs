using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Agendas take a measure's new number. A proposal that is tied to a bill stays the matter before the body.</summary>
public sealed class ReviseAgendasWhenRenumbered : IPolicy<BillEvent, MeetingCommand>
{
    public static string Name => "revise-agendas-when-renumbered";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<BillEvent> recorded)
    {
        if (recorded.Event is not BillEvent.TookOver e || new BillId(recorded.Stream.Key) is not { Number.Kind: not null } to)
            return [];
        var command = new MeetingCommand.FollowMeasure(e.From, to);
        return [.. e.Meetings.Select(meeting => new PolicyCommand<MeetingCommand>(meeting.Stream, command))];
    }
}
