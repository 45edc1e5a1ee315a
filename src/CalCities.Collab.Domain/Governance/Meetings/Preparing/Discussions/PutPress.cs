using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>What one press of "Put on the agenda" did, with its items as they read then.</summary>
public sealed record PutPress(
    string Press, ImmutableArray<AgendaItem> Added, ImmutableArray<DiscussedItem> Linked, ImmutableArray<ThreadId> Opened,
    ImmutableArray<ThreadId> Asked)
{
    /// <summary>A meeting remembers so many presses. Undo is for the one that was just made.</summary>
    public const int MaxRemembered = 20;

    /// <summary>Long enough for a GUID.</summary>
    public const int MaxKeyLength = 40;

    public bool IsUndone { get; init; }

    /// <summary>Null if it was never recorded here, or many presses have followed it.</summary>
    public static PutPress? In(MeetingPlan plan, string? press) => plan.PutPresses.FirstOrDefault(known => known.Press == press);

    internal static MeetingPlan After(MeetingPlan plan, MeetingEvent.BillsPut e)
    {
        var added = plan.Items.Where(item => e.Added.Contains(item.Item));
        var linked = ItemDiscussions.In(plan).Where(one => e.Linked.Contains(one.Item.Item));
        var press = new PutPress(e.Press, [.. added], [.. linked], e.Opened, e.Asked);
        return plan with { PutPresses = [.. plan.PutPresses.Add(press).TakeLast(MaxRemembered)] };
    }

    internal static MeetingPlan After(MeetingPlan plan, MeetingEvent.BillsTakenBack e) => plan with
    {
        PutPresses = [.. plan.PutPresses.Select(known => known.Press == e.Press ? known with { IsUndone = true } : known)],
        Absences = plan.Absences with { Discussions = plan.Absences.Discussions.RemoveRange(e.NoLongerAsked) },
    };
}
