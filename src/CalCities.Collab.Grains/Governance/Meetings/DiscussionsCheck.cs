using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Preparing;
using Dapper;

namespace CalCities.Collab.Meetings;

/// <summary>Finds the discussions that an item without one could get: the group's open ones, and those of its earlier items.</summary>
internal sealed class DiscussionsCheck(IEventStore store, IHubDatabase database, IGrainFactory grains, TimeProvider clock)
    : ICommandCheck<MeetingCommand>
{
    /// <summary>An item that is carried over comes from one of the group's last few meetings.</summary>
    private const int EarlierMeetings = 6;

    private static readonly string[] Indexes = ["threads", MeetingQueries.Index];

    public bool Takes(MeetingCommand command) => command is MeetingCommand.FindDiscussions;

    public async Task<Outcome> Deliver(Delivery<MeetingCommand> delivery)
    {
        if (await delivery.DryRun() is { } refused)
            return refused;
        if (await FactOf(delivery.To) is not { HasEnded: false } meeting)
            return await delivery.Execute(checkResult: null);

        // A list that is behind could show one discussion where there are two, so the command is sent again until it has caught up.
        var head = await store.Head();
        foreach (var index in Indexes)
        {
            var reached = await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitForIndex(index, head);
            if (reached.Of(index) >= head)
                continue;
            // Waiting for a list that fails would hold up every policy. The chair can still choose the discussion.
            if (reached.IsFailing(index))
                return await delivery.Execute(checkResult: null);
            return new Outcome.Unknown();
        }

        var open = await OpenIn(meeting.Group);
        if (open.IsEmpty)
            return await delivery.Execute(checkResult: null);
        return await delivery.Execute(new DiscussionsFact(open, await EarlierItems(meeting)));
    }

    private async Task<ImmutableArray<OpenDiscussion>> OpenIn(GroupId group)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Thread, string? Bill, int Readers)>(
            "select thread, bill, readers from threads_list where group_slug = @slug and closed = 0", new { slug = group.Value }));
        return
        [
            .. from row in rows
               let bill = row.Bill is null ? (BillId?)null : new BillId(row.Bill)
               select new OpenDiscussion(new(row.Thread), bill, (Threads.Readers)row.Readers),
        ];
    }

    private async Task<ImmutableArray<DiscussedItem>> EarlierItems(MeetingFact meeting)
    {
        var all = await new MeetingQueries(database, clock).Of(meeting.Group);
        var earlier = all.Rows.Where(row => row.Starts < meeting.Starts).OrderByDescending(row => row.Starts).Take(EarlierMeetings);
        List<DiscussedItem> items = [];
        foreach (var row in earlier)
        {
            var discussed = (await FactOf(row.Meeting.Stream))?.Discussed ?? [];
            items.AddRange(discussed.Select(one => one with { Item = one.Item.CarriedFrom(row.Meeting) }));
        }

        return [.. items];
    }

    private async Task<MeetingFact?> FactOf(StreamId meeting) => (await grains.GrainOf(meeting).GetFact()).Fact as MeetingFact;
}
