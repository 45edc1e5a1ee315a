using CalCities.Collab.Conferences;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A conference's two meetings get its resolutions directly, because a docket adds nothing to a posted agenda.</summary>
public sealed class AddResolutionWhenPlaced : IPolicy<ConferenceEvent, MeetingCommand>
{
    private static readonly ItemText Notice =
        new(ItemKind.Informational, "Conference resolutions, including any by petition", null, null, []);

    public static string Name => "add-resolution-when-placed";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<ConferenceEvent> recorded)
    {
        var conference = new ConferenceId(recorded.Stream.Key);
        return recorded.Event switch
        {
            ConferenceEvent.Planned { Plan: var plan } => [GiveNotice(plan.CommitteeMeeting), GiveNotice(plan.AssemblyMeeting)],
            ConferenceEvent.Placed { To.Meeting: { } meeting, From: { } from } e => [Remove(from, e.Number, e.Item), Add(meeting, e)],
            ConferenceEvent.Placed { To.Meeting: { } meeting } e => [Add(meeting, e)],
            ConferenceEvent.Recalled { Meeting: { } meeting } e => [Remove(meeting, e.Number, e.Item)],
            _ => [],
        };

        PolicyCommand<MeetingCommand> GiveNotice(MeetingId meeting) =>
            new(meeting.Stream, new MeetingCommand.AddItem(Notice) { Source = ResolutionText.NoticeOf(conference) });

        PolicyCommand<MeetingCommand> Add(MeetingId meeting, ConferenceEvent.Placed e) =>
            new(meeting.Stream, new MeetingCommand.AddItem(e.Item) { Source = ResolutionText.SourceOf(conference, e.Number) });

        PolicyCommand<MeetingCommand> Remove(MeetingId meeting, int number, ItemText item) => new(meeting.Stream,
            new MeetingCommand.ReviseItem(ResolutionText.SourceOf(conference, number), item with { Resolution = null }));
    }
}
