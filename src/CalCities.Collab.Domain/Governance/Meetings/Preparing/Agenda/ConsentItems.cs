using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// A consent item says what adopting it does. Nobody can write one that doesn't. One that has lost its recommendation, or that an
/// earlier release stored without one, becomes an action item.
/// </summary>
public static class ConsentItems
{
    public static readonly Refusal NeedsRecommendation = new("ConsentNeedsRecommendation",
        "A consent item must say what adopting it does. Enter a recommendation, or make it an action item.");

    /// <summary>An item on a bill or a committee's policy needs a recommendation. Any other is approved as presented.</summary>
    public static bool LacksRecommendation(AgendaItem item) => item.Text is { Kind: ItemKind.Consent, Recommends: null }
        && (item.Text.Bill is not null || AgendaItem.PolicyCommitteeOf(item.Source) is not null);

    /// <summary>The item as a person wrote it, with staff's advice if it needs a recommendation. Null if staff gave none.</summary>
    internal static AgendaItem? AsWritten(MeetingContext context, AgendaItem item)
    {
        if (!LacksRecommendation(item))
            return item;
        if (!item.IsWrittenByStaff() || AdviceOn(item, context.Decision) is not { } advice)
            return null;

        // A draft follows staff's advice until it is posted. A posted agenda may never be posted again.
        if (context.Meeting is Meeting.Planned { Plan.Revision: 0 })
            return item with { Text = item.Text with { PublishesAdvice = true } };
        return item with { Text = item.Text with { Recommends = advice, PublishesAdvice = false } };
    }

    internal static MotionWords? AdviceOn(AgendaItem item, DecisionContext context) =>
        item.Text.Bill is { } bill ? context.GetFact<DecisionsFact>(PositionId.Of(bill).Stream)?.Advice : null;

    /// <summary>The item, as an action item if it lacks a recommendation.</summary>
    internal static AgendaItem OffCalendarIfLacking(AgendaItem item) =>
        LacksRecommendation(item) ? item with { Text = item.Text with { Kind = ItemKind.Action } } : item;

    /// <summary>Adds to the beginning of a meeting, in the hub or on paper, that such items leave the calendar.</summary>
    internal static Decision<MeetingEvent> AtBeginning(MeetingContext context, Decision<MeetingEvent> beginning)
    {
        // A record from paper was entered against the calendar as it was when that record was begun.
        if (beginning.Refusal is not null || context.Plan.LateRecord is not null)
            return beginning;
        var changes = from item in context.Plan.Items
                      where LacksRecommendation(item) && MayLeaveCalendar(context.Meeting.ItsSession, item.Item)
                      select new MeetingEvent.ItemChanged(OffCalendarIfLacking(item), DocketItemRules.HubByline);
        return Decision<MeetingEvent>.Accept([.. beginning.Events, .. changes]);
    }

    /// <summary>Once the calendar is before the body, only a member takes an item off it.</summary>
    internal static bool MayLeaveCalendar(Session? session, int item) =>
        session is null || (!session.Business.IsOnCalendar && !session.Business.HasTakenUp(item));

    /// <summary>Why a calendar with these items can't be moved, put or adopted.</summary>
    internal static Refusal? ValidateCalendar(MeetingContext context, ImmutableArray<int> items)
    {
        if (items.Select(context.Plan.Find).OfType<AgendaItem>().FirstOrDefault(LacksRecommendation) is not { } lacking)
            return null;
        var number = context.Plan.NumberOf(lacking.Item);
        return PullIt(number, isInVote: context.Session.Vote is not null);
    }

    /// <summary>The same for a vote on the calendar that is entered from paper.</summary>
    internal static Refusal? ValidateOnPaper(MeetingPlan plan, IEnumerable<AgendaItem> calendar) =>
        calendar.FirstOrDefault(LacksRecommendation) is { } lacking ? BeginPaperAgain(plan.NumberOf(lacking.Item)) : null;

    /// <summary>Pulling it on paper would name a member who pulled nothing.</summary>
    private static Refusal BeginPaperAgain(int number) => new("ConsentItemRecommendsNothing", FormattableString.Invariant(
        $"Item {number} recommends nothing, so the calendar can’t adopt it. Discard this record and begin it again, ")
        + "which makes that item an action item.");

    public static Refusal PullIt(int number, bool isInVote) => new("ConsentItemRecommendsNothing", FormattableString.Invariant(
        $"Item {number} recommends nothing, so the calendar can’t adopt it. ")
        + (isInVote ? "Void the vote, pull that item, and vote again." : "Pull that item first."));
}
