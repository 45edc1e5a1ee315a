using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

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
            MeetingEvent.ItemTabled { Group: { } group } e => Move(group, e.Item.CarriedFrom(meeting), e.To),
            MeetingEvent.ItemSent { To.Meeting: { } later } e => Move(e.Group, e.Item.CarriedFrom(meeting), later),
            MeetingEvent.ItemRecalled { From.Meeting: { } later } e => Recall(e.Group, e.Item, later, meeting),
            MeetingEvent.ItemDeferred e => To(e.Group, new DocketCommand.Defer(e.Source, meeting)),
            MeetingEvent.ItemReturned e => Return(e.Group, e.Item, meeting),
            MeetingEvent.Cancelled { Group: { } group } e => To(group, new DocketCommand.EndMeeting(meeting, true, e.Unfinished ?? [])),
            MeetingEvent.Adjourned { Group: { } group } e => To(group, new DocketCommand.EndMeeting(meeting, false, e.Unfinished ?? [])
            {
                Adopted = e.Adopted?.Select(one => new AdoptedWords(one.Bill, one.Words, one.At)).ToImmutableArray(),
                WithoutVote = e.WithoutVote,
            }),
            MeetingEvent.LateRecordEnded e => Settle(e, meeting),
            MeetingEvent.BusinessRestated e => To(e.Group, new DocketCommand.CorrectMeeting(meeting, e.Unfinished, e.WasLeft,
                [.. e.Adopted.Select(one => new AdoptedWords(one.Bill, one.Words, one.At))], e.IsResumed)),
            _ => [],
        };
    }

    /// <summary>What a record from paper shows as dealt with is not business for a later meeting after all.</summary>
    private static ImmutableArray<PolicyCommand<DocketCommand>> Settle(MeetingEvent.LateRecordEnded e, MeetingId meeting) =>
    [
        .. e.Settled.SelectMany(item => To(e.Group, new DocketCommand.Withdraw(item.Source!, item.Text with
        {
            Title = $"{item.Text.Title}, dealt with at the earlier meeting",
            Recommends = null,
            Print = null,
            Resolution = null,
        }))),
        .. To(e.Group, new DocketCommand.EndMeeting(meeting, IsCancelled: false, [])
        {
            Adopted = [.. e.Adopted.Select(one => new AdoptedWords(one.Bill, one.Words, one.At))],
        }),
    ];

    private static ImmutableArray<PolicyCommand<DocketCommand>> Move(GroupId group, AgendaItem item, MeetingId to) =>
        [.. item.Entries().SelectMany(entry => To(group, new DocketCommand.MoveItem(entry.Source!, to) { Item = entry.Text }))];

    private static ImmutableArray<PolicyCommand<DocketCommand>> Recall(GroupId group, AgendaItem item, MeetingId from, MeetingId meeting) =>
    [
        .. item.CarriedFrom(meeting).Sources().SelectMany(source =>
            To(group, new DocketCommand.RecallItem(
                source, from, item.Sources().Contains(source, StringComparer.Ordinal) ? meeting : null))),
    ];

    /// <summary>A resolution may wait there already, with fewer amendments.</summary>
    private static ImmutableArray<PolicyCommand<DocketCommand>> Return(GroupId group, AgendaItem item, MeetingId meeting) =>
    [
        .. To(group, new DocketCommand.EndMeeting(meeting, IsCancelled: false, [.. item.Entries()])),
        .. item.Text.Resolution is null ? [] : To(group, new DocketCommand.Enter(item.Source!, item.Text)),
    ];

    private static ImmutableArray<PolicyCommand<DocketCommand>> To(GroupId group, DocketCommand command) => [new(DocketId.Of(group).Stream, command)];
}
