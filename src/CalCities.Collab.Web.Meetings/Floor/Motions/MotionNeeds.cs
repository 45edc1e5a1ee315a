using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Motions;

/// <summary>What the pending motion needs, where the bylaws ask more for it than for others.</summary>
internal static class MotionNeeds
{
    /// <summary>
    /// What its last vote needed, which was void or decided nothing. A substitute needs what the motion under it did. Null for the body's
    /// own rule.
    /// </summary>
    public static Threshold? Of(Session session)
    {
        if (!CanBeChosen(session))
            return null;
        var earlier = session.Business.Motions.Reverse().Where(motion => Parliamentarian.Disposes(session, motion.Kind))
            .Select(motion => session.Results
                .LastOrDefault(done => done.Motion.Motion == motion.Motion && !BallotMeasureRule.WasApplied(done.Vote.Rule)))
            .FirstOrDefault(done => done is not null)?.Vote.Rule.Threshold;
        return earlier == session.Rules.Main ? null : earlier;
    }

    /// <summary>For the chair's bar; empty for the body's own rule.</summary>
    public static string Sentence(Session session)
    {
        if (Parliamentarian.Disposes(session, session.Top!.Kind) && Parliamentarian.ForBylaws(session) is { } share)
            return $"It amends the bylaws, so it needs {share.Words}.";
        if (BallotMeasureRule.Needed(session) is { } forBallot)
            return $"It is a position on a ballot measure, so it needs {forBallot.Words}.";
        return Of(session) is { } needs ? $"It needs {needs.Words}." : "";
    }

    /// <summary>Null where the rules leave no choice.</summary>
    public static ActionField? Field(Session session)
    {
        if (!CanBeChosen(session) || Parliamentarian.ForBylaws(session) is not null || Choices(session) is not [_, _, ..] choices)
            return null;
        var field = ActionField.OneOf("This motion needs", Enumerable.Range(0, choices.Length),
            at => at == 0 ? $"{choices[0].Words} (the body’s rule)" : choices[at].Words);
        return field with { Initial = ActionField.ValueOf(choices.IndexOf(Of(session) ?? session.Rules.Main)) };
    }

    /// <summary>What an answer to <see cref="Field"/> means.</summary>
    public static Threshold? Chosen(Session session, int answer) => answer == 0 ? null : Choices(session)[answer];

    private static bool CanBeChosen(Session session) =>
        session.Top is { } top && Parliamentarian.Disposes(session, top.Kind) && BallotMeasureRule.Needed(session) is null;

    private static ImmutableArray<Threshold> Choices(Session session) =>
        [.. session.Rules.Main.Beyond().Prepend(session.Rules.Main).Append(Of(session) ?? session.Rules.Main).Distinct()];
}
