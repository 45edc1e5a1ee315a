using CalCities.Collab.Redlines;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Motions;

/// <summary>How much room the words of a pending motion take, in characters.</summary>
internal static class MotionLength
{
    /// <summary>What fits above the panel on a phone's first screen.</summary>
    public const int MaxUnfolded = 250;

    /// <summary>The length of what <see cref="AmendmentRedline"/> shows for these motions.</summary>
    public static int OfTop(ImmutableArray<StatedMotion> motions)
    {
        var shown = motions.TakeLast(motions[^1].Kind == MotionKind.Amend ? 2 : 1).Select(motion => motion.Words).ToList();
        if (shown[^1].Resolution is not { } moved)
            return shown.Max(words => MotionText.Of(words).Length + (words.Text.Length > 0 ? words.Policy?.Was.Length ?? 0 : 0));

        var before = shown is [{ Resolution: { } amended }, _] ? amended.Changes : LineChanges.None;
        return shown[^1].Text.Length + LineRedline.LengthOf(moved.Changes.Since(before));
    }
}
