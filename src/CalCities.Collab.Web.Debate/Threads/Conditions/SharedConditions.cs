using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads.Conditions;

/// <summary>A thread's conditions, counted once for all pages that show them.</summary>
public static class SharedConditions
{
    private static readonly Memo<(ImmutableArray<StrawPoll> Polls, object Seats), ConditionCount> Known = new();

    /// <summary>Among the group's voting members. Null where it has turned polls off.</summary>
    public static ConditionCount? Of(ThreadView view, GroupView group) => group.SoundingsAreOff
        ? null
        : Known.Get(view.Stances, (view.Polls, group.Seats), _ => ConditionCount.Of(view, VotersOf(group)));

    public static MemberId[] VotersOf(GroupView group) =>
        [.. group.Seats.Where(seat => seat.Value.Counts).Select(seat => new MemberId(seat.Key))];
}
