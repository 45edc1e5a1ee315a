using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// A proposed motion joins the agenda's item on its bill and takes that off the consent calendar. Without such an item it gets its own.
/// </summary>
internal static class DebatedMotionRules
{
    public static Decision<MeetingEvent> Place(Meeting meeting, ItemText text, DebatedMotion motion, DecisionContext context)
    {
        var plan = meeting.ItsPlan;
        if (Holding(plan, motion.Source()) is { } there)
            return Change(meeting, there, there.Text.Motions().Replace(there.MotionOf(motion.Source())!, motion));
        if (plan.Items.FirstOrDefault(item => MayJoin(meeting, item, text)) is { } onBill)
            return Change(meeting, onBill, onBill.Text.Motions().Add(motion));
        var added = AgendaRules.Add(plan, text, source: null, DocketItemRules.HubByline, context);
        if (added.Refusal is not null || added.Events is not [MeetingEvent.ItemAdded e])
            return added;
        return e with { Item = e.Item with { IsForMotions = true } };
    }

    /// <summary>An item that was there only for this motion goes with it, unless it was posted or is taken up.</summary>
    public static Decision<MeetingEvent> TakeOff(Meeting meeting, AgendaItem there, string source)
    {
        var others = there.Text.Motions().Remove(there.MotionOf(source)!);
        if (others.IsEmpty && IsDraft(meeting, there))
            return new MeetingEvent.ItemRemoved(there.Item);
        return Change(meeting, there, others);
    }

    /// <summary>
    /// After these changes by the hub, motions that have a draft item of their own join a carried-over item on their bill. So the agenda
    /// is the same whichever came first, which a correction can change.
    /// </summary>
    public static Decision<MeetingEvent> Regrouped(Meeting meeting, Decision<MeetingEvent> changes)
    {
        if (changes.Refusal is not null || changes.Events.IsEmpty)
            return changes;
        var after = changes.Events.Aggregate(meeting,
            (now, next) => MeetingDecider.FoldStep(now, new(default, 0, 0, default, 0, new(null, null), default, next)));
        var plan = after.ItsPlan;
        var pairs = from own in plan.Items
                    where own is { Source: null, Text: { Files: null, Proposed: not null } } && IsDraft(after, own)
                        && plan.TakenOver.All(taken => taken.Here != own.Item)
                    from other in plan.Items
                    where other.Item != own.Item && other.Text is { Print: null, Referral: null } && MayJoin(after, other, own.Text)
                        && (other.Source is not null || other.IsForMotions)
                    let motions = other.Text.Motions().AddRange(own.Text.Motions())
                    where motions.Length <= MeetingLimits.MaxProposedMotions
                    select Change(after, other, motions).Events.Add(new MeetingEvent.ItemRemoved(own.Item));
        return Decision<MeetingEvent>.Accept([.. changes.Events, .. pairs.FirstOrDefault([])]);
    }

    public static AgendaItem? Holding(MeetingPlan plan, string source) =>
        plan.Items.FirstOrDefault(item => item.MotionOf(source) is not null);

    /// <summary>What stands against a text that a person writes. Was: the item that it changes; null for a new one.</summary>
    public static Refusal? ValidateWriting(MeetingPlan plan, AgendaItem? was, ItemText text)
    {
        if (was?.Text.Proposed is not null && (text.Kind != ItemKind.Action || text.Bill != was.Text.Bill))
            return MeetingRefusals.HasProposedMotion;
        var becomesConsent = text is { Kind: ItemKind.Consent, Bill: not null }
            && (was?.Text.Kind != ItemKind.Consent || was.Text.Bill != text.Bill);
        if (becomesConsent && plan.Items.Any(item => item.Text.Bill == text.Bill && item.Text.Proposed is not null))
            return MeetingRefusals.BillHasProposedMotion;
        return null;
    }

    private static Decision<MeetingEvent> Change(Meeting meeting, AgendaItem there, ImmutableArray<DebatedMotion> motions)
    {
        if (meeting is Meeting.Sitting sitting && DocketItemRules.IsDealtWith(sitting.Session, there.Item))
            return Decision<MeetingEvent>.Accept();
        if (motions.SequenceEqual(there.Text.Motions()))
            return Decision<MeetingEvent>.Accept();
        var text = there.Text with
        {
            Kind = ItemKind.Action,
            Title = IsDraft(meeting, there) ? motions[0].Title : there.Text.Title,
            Proposed = motions.IsEmpty ? null : motions,
        };
        return new MeetingEvent.ItemChanged(there with { Text = text }, DocketItemRules.HubByline);
    }

    private static bool MayJoin(Meeting meeting, AgendaItem item, ItemText text) =>
        text.Bill is not null && item.Text.Bill == text.Bill && item.Text.Kind is ItemKind.Action or ItemKind.Consent
        && item.Text.Motions().Length < MeetingLimits.MaxProposedMotions && !IsTakenUp(meeting, item);

    /// <summary>The item is still the hub's to retitle or remove. A posted one keeps its title, on which its notice may hang.</summary>
    private static bool IsDraft(Meeting meeting, AgendaItem item) =>
        item.IsForMotions && !IsTakenUp(meeting, item) && meeting.ItsPlan.Published.All(posted => posted.Item != item.Item);

    private static bool IsTakenUp(Meeting meeting, AgendaItem item) =>
        meeting is Meeting.Sitting sitting && sitting.Session.Business.HasTakenUp(item.Item);
}
