using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Motions as the action minutes state them: who moved and seconded what.</summary>
internal sealed class MotionMinutes(MeetingView view)
{
    private readonly ILookup<int?, Proceeding> byMotion = view.Proceedings.ToLookup(step => step.Event switch
    {
        Seconded e => e.Motion,
        TakenUpWithoutSecond e => e.Motion,
        DiedForWantOfSecond e => e.Motion,
        MotionWithdrawn e => e.Motion,
        VoteOpened e => e.Motion,
        _ => (int?)null,
    });

    private MeetingPlan Plan => view.Plan!;

    private Session Session => view.Session!;

    public static string NameOf(MotionKind kind) => kind switch
    {
        MotionKind.Amend => "amendment",
        MotionKind.Substitute => "substitute motion",
        _ => "motion",
    };

    public ImmutableArray<MinutesRun> Made(Proceeding step, Moved e)
    {
        var motion = new StatedMotion(e.Motion, e.Item, e.Seat, e.Kind, e.Words, 1, null, e.Covers) { To = e.To, AlsoOn = e.AlsoOn ?? [] };
        var later = byMotion[e.Motion].ToList();
        var who = step.Who;
        if (later.Find(then => then.Event is Seconded) is { } second)
            who = $"{MinutesNames.AsSubject(who)} and seconded by {second.Who}";
        else if (later.Exists(then => then.Event is TakenUpWithoutSecond))
            who = $"{MinutesNames.AsSubject(who)} and taken up by the chair without a second";
        var wasDropped = !view.IsSitting && later.TrueForAll(then => then.Event is Seconded or TakenUpWithoutSecond);
        var what = What(motion, step.Pending);
        var sentence = what[0] == '“' ? $"Moved by {who}: {what}" : $"Moved by {MinutesNames.AsSubject(who)} {what}";
        return Labeled($"{MotionEffects.Sentence(NameOf(e.Kind))}.", wasDropped ? $"{sentence} It was not voted on." : sentence);
    }

    /// <summary>The motion once more, in the words that were voted on.</summary>
    public ImmutableArray<MinutesRun> Restated(VoteDone done)
    {
        var motion = done.Motion;
        if (motion.Elects is { } elects)
            return Labeled($"Vote for {elects.Office.Title}:", Ended(elects.Name));
        var name = motion.Kind == MotionKind.Main ? "main motion" : NameOf(motion.Kind);
        var moved = view.Proceedings.Select(step => step.Event).OfType<Moved>().Last(made => made.Motion == motion.Motion);
        var what = What(motion, done.Motions.Length > 1 ? done.Motions[^2] : null);
        return Labeled($"Vote on the {name}{(moved.Words == motion.Words ? "" : ", as amended")}:", what);
    }

    /// <summary>To the end of a sentence: "to recommend “Support” on SB 54.", or the mover's own words in quotation marks.</summary>
    private string What(StatedMotion motion, StatedMotion? below)
    {
        var said = MotionText.Of(motion.Words);
        if (motion.Kind == MotionKind.Amend)
            return Ended(below is null ? $"to amend it to read “{said}”" : AmendmentWords.Of(below.Words, motion.Words));
        if (motion.Kind is not (MotionKind.Main or MotionKind.Substitute))
            return WithOwnWords(Purpose(motion), said, Parliamentarian.RulesOf(Session)[motion.Kind].Name);
        if (!motion.Covers.IsEmpty)
        {
            var numbers = And([.. motion.Covers.Select(item => Plan.NumberOf(item).ToString(CultureInfo.InvariantCulture))]);
            var purpose = $"to adopt the consent calendar ({Plural.Word(motion.Covers.Length, "item")} {numbers})";
            return WithOwnWords(purpose, said, "Adopt the consent calendar");
        }

        if (motion.Words.Position is null && !motion.AlsoOn.IsEmpty)
            return $"{Quoted(said)} The motion covers {And([.. motion.Items.Select(item => ItemOf(Plan, item))])}.";
        if (motion.Words.Position is null)
            return Quoted(said);
        var subject = JoinedItems.Names(Plan, motion) is { Length: > 0 } names ? $" on {names}" : "";
        return $"to {(Session.Power == GroupPower.Recommends ? "recommend" : "take")} this position{subject}: {Quoted(said)}";
    }

    /// <summary>The mover's words follow where they say more than the usual ones.</summary>
    private static string WithOwnWords(string purpose, string said, string usual) =>
        string.Equals(said, usual, StringComparison.OrdinalIgnoreCase) ? Ended(purpose) : $"{purpose}: {Quoted(said)}";

    private static string Purpose(StatedMotion motion) => motion.Kind switch
    {
        MotionKind.Adjourn => "to adjourn",
        MotionKind.Recess => "to recess",
        MotionKind.FixTimeToAdjourn => "to fix the time to adjourn",
        MotionKind.Table => "to table the item",
        MotionKind.LimitDebate => "to limit debate",
        MotionKind.CallTheQuestion => "to call the question",
        MotionKind.ObjectToConsideration => "not to consider the item",
        MotionKind.CloseNominations => "to close nominations",
        MotionKind.SuspendRules => "to suspend the rules",
        MotionKind.Reconsider => "to reconsider the decision on this item",
        MotionKind.Appeal => "to overturn the chair’s ruling",
        MotionKind.OffAgenda => "to find that the item needs immediate action though it was not on the posted agenda",
        MotionKind.Emergency => "to find that there is an emergency",
        MotionKind.Refer => $"to refer the item to {motion.To!.Name}",
        MotionKind.Postpone => $"to postpone the item to {motion.To!.Name}",
        _ => throw new UnreachableException($"No words for {motion.Kind}."),
    };
}
