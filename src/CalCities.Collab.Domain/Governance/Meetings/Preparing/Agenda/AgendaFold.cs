namespace CalCities.Collab.Meetings.Preparing;

internal static class AgendaFold
{
    public static MeetingPlan Scheduled(MeetingEvent.Scheduled e) => new(
        e.Group, e.GroupName, e.Title, e.IsSpecial, e.Starts, e.Place, e.NoticeHours,
        Items: [], LastItem: 0, Posted: [], Pulled: [], Revision: 0, InTime: false, IsChanged: false);

    public static MeetingPlan After(MeetingPlan plan, Recorded<MeetingEvent> recorded) => Noticed(recorded.Event switch
    {
        MeetingEvent.Rearranged e => plan with { Title = e.Title, Starts = e.Starts, Place = e.Place, IsChanged = true },
        MeetingEvent.ItemAdded e => Added(plan, e.Item),
        MeetingEvent.ItemTakenOver e =>
            Added(plan, e.Item) with { TakenOver = plan.TakenOver.Add(new(e.From, e.FromItem, e.Item.Item)) },
        MeetingEvent.ItemChanged e => With(plan, plan.Items.Select(item => item.Item == e.Item.Item ? e.Item : item)),
        MeetingEvent.ItemMoved e => Moved(plan, e),
        MeetingEvent.ItemRemoved { IsHandedBack: true } e =>
            Removed(plan, e.Item) with { TakenOver = [.. plan.TakenOver.Where(taken => taken.Here != e.Item)] },
        MeetingEvent.ItemRemoved e => Removed(plan, e.Item),
        MeetingEvent.ItemTabled e => Removed(plan, e.Item.Item) with { Tabled = plan.Tabled.Add(new(e.Item, e.To, e.ToTitle, e.ToStarts)) },
        MeetingEvent.ItemPulled e => plan with { Pulled = plan.Pulled.Add(e.Item) },
        MeetingEvent.DiscussionSet e => ItemDiscussions.After(plan, e),
        MeetingEvent.BillsPut e => PutPress.After(plan, e),
        MeetingEvent.BillsTakenBack e => PutPress.After(plan, e) with { IsChanged = plan.IsChanged && !IsAsPosted(plan, plan.Items) },
        MeetingEvent.AgendaPosted e => Posted(plan, e, recorded.Time),
        MeetingEvent.FileAttached e => FileFold.Attached(plan, e),
        MeetingEvent.FileChanged e => FileFold.Changed(plan, e),
        MeetingEvent.FileReplaced e => FileFold.Replaced(plan, e),
        MeetingEvent.FileMoved e => FileFold.Moved(plan, e),
        MeetingEvent.FileWithdrawn e => FileFold.Withdrawn(plan, e, recorded.Time),
        MeetingEvent.FileRemoved e => FileFold.Removed(plan, e),
        _ => throw MeetingFold.CannotFollow(recorded),
    });

    private static MeetingPlan Added(MeetingPlan plan, AgendaItem item)
    {
        if (ResolutionText.ConferenceOfNotice(item) is { } conference && !plan.Conferences.Contains(conference))
            plan = plan with { Conferences = plan.Conferences.Add(conference) };
        return With(plan, plan.Items.Add(item)) with { LastItem = Math.Max(plan.LastItem, item.Item) };
    }

    /// <summary>An item that goes back to its place can leave the agenda as it was posted.</summary>
    private static MeetingPlan Moved(MeetingPlan plan, MeetingEvent.ItemMoved e)
    {
        var items = Removed(plan, e.Item).Items.Insert(e.Place - 1, plan.Find(e.Item)!);
        return plan with { Items = items, IsChanged = !IsAsPosted(plan, items) };
    }

    private static bool IsAsPosted(MeetingPlan plan, ImmutableArray<AgendaItem> items) =>
        plan.Postings is [.., var last] && (last.Title, last.Starts, last.Place) == (plan.Title, plan.Starts, plan.Place)
        && Kinds.Write(last.Items) == Kinds.Write(items);

    private static MeetingPlan Removed(MeetingPlan plan, int number) => With(plan, plan.Items.Where(item => item.Item != number));

    private static MeetingPlan With(MeetingPlan plan, IEnumerable<AgendaItem> items) => plan with { Items = [.. items], IsChanged = true };

    /// <summary>Of too many postings the first goes that came too late: on the others hangs what is noticed.</summary>
    private static MeetingPlan Posted(MeetingPlan plan, MeetingEvent.AgendaPosted e, DateTimeOffset at)
    {
        var kept = plan.Postings;
        if (kept.Length >= MeetingLimits.MaxPostings)
            kept = kept.Remove(kept.FirstOrDefault(posted => !posted.InTime) ?? kept[0]);
        var posting = new PostedAgenda(e.Revision, e.Items, at, e.InTime, plan.Title, plan.Starts, plan.Place)
        {
            Letterhead = e.Letterhead,
            By = e.By.DisplayName,
            Officers = e.Officers ?? [],
        };
        return plan with { Revision = e.Revision, Published = e.Items, Postings = kept.Add(posting), IsChanged = false };
    }

    /// <summary>
    /// What is noticed hangs on how item and start read now, not on how they came to: a slip that is put right costs nothing.
    /// </summary>
    private static MeetingPlan Noticed(MeetingPlan plan)
    {
        var notices = PostedAgenda.Noticing(plan.Postings, plan.Starts).ToArray();
        var announced = notices.SelectMany(posted => posted.Items).ToLookup(item => item.Item, item => item.Text);
        // Resolutions come from other bodies and petitions until the day of the meeting, so one posted item gives notice of them all.
        var sources = notices.Take(1).SelectMany(posted => posted.Items).Select(item => item.Source).ToHashSet(StringComparer.Ordinal);
        var noticed = plan.Items.Where(item => announced[item.Item].FirstOrDefault()?.Announces(item.Text) == true
            || (item.Text.Resolution is { } resolution && sources.Contains(ResolutionText.NoticeOf(resolution.Conference))));
        return plan with { InTime = notices.Length > 0, Posted = [.. noticed.Select(item => item.Item)] };
    }
}
