using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a Yes and a No would do, and what a result means, in plain words.</summary>
public static class MotionEffects
{
    /// <summary>
    /// What a Yes does, and what a No does, for the people who vote on it. Subject: the bill or item at hand; below: the motion under the
    /// one that is voted on.
    /// </summary>
    public static (string Yes, string No) Effects(
        StatedMotion motion, StatedMotion? below, string subject, GroupPower power, string body) => motion.Kind switch
        {
            MotionKind.Main or MotionKind.Substitute when motion.Words.Position is not null =>
                OfPosition(motion, below, subject, power, body),
            MotionKind.Main when motion.Covers.Length == 1 =>
                ("the one item of the consent calendar is adopted.", "nothing on the calendar is adopted."),
            MotionKind.Main when !motion.Covers.IsEmpty =>
                ($"all {motion.Covers.Length} items of the consent calendar are adopted.", "nothing on the calendar is adopted."),
            MotionKind.Main or MotionKind.Substitute =>
                ($"{body} adopts “{Said(motion.Words)}”.", below is null ? "the motion fails." : IsNext(below)),
            MotionKind.Amend => ($"the motion will read “{Said(motion.Words)}”.",
                below is null ? "the motion stays as moved." : $"the motion stays “{Said(below.Words)}”."),
            MotionKind.Adjourn => ("the meeting ends now.", "the meeting goes on."),
            MotionKind.Recess => ("the meeting pauses.", "the meeting goes on."),
            MotionKind.FixTimeToAdjourn => ($"the meeting ends as moved: {Said(motion.Words)}.", "no time is set."),
            MotionKind.Table => ($"{subject} is put off.", $"the debate on {subject} goes on."),
            MotionKind.Refer => ($"{subject} is referred to {motion.To!.Name}, and nothing is decided on it here.",
                $"the debate on {subject} goes on."),
            MotionKind.Postpone => ($"{subject} is postponed to {motion.To!.Name}, and nothing is decided on it today.",
                $"the debate on {subject} goes on."),
            MotionKind.LimitDebate => ($"debate is limited: {Said(motion.Words)}.", "debate goes on without that limit."),
            MotionKind.CallTheQuestion => ("debate ends, and the motion is voted on next.", "debate goes on."),
            MotionKind.ObjectToConsideration => ($"{subject} is not taken up.", $"{subject} is taken up."),
            MotionKind.CloseNominations => ("no more names are taken.", "names are still taken."),
            MotionKind.SuspendRules => ($"the rules step aside for this: {Said(motion.Words)}.", "the rules hold."),
            MotionKind.Reconsider => ("the motion decided before is open again, as if not voted on.", "the earlier result stands."),
            MotionKind.Appeal => ("the chair’s ruling is reversed.", "the chair’s ruling stands."),
            MotionKind.OffAgenda or MotionKind.Emergency =>
                ($"{subject} is acted on now though it was not on the posted agenda.", $"{subject} waits for a posted agenda."),
            _ => throw new UnreachableException($"No words for {motion.Kind}."),
        };

    /// <summary>What a result means, in a sentence: "The committee recommends “Oppose” on SB 54."</summary>
    public static string Meaning(MeetingPlan plan, Session session, VoteDone done) => done.Why?.Outcome switch
    {
        _ when done.IsVoidedLate => "Its ballots don’t count, and it decides nothing.",
        _ when done is { Voided: not null, Motion.To: { } to } =>
            $"Its ballots don’t count, so the item does not go to {to.Name}. The motion is pending again.",
        _ when done.Voided is not null => "Its ballots don’t count, and the motion is pending again.",
        _ when done.IsReconsidered => "It was taken up again: what is decided then holds in its place.",
        VoteOutcome.Adopted when done.Apart.Any(apart => apart.Why.Outcome != VoteOutcome.Adopted) => WithoutSome(plan, done),
        VoteOutcome.Adopted => Sentence(Effects(plan, session, done.Motions).Yes),
        VoteOutcome.Rejected => Sentence(Effects(plan, session, done.Motions).No),
        VoteOutcome.NoQuorum => "Nothing is decided: the motion waits for a quorum.",
        VoteOutcome.VoteAgain => "Nothing is decided yet: the body votes again.",
        var other => throw new UnreachableException($"{other} means nothing."),
    };

    private static (string Yes, string No) OfPosition(StatedMotion motion, StatedMotion? below, string subject, GroupPower power,
        string body)
    {
        var (does, fails) = power == GroupPower.Decides
            ? ("takes the position", "the motion fails and no new position is taken.")
            : ("recommends", "the motion fails and nothing is recommended.");
        var no = motion.Kind == MotionKind.Substitute && below is not null ? IsNext(below) : fails;
        return ($"{body} {does} “{Said(motion.Words)}” on {subject}.", no);
    }

    private static string IsNext(StatedMotion below) => $"the motion before it, “{Said(below.Words)}”, is taken up next.";

    private static string WithoutSome(MeetingPlan plan, VoteDone done)
    {
        var failed = done.Apart.RemoveAll(apart => apart.Why.Outcome == VoteOutcome.Adopted);
        var (items, adopted) = (done.Motion.Covers.Length, done.Motion.Covers.Length - failed.Length);
        if (adopted == 0)
            return "Nothing on the consent calendar is adopted.";
        var titles = string.Join(", ", failed.Select(apart => $"“{plan.Subject(apart.Item)?.Text.Title}”"));
        return $"{adopted} of {items} items of the consent calendar {Plural.Word(adopted, "is", "are")} adopted. Not adopted: {titles}.";
    }

