using CalCities.Collab.Meetings.Floor.Actions;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>What the chair says now, the step that usually follows, and what else fits.</summary>
/// <param name="Say">Empty where there is nothing to say aloud.</param>
/// <param name="Next">Null where the next step is a member's, or a tap on a name.</param>
internal sealed record NextStep(string Say, MeetingAction? Next)
{
    /// <summary>For the chair alone: what she is waiting for, or should know first.</summary>
    public string Note { get; init; } = "";

    /// <summary>She asks for a motion, so a tap on a name moves it.</summary>
    public bool AsksForMotion { get; init; }

    public ImmutableArray<MeetingAction> Others { get; init; } = [];

    /// <summary>With those of these that are in order.</summary>
    public NextStep Or(params IEnumerable<MeetingAction?> others) =>
        this with { Others = [.. Others, .. others.Select(other => other?.IfInOrder).OfType<MeetingAction>()] };
}
