using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What was said here that a motion needs, where the bylaws ask more for it than for others. It holds until the motion is decided, whatever is voted on or goes wrong before.</summary>
/// <param name="changed">Draws the page anew: the question stands on it more than once.</param>
public sealed class MotionNeeds(Action? changed = null)
{
    private readonly Dictionary<int, Threshold> said = [];

    public static bool MayBeSaidOf(Session session, StatedMotion motion) => Parliamentarian.Disposes(session, motion.Kind);

    /// <summary>
    /// What the motion that is voted on next needs; null: the body's rule. Where nobody said it here, as in its last vote, which was void or decided nothing; where
    /// nothing was said of a substitute at all, as the motion in whose place it would stand.
    /// </summary>
    public Threshold? Of(Session session) =>
        session.Top is { } top && MayBeSaidOf(session, top) && BallotMeasureRule.Needed(session) is null
        && session.Business.Motions.Reverse().Where(motion => MayBeSaidOf(session, motion)).Select(motion => SaidOf(session, motion.Motion)).FirstOrDefault(known => known is not null) is { } needed && needed != session.Rules.Main ? needed : null;

    public void Say(int motion, Threshold needed)
    {
        said[motion] = needed;
        changed?.Invoke();
    }

    private Threshold? SaidOf(Session session, int motion) => said.GetValueOrDefault(motion) ?? session.Results
        .LastOrDefault(done => done.Motion.Motion == motion && !BallotMeasureRule.WasApplied(done.Vote.Rule))?.Vote.Rule.Threshold;
}
