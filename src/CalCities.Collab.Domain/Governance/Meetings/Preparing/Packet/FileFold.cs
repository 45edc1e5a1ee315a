namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Only a change to an item's public files calls for another posting.</summary>
internal static class FileFold
{
    public static MeetingPlan Attached(MeetingPlan plan, MeetingEvent.FileAttached e) => Change(plan, e.Item, files => files.Add(e.File));

    public static MeetingPlan Changed(MeetingPlan plan, MeetingEvent.FileChanged e) =>
        Change(plan, e.Item, files => files.Select(file => file.Has(e.File.Hash) ? e.File : file));

    public static MeetingPlan Replaced(MeetingPlan plan, MeetingEvent.FileReplaced e) =>
        Change(plan, e.Item, files => files.Select(file => file.Has(e.Hash) ? e.File : file));

    public static MeetingPlan Moved(MeetingPlan plan, MeetingEvent.FileMoved e) => Change(plan, e.Item, files =>
    {
        var moved = files.First(file => file.Has(e.Hash));
        var others = files.Remove(moved);
        return others.Insert(others.TakeWhile(file => !file.Has(e.Before)).Count(), moved);
    });

    public static MeetingPlan Removed(MeetingPlan plan, MeetingEvent.FileRemoved e) =>
        Change(plan, e.Item, files => files.Where(file => !file.Has(e.Hash)));

    /// <summary>The one change that reaches into agendas already posted. There it leaves its date.</summary>
    public static MeetingPlan Withdrawn(MeetingPlan plan, MeetingEvent.FileWithdrawn e, DateTimeOffset at) => plan with
    {
        Items = [.. plan.Items.Select(item => ForMembers(item, e.Hash, noted: null))],
        Tabled = [.. plan.Tabled.Select(tabled => tabled with { Item = ForMembers(tabled.Item, e.Hash, noted: null) })],
        Published = [.. plan.Published.Select(item => ForMembers(item, e.Hash, at))],
        Postings =
        [
            .. plan.Postings.Select(posting => posting with { Items = [.. posting.Items.Select(item => ForMembers(item, e.Hash, at))] }),
        ],
    };

    private static AgendaItem ForMembers(AgendaItem item, string hash, DateTimeOffset? noted) => item with
    {
        Text = item.Text.WithFiles(item.Text.AllFiles()
            .Select(file => file.Has(hash) && file.IsPublic ? file with { IsPublic = false, Withdrawn = noted } : file)),
    };

    private static MeetingPlan Change(MeetingPlan plan, int number, Func<ImmutableArray<ItemFile>, IEnumerable<ItemFile>> change)
    {
        var was = plan.Find(number)!;
        var now = was with { Text = was.Text.WithFiles(change(was.Text.AllFiles())) };
        return plan with
        {
            Items = plan.Items.Replace(was, now),
            IsChanged = plan.IsChanged || !was.Text.PublicFiles().SequenceEqual(now.Text.PublicFiles()),
        };
    }
}
