using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Dockets;

/// <summary>A committee's policy or proposal without a bill waits for the Board's next agenda for as long as its vote stands.</summary>
public sealed class EnterWhenPolicyRecommended : IPolicy<MeetingEvent, DocketCommand>
{
    /// <summary>Of a subject and a committee's name together, so that an item's title has room for both.</summary>
    private const int MaxNamesLength = 115;

    public static string Name => "enter-docket-when-policy-recommended";

    public static ImmutableArray<PolicyCommand<DocketCommand>> When(Recorded<MeetingEvent> recorded)
    {
        if (recorded.Event is not MeetingEvent.PolicyDecided { Power: GroupPower.Recommends, IsRestated: false } e)
            return [];
        var (source, subject) = (AgendaItem.PolicySource(e.Group, new(recorded.Stream.Key), e.Motion, e.Item), SubjectOf(e));
        DocketCommand command = e.Stands
            ? new DocketCommand.Enter(source, Item($"{subject}: recommendation of {e.GroupName}", e.Words)) { From = e.Group }
            : new DocketCommand.Withdraw(source, Item($"{subject}: {e.GroupName} took back its recommendation", null));
        return [new(DocketId.Of(GroupId.Board).Stream, command)];
    }

    private static string SubjectOf(MeetingEvent.PolicyDecided e)
    {
        var room = Math.Max(MaxNamesLength - e.GroupName.Length, 1);
        if (e.Words.Policy?.Topic() is { } topic)
            return topic.Length > 0 && topic.Length <= room ? $"Policy on {topic}" : "Policy statement";
        return Threads.PostWords.Short(e.Proposal ?? "Proposal", room);
    }

    private static ItemText Item(string title, MotionWords? recommends) => new(ItemKind.Action, title, null, recommends, []);
}
