using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>How items name measures that staff entered. A posted item keeps the number that the public was given.</summary>
internal static class MeasureItemRules
{
    public static Decision<MeetingEvent> FollowMeasure(Meeting meeting, MeetingCommand.FollowMeasure c)
    {
        if (meeting is not Meeting.Planned { Plan: var plan })
            return Decision<MeetingEvent>.Accept();
        return Decision<MeetingEvent>.Accept(
        [
            .. from item in plan.Items
               where item.Text.Bill == c.From && plan.Published.All(posted => posted.Item != item.Item)
               select new MeetingEvent.ItemChanged(Renumbered(item, c.To), DocketItemRules.HubByline),
        ]);
    }

    /// <summary>A new item has its measure's present number. A title that the hub wrote says what "Budget item 1" is.</summary>
    public static AgendaItem AsAdded(AgendaItem item, DecisionContext context)
    {
        if (item.Text.Bill is not { } id || context.GetFact<BillFact>(id.Stream) is not { } bill)
            return item;
        var (title, room) = (item.Text.Title, MeetingLimits.MaxTitleLength - item.Text.Title.Length - " (…)".Length);
        if (bill.OutsideName is not null && room > 0 && item.Text is { Print: not null } or { Proposed: not null }
            && title.StartsWith($"{bill.Number}:", StringComparison.Ordinal))
            title = title.Insert(bill.Number.Length, $" ({Threads.PostWords.Short(bill.Subject.TrimEnd('.'), room)})");
        item = item with { Text = item.Text with { Title = title } };
        return bill.Successor is { Number.Kind: not null } successor ? Renumbered(item, successor) : item;
    }

    private static AgendaItem Renumbered(AgendaItem item, BillId to)
    {
        var (was, now) = (item.BillNumber!, to.Number!.ToString());
        var text = item.Text with { Bill = to, Title = Retitled(item.Text.Title) };
        if (text.Proposed is { } motions)
            text = text with { Proposed = [.. motions.Select(motion => motion with { Title = Retitled(motion.Title) })] };
        return item with { Text = text, BillNumber = now, IsOnBallot = false };

        string Retitled(string title)
        {
            var at = title.IndexOf(was, StringComparison.Ordinal);
            if (at < 0 || char.IsDigit(title.ElementAtOrDefault(at + was.Length)))
                return title;
            var changed = title.Remove(at, was.Length).Insert(at, now);
            return changed.Length > MeetingLimits.MaxTitleLength ? Threads.PostWords.Short(changed, title.Length - 1) : changed;
        }
    }
}
