using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>"Put on the agenda" is one command that records what it did, so its Undo takes back that and nothing else.</summary>
internal static class PutOnAgendaRules
{
    public static Decision<MeetingEvent> Put(MeetingContext context, MeetingCommand.PutBills c)
    {
        var before = context.Plan;
        if (context.LacksInGroup(DiscussionRights.PutBills) is { } refusal)
            return refusal;
        if (c.Press is not { Length: > 0 and <= PutPress.MaxKeyLength })
            return DiscussionRefusals.BadPress;
        if (c.Bills.IsDefaultOrEmpty || c.Bills.Any(bill => bill.Item.Bill is null))
            return DiscussionRefusals.BadPress;
        if (PutPress.In(before, c.Press) is not null)
            return Decision<MeetingEvent>.Accept();

        var missing = c.Bills.Select(bill => bill.Item).Where(text => before.Items.All(item => item.Text.Bill != text.Bill));
        var added = RecurringItemRules.AddItems(context, new([], [.. missing]));
        return context.Then(added, withItems => LinkAndAsk(withItems, c, before.LastItem));
    }

    public static Decision<MeetingEvent> TakeBack(MeetingContext context, MeetingCommand.TakeBackBills c)
    {
        var plan = context.Plan;
        if (context.LacksInGroup(DiscussionRights.PutBills) is { } refusal)
            return refusal;
        if (PutPress.In(plan, c.Press) is not { } press || c.Unused.IsDefault)
            return DiscussionRefusals.BadPress;
        if (press.IsUndone)
            return Decision<MeetingEvent>.Accept();

        var removed = press.Added.Where(item => IsUntouched(context, press, item)).Select(item => item.Item).ToList();
        var unlinked = press.Linked.Where(link => removed.Contains(link.Item.Item) || MayUnlink(plan, press, link, c.Unused));
        ImmutableArray<MeetingEvent> events =
        [
            .. removed.Select(item => new MeetingEvent.ItemRemoved(item)),
            .. unlinked.Select(link => new MeetingEvent.DiscussionSet(link.Item.Item, Thread: null)),
        ];
        var after = context.MeetingAfter(events).ItsPlan;
        var stillAsked = press.Linked.Select(link => link.Thread).Where(after.HasDiscussion);
        return Decision<MeetingEvent>.Accept(events.Add(new MeetingEvent.BillsTakenBack(c.Press, [.. press.Asked.Except(stillAsked)])));
    }

    private static Decision<MeetingEvent> LinkAndAsk(MeetingContext context, MeetingCommand.PutBills c, int lastItemBefore)
    {
        var plan = context.Plan;
        List<MeetingEvent.DiscussionSet> links = [];
        List<ThreadId> discussions = [];
        foreach (var item in plan.Items)
        {
            if (c.Bills.FirstOrDefault(bill => bill.Item.Bill == item.Text.Bill) is not { } put)
                continue;
            var recorded = plan.DiscussionOf(item.Item);
            if (recorded is null)
                links.Add(new(item.Item, put.Discussion));
            discussions.Add(recorded ?? put.Discussion);
        }

        var asking = InvitationRules.AskForStances(context, new([.. discussions], IsReminder: false));
        if (asking.Refusal is not null)
            return asking;
        var done = new MeetingEvent.BillsPut(
            c.Press,
            Added: [.. plan.Items.Select(item => item.Item).Where(item => item > lastItemBefore)],
            Linked: [.. links.Select(link => link.Item)],
            Opened: [.. c.Bills.Where(bill => bill.IsOpened).Select(bill => bill.Discussion)],
            Asked: [.. discussions.Except(plan.Absences.Discussions)]);
        return Decision<MeetingEvent>.Accept([.. links, .. asking.Events, done]);
    }

    /// <summary>Nobody has edited it, added a file or motion, chosen its discussion, posted it or taken it up.</summary>
    private static bool IsUntouched(MeetingContext context, PutPress press, AgendaItem added)
    {
        var plan = context.Plan;
        if (plan.Find(added.Item) is not { } now || Kinds.Write(now) != Kinds.Write(added))
            return false;
        if (plan.DiscussionOf(added.Item) != press.Linked.FirstOrDefault(link => link.Item.Item == added.Item)?.Thread)
            return false;
        if (plan.Published.Any(posted => posted.Item == added.Item))
            return false;
        return context.Meeting.ItsSession is not { } session
            || !(session.Business.HasTakenUp(added.Item) || session.Roll.Recusals.Values.Any(items => items.ContainsKey(added.Item)));
    }

    /// <summary>An item that was there before loses the discussion that the press gave it, unless members have begun to use that.</summary>
    private static bool MayUnlink(MeetingPlan plan, PutPress press, DiscussedItem link, ImmutableArray<ThreadId> unused)
    {
        if (press.Added.Any(item => item.Item == link.Item.Item) || plan.DiscussionOf(link.Item.Item) != link.Thread)
            return false;
        return !press.Opened.Contains(link.Thread) || unused.Contains(link.Thread);
    }
}
