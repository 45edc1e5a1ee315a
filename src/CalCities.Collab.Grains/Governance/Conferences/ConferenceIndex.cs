namespace CalCities.Collab.Conferences;

/// <summary>The conferences that were planned. Its one topic is "all".</summary>
internal sealed class ConferenceIndex : IIndex
{
    public string Name => "conferences";
    public int Version => 1;
    public IReadOnlyList<string> Tables => ["conferences"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        var plan = (recorded.Event as ConferenceEvent.Planned)?.Plan ?? (recorded.Event as ConferenceEvent.DeadlinesMoved)?.Plan;
        if (plan is null)
            return;
        batch.Run(
            """
            insert into conferences (conference, title, sign_by) values (@Key, @Title, @signBy)
            on conflict (conference) do update set title = excluded.title, sign_by = excluded.sign_by
            """, new { recorded.Stream.Key, plan.Title, signBy = plan.SignBy.ToUnixTimeMilliseconds() });
        batch.Touch("all");
    }
}
