namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Adds several items at once around the business that an agenda has already, and none of them twice.</summary>
internal static class RecurringItemRules
{
    public static Decision<MeetingEvent> AddItems(MeetingContext context, MeetingCommand.AddItems c)
    {
        var (plan, wanted, events) = (context.Plan, c.All(), new List<MeetingEvent>());
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (context.Meeting.HasBegun)
            return AgendaRefusals.OneItemAtATime;
        if (wanted.Length > MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;

        var (opening, next) = (c.Opening.IsDefault ? 0 : c.Opening.Length, 0);
        var existing = RecurringItems.Match(plan, wanted);
        foreach (var (index, text) in wanted.Index())
        {
            if (PlaceOf(existing[index]) is { } there)
            {
                next = there + 1;
                continue;
            }

            var decision = AgendaRules.AddItem(context with { Meeting = new Meeting.Planned(plan) }, new(text));
            if (decision.Events is not [MeetingEvent.ItemAdded added])
                return decision;
            var place = index < opening ? next : existing.Skip(index).Min(PlaceOf) ?? plan.Items.Length;
            events.Add(added);
            if (place < plan.Items.Length)
                events.Add(new MeetingEvent.ItemMoved(added.Item.Item, place + 1));
            (plan, next) = (plan with { Items = plan.Items.Insert(place, added.Item), LastItem = added.Item.Item }, place + 1);
        }

        return Decision<MeetingEvent>.Accept([.. events]);

        int? PlaceOf(AgendaItem? item) => item is null ? null : plan.Items.IndexOf(item);
    }
}
