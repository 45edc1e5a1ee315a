using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Panels;

/// <summary>Each motion's words as one person saw them on a ballot. She can't vote on changed words until she has read them.</summary>
public sealed class WordingsRead
{
    private readonly Dictionary<int, MotionWords> byMotion = [];

    /// <summary>Notes the words that a motion has when its ballot is first shown.</summary>
    public void NoteFirst(StatedMotion motion) => byMotion.TryAdd(motion.Motion, motion.Words);

    public void MarkRead(StatedMotion motion) => byMotion[motion.Motion] = motion.Words;

    /// <summary>The words that she last read, if the motion now has others.</summary>
    public MotionWords? FindOutdated(StatedMotion motion) =>
        byMotion.TryGetValue(motion.Motion, out var read) && read != motion.Words ? read : null;
}
