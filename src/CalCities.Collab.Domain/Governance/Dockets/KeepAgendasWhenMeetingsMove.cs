using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Dockets;

/// <summary>The docket knows which agendas of its body are open (scheduled and not posted), on which one each of its items is, and what a meeting left undone.</summary>
public sealed class KeepAgendasWhenMeetingsMove : IPolicy<MeetingEvent, DocketCommand>
{
    public static string Name => "keep-docket-agendas";

    public static ImmutableArray<PolicyCommand<DocketCommand>> When(Recorded<MeetingEvent> recorded)
    {
        var meeting = new MeetingId(recorded.Stream.Key);
        return recorded.Event switch
        {
            MeetingEvent.Scheduled e => To(e.Group, new DocketCommand.OpenAgenda(meeting, e.Starts)),
            MeetingEvent.Rearranged { Group: { } group } e => To(group, new DocketCommand.MoveAgenda(meeting, e.Starts)),
            MeetingEvent.AgendaPosted { Group: { } group } => To(group, new DocketCommand.CloseAgenda(meeting)),
            MeetingEvent.ItemTabled { Group: { } group } e => Move(group, e.Item, e.To),
            MeetingEvent.ItemSent { To.Meeting: { } later } e => Move(e.Group, e.Item, later),
            MeetingEvent.ItemRecalled { From.Meeting: not null } e => Move(e.Group, e.Item, meeting),
            MeetingEvent.Cancelled { Group: { } group } e => To(group, new DocketCommand.EndMeeting(meeting, true, e.Unfinished ?? [])),
            MeetingEvent.Adjourned { Group: { } group } e => To(group, new DocketCommand.EndMeeting(meeting, false, e.Unfinished ?? [])),
            _ => [],
        };
    }

    private static ImmutableArray<PolicyCommand<DocketCommand>> Move(GroupId group, AgendaItem item, MeetingId to) =>
        [.. item.Sources().SelectMany(source => To(group, new DocketCommand.MoveItem(source, to)))];

    private static ImmutableArray<PolicyCommand<DocketCommand>> To(GroupId group, DocketCommand command) => [new(DocketId.Of(group).Stream, command)];
}