    /// <summary>What a Yes and a No do to the motion that is voted on: the last of these.</summary>
    public static (string Yes, string No) Effects(MeetingPlan plan, Session session, ImmutableArray<StatedMotion> motions)
    {
        var motion = motions[^1];
        if (motion.Elects is { } elects)
            return ($"{MinutesNames.AsSubject(elects.Name)} is elected {elects.Office.Title}.", "this vote elects nobody.");
        // A substitute that settles nothing rewords the main motion, as an amendment does.
        if (motion.Kind == MotionKind.Substitute && !Parliamentarian.Disposes(session, MotionKind.Substitute))
            motion = motion with { Kind = MotionKind.Amend };
        var below = motions.Length > 1 ? motions[^2] : null;
        var body = session.Wording().BodyOf(plan, session);
        var (yes, no) = Effects(motion, below, SubjectOf(plan, motion), session.Power, body);
        yes = session.Wording().AsAnnounced(motion, body) ?? yes;
        var (onYes, onNo) = OnResolution(plan, session, motion, below);
        return ((onYes ?? yes) + session.Wording().BeyondItsWords(plan, session, motion), onNo ?? no);
    }

    /// <summary>A resolution's amendments are too long to quote whole. Null where the usual sentence will do.</summary>
    private static (string? Yes, string? No) OnResolution(MeetingPlan plan, Session session, StatedMotion motion, StatedMotion? below)
    {
        if (motion.Words.Resolution is not { } moved || motion.Item is not { } item || plan.Subject(item)?.Text.Resolution is not { } text)
            return default;
        if (motion.Kind == MotionKind.Amend && below is not null)
            return ($"the motion is amended {AmendmentWords.Of(below.Words, motion.Words)}.", "the motion stays as it was.");
        var does = VerdictWords.Present(moved.Verdict, plan.Group == GroupId.Assembly);
        var how = moved.Changes.IsEmpty ? VerdictWords.Grounds(moved.Verdict) : " as amended";
        return ($"{session.Wording().BodyOf(plan, session)} {does} {text.Name}{how}.", null);
    }

    /// <summary>A ballot has the motion or its redline just above, and quotes it again only where a substitute competes.</summary>
    public static (string Yes, string No) EffectsOnBallot(MeetingPlan plan, Session session)
    {
        var (yes, no) = Effects(plan, session, session.Business.Motions);
        if (session.Top is { Kind: MotionKind.Amend } amendment)
        {
            var beyond = session.Wording().BeyondItsWords(plan, session, amendment);
            return ($"the motion is changed as marked.{beyond}", "the motion stays as it was.");
        }

        return session.Top is { } motion && IsPlainMainMotion(motion) ? (AdoptionInBrief(plan, session, motion), no) : (yes, no);
    }

    /// <summary>The same in two words each, for the ballot's buttons. Null where a motion does more than those could say.</summary>
    public static (string Yes, string No)? EffectsOnButtons(MeetingPlan plan, Session session)
    {
        if (session.Top is not { AlsoOn.IsEmpty: true } motion || !IsPlainMainMotion(motion))
            return null;
        if (motion.Words.Position is not null)
            return (session.Power == GroupPower.Decides ? "Adopt it" : "Recommend it", "Reject it");
        return session.Wording().BeyondItsWords(plan, session, motion) == "" ? ("Adopt it", "Reject it") : null;
    }

    /// <summary>What a result means, for a page that shows the motion's words beside it and so doesn't repeat them.</summary>
    public static string MeaningBesideMotion(MeetingPlan plan, Session session, VoteDone done)
    {
        if (done is not { Stands: true, IsAdopted: true })
            return Meaning(plan, session, done);
        if (done.Motion.Kind == MotionKind.Amend)
            return "The motion now reads as shown.";
        return IsPlainMainMotion(done.Motion) ? Sentence(AdoptionInBrief(plan, session, done.Motion)) : Meaning(plan, session, done);
    }

    private static bool IsPlainMainMotion(StatedMotion motion) =>
        motion is { Kind: MotionKind.Main, Covers.IsEmpty: true, Words.Resolution: null, Elects: null };

    private static string AdoptionInBrief(MeetingPlan plan, Session session, StatedMotion motion)
    {
        var body = session.Wording().BodyOf(plan, session);
        if (motion.Words.Position is null)
            return $"{body} adopts this motion.{session.Wording().BeyondItsWords(plan, session, motion)}";

        var decides = session.Power == GroupPower.Decides;
        if (motion.AlsoOn.IsEmpty)
            return decides ? $"{body} takes this position." : $"{body} recommends it.";

        var verb = decides ? "takes" : "recommends";
        return $"{body} {verb} this position on {SubjectOf(plan, motion)}.";
    }

    private static string SubjectOf(MeetingPlan plan, StatedMotion motion) =>
        JoinedItems.Names(plan, motion with { Covers = [] }) is { Length: > 0 } names ? names : "this";

    public static string Sentence(string effect) => char.ToUpperInvariant(effect[0]) + effect[1..];

    /// <summary>Within a sentence: without a full stop of its own.</summary>
    internal static string Said(MotionWords words) => MotionText.Of(words).TrimEnd('.');
}
