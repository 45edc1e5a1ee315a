using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>One main motion can decide several items in the same words.</summary>
public static class JoinedItems
{
    public static readonly Refusal NotAlike = new("ItemsNotAlike",
        "One motion covers only posted items for action that are still open and alike: all bills, all ballot measures, "
        + "all minutes, or none of these. Take the others up one by one.");

    /// <summary>The items that a main motion on the one that is up could decide too.</summary>
    public static IEnumerable<AgendaItem> Of(MeetingPlan plan, Session session)
    {
        if (session.Business.Up is not { Kind: ItemKind.Action } up || plan.Find(up.Item)?.Text is not { Resolution: null } own)
            return [];
        return from item in plan.Items
               where item.Item != up.Item && plan.Posted.Contains(item.Item) && !session.Business.HasTakenUp(item.Item)
               where item.Text.Kind == ItemKind.Action || plan.Pulled.Contains(item.Item)
               where item.Text.Resolution is null && SortOf(item.Text) == SortOf(own)
               where session.BallotMeasureThreshold is null || item.IsBallotMeasure() == plan.Find(up.Item)!.IsBallotMeasure()
               where !item.Text.ProposesPolicy() && !own.ProposesPolicy()
               select item;

        static (bool, bool, bool) SortOf(ItemText text) =>
            (text.Bill is null, text.Recommends?.Approves is null, text.Recommends?.AsCorrected == true);
    }

    /// <summary>Null if it can't cover those that it names. A substitute covers what the main motion does.</summary>
    internal static ImmutableArray<int>? For(MeetingContext context, MeetingCommand.MakeMotion c)
    {
        if (c.Kind == MotionKind.Substitute && context.Business.Motions is [var main, ..])
            return main.AlsoOn;
        if (c.AlsoOn is not { IsDefaultOrEmpty: false } named)
            return ImmutableArray<int>.Empty;
        ImmutableArray<int> joined = [.. Of(context.Plan, context.Session).Select(item => item.Item).Intersect(named)];
        return c.Kind == MotionKind.Main && named.All(joined.Contains) ? joined : null;
    }

    /// <summary>A motion that approves several sets of minutes names each.</summary>
    internal static MotionWords Worded(MeetingPlan plan, ImmutableArray<int> joined, MotionWords words)
    {
        foreach (var item in joined.Select(number => plan.Subject(number)?.Text))
        {
            if (words.Approves is null || item?.Recommends is not { } own)
                continue;
            var sentence = OperativeWords.Of(item, own with { AsCorrected = words.AsCorrected }).Text;
            if (!words.Text.Contains(own.Text.TrimEnd('.'), StringComparison.OrdinalIgnoreCase))
                words = words with { Text = MotionText.Joined(words.Text, sentence) };
        }

        return words;
    }

    /// <summary>"SB 54", or "SB 54 and AB 1".</summary>
    public static string Names(MeetingPlan plan, StatedMotion motion) => MinutesWords.And(
        [.. motion.Items.Select(plan.Subject).OfType<AgendaItem>().Select(item => item.BillNumber ?? item.Text.Title)]);
}
