using System.Collections.Immutable;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>A motion being written or reworded. The writer chooses what it does: that is never carried over or guessed.</summary>
public sealed class MotionDraft
{
    public const string EffectMissing = "Choose what the motion does if it is adopted.";

    private const string WordsOnly = "words", Approve = "approve", ApproveAsCorrected = "approve-as-corrected";

    private (int? Item, int? Motion, int? Wording) chosenOn;

    /// <summary>One of the values of <see cref="Effects"/>; empty until it is chosen.</summary>
    public string Effect { get; set; } = "";

    public string Condition { get; set; } = "";

    public string Text { get; set; } = "";

    public Position? Position => Enum.TryParse<Position>(Effect, out var position) ? position : null;

    /// <summary>Begins with the words of a pending motion, but not with its effect.</summary>
    public static MotionDraft Rewording(MotionWords words) => new() { Condition = words.Condition, Text = words.Text };

    /// <summary>What such a motion can do on the item that is up; empty where it can only say something.</summary>
    public static ImmutableArray<(string Value, string Label)> Effects(Room room, MotionKind kind)
    {
        var session = room.Session!;
        if (kind is not (MotionKind.Main or MotionKind.Amend or MotionKind.Substitute) || session.Business.IsOnCalendar)
            return [];
        List<(string Value, string Label)> effects = [];
        if (room.Item?.Text.Bill is not null && Parliamentarian.TakesPositions(session))
            effects.AddRange(MotionText.Adoptable.Select(position => (position.ToString(), $"Position: {MotionText.Of(position)}")));
        if (MinutesUp(room) is not null)
            effects.AddRange([(Approve, "Approves the minutes"), (ApproveAsCorrected, "Approves the minutes as corrected")]);
        return effects.Count == 0 ? [] : [.. effects, (WordsOnly, "Nothing beyond its words")];
    }

    /// <summary>An effect was chosen for one item and one pending wording. When those change, it is asked again.</summary>
    public void Follow(Session session)
    {
        var now = (session.Item, session.Top?.Motion, session.Top?.Wording);
        if (now != chosenOn)
            (chosenOn, Effect) = (now, "");
    }

    /// <summary>Null while an effect is still to be chosen.</summary>
    public MotionWords? WordsFor(Room room, MotionKind kind)
    {
        var effects = Effects(room, kind);
        if (effects.IsEmpty)
            return new(null, "", Text);
        if (!effects.Any(effect => effect.Value == Effect))
            return null;
        if (Position is { } position)
            return new(position, Condition, Text);
        return new(null, "", Text) { Approves = Effect == WordsOnly ? null : MinutesUp(room), AsCorrected = Effect == ApproveAsCorrected };
    }

    private static MeetingId? MinutesUp(Room room) => room.Item?.Text.Recommends?.Approves;
}
