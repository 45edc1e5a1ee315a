using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>An agenda gives one staff recommendation on a bill, however many of its items are on that bill.</summary>
public static class StaffRecommendations
{
    /// <summary>The position that this item says staff recommend on its bill; null if it says none.</summary>
    public static MotionWords? In(AgendaItem item) =>
        item.IsWrittenByStaff() && item.Text is { Bill: not null, Recommends: { Position: not null } words } ? words : null;

    public static bool Differ(MotionWords one, MotionWords other) => one.Position != other.Position || one.Condition != other.Condition;

    /// <summary>Another item in which staff recommend something else on this item's bill.</summary>
    public static AgendaItem? Contradicting(IEnumerable<AgendaItem> items, AgendaItem item)
    {
        if (In(item) is not { } own)
            return null;
        var others = items.Where(other => other.Item != item.Item && other.Text.Bill == item.Text.Bill);
        return others.FirstOrDefault(other => In(other) is { } theirs && Differ(own, theirs));
    }

    public static Refusal Contradicts(int number, MotionWords theirs) => new("StaffRecommendsOtherwise", FormattableString.Invariant(
        $"In item {number}, staff recommend “{theirs.InWords().TrimEnd('.')}” on the same bill. ")
        + "Recommend the same here, or first take the recommendation off that item.");

    public static Refusal Disagree(int first, int second) => new("StaffRecommendationsDisagree", FormattableString.Invariant(
        $"Items {first} and {second} would give different staff recommendations on the same bill. ")
        + "Make them the same, or take the recommendation off one of them.");

    /// <summary>Where items arrived with a contradiction, each can keep its recommendation or take another's, until they agree.</summary>
    /// <param name="was">Null for a new item.</param>
    internal static Refusal? ValidateWriting(MeetingPlan plan, AgendaItem? was, AgendaItem now)
    {
        if (Contradicting(plan.Items, now) is not { } other)
            return null;
        if (was is not null && was.Text.Bill == now.Text.Bill && In(was) == In(now))
            return null;
        var others = plan.Items.Where(item => item.Item != now.Item && item.Text.Bill == now.Text.Bill);
        if (was is not null && others.Any(item => In(item) is { } theirs && !Differ(In(now)!, theirs)))
            return null;
        return Contradicts(plan.NumberOf(other.Item), In(other)!);
    }

    /// <summary>An item that was carried over, or that takes staff's latest advice, can differ from one that someone wrote.</summary>
    internal static Refusal? ValidatePosting(MeetingPlan plan, ImmutableArray<AgendaItem> items)
    {
        foreach (var item in items)
        {
            if (Contradicting(items, item) is { } other)
                return Disagree(plan.NumberOf(item.Item), plan.NumberOf(other.Item));
        }

        return null;
    }
}
