using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>How the log and the result cards word a vote. <see cref="MinutesForms.Wording"/> gives a meeting's.</summary>
public class ResultText
{
    public virtual ImmutableArray<string> Why(VoteResult why) => why.Sentences;

    /// <summary>Of a vote that was closed and then voided: the count, and no word of an outcome.</summary>
    public virtual ImmutableArray<string> OfVoided(VoteResult why, bool isCorrected) => DerivationWords.OfVoided(why, isCorrected);

    public virtual string ReasonForVoiding(string typed) => $"{typed.TrimEnd('.')}.";

    /// <summary>Items of a consent calendar with a result of their own. A void vote has none.</summary>
    public virtual ImmutableArray<ItemOutcome> ApartOf(VoteDone done) => done.Voided is null ? done.Apart : [];

    /// <summary>What the log's heading of a vote takes into account.</summary>
    public virtual VoteDone ForHeading(VoteDone done) => done;

    /// <summary>Whether the result card is titled with the items of a consent calendar.</summary>
    public virtual bool NamesCalendar(StatedMotion motion) => !motion.Covers.IsEmpty;

    /// <summary>What a Yes does, as a chair announces it; null where the usual sentence will do.</summary>
    internal virtual string? AsAnnounced(StatedMotion motion, string body)
    {
        const string Elect = "Elect ";
        if (motion is not { Kind: MotionKind.Main or MotionKind.Substitute, Words.Position: null })
            return null;
        var said = MotionEffects.Said(motion.Words);
        return motion.Covers.Length switch
        {
            0 when said.StartsWith(Elect, StringComparison.Ordinal) => $"{body} elects {said[Elect.Length..]}.",
            0 => $"{body} adopts the motion: “{said}”.",
            1 => "the item on the consent calendar is adopted.",
            2 => "both items on the consent calendar are adopted.",
            var items => $"all {items} items on the consent calendar are adopted.",
        };
    }

    /// <summary>Where an item can approve minutes or take a position, a motion's words alone don't show whether it does.</summary>
    internal virtual string BeyondItsWords(MeetingPlan plan, Session session, StatedMotion motion)
    {
        var isOfSubstance = motion is { Kind: MotionKind.Main or MotionKind.Amend or MotionKind.Substitute, Covers.IsEmpty: true };
        if (!isOfSubstance || motion.Item is not { } number)
            return "";
        var (item, it) = (plan.Subject(number)?.Text, motion.Kind == MotionKind.Amend ? " As amended, it" : " This");
        var corrected = motion.Words.AsCorrected ? " as corrected" : "";
        if (!motion.AlsoOn.IsEmpty && motion.Words.Position is null)
            return $" This {(motion.Words.Approves is null ? "applies to" : "approves")} {JoinedItems.Names(plan, motion)}{corrected}.";
        if (motion.Words.AsCorrected && plan.Subject(number) is { AmendsMinutes: true })
            return $"{it} amends the approved minutes.";
        if (motion.Words.Approves is not null)
            return $"{it} approves the minutes{corrected}.";
        if (item?.Recommends?.Approves is not null)
            return $"{it} does not approve the minutes.";
        if (item?.Resolution is not null && motion.Words.Resolution is null)
            return $"{it} does not decide the resolution.";
        if (motion.Words.Policy is not null)
            return session.Power == GroupPower.Recommends ? $"{it} is a recommendation to the Board." : "";
        if (item?.ProposesPolicy() == true)
            return $"{it} makes no change to the policy book.";
        var couldTakeOne = item?.Bill is not null && Parliamentarian.TakesPositions(session);
        return couldTakeOne && motion.Words.Position is null ? $"{it} takes no position on the bill." : "";
    }

    /// <summary>How a body is called where it acts. A name such as "Women's" or "Fire Chiefs" can't be the subject.</summary>
    internal virtual string BodyOf(MeetingPlan plan, Session session)
    {
        if (session.Power == GroupPower.Recommends)
            return "The committee";
        var saysItsKind = plan.GroupName.Split(' ')[^1] is "Committee" or "Caucus" or "Division" or "Department" or "Group" or "Exchange";
        return saysItsKind || session.Power == GroupPower.Decides ? $"The {plan.GroupName}" : "The group";
    }
}
