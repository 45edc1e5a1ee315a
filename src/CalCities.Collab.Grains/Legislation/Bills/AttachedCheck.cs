using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;
using Dapper;

namespace CalCities.Collab.Bills;

/// <summary>Finds the discussions, followers and agendas that go with a measure to its new number.</summary>
internal sealed class AttachedCheck(IEventStore store, IHubDatabase database, IGrainFactory grains) : ICommandCheck<BillCommand>
{
    private static readonly string[] Indexes = ["threads", "hearings", "debates"];

    public bool Takes(BillCommand command) => command is BillCommand.TakeOver;

    public async Task<Outcome> Deliver(Delivery<BillCommand> delivery)
    {
        if (await delivery.DryRun() is { } refused)
            return refused;
        var (feed, head) = (grains.GetGrain<IFeedRunner>(IFeedRunner.Key), await store.Head());
        foreach (var index in Indexes)
        {
            // The command is sent again until the lists have caught up.
            if ((await feed.WaitForIndex(index, head)).Of(index) < head)
                return new Outcome.Unknown();
        }

        var left = new { bill = delivery.Command is BillCommand.TakeOver { IsUndone: false } c ? c.From.Value : delivery.To.Key };
        var threads = await Query("select thread from threads_list where bill = @bill order by thread");
        var followers = await Query("select member from members_list where member in (select by from hearing_minded where bill = @bill)");
        var meetings = await Query("select meeting from debate_subjects where subject = 'bill/' || @bill");
        return await delivery.Execute(new AttachedFact([.. threads.Select(id => new ThreadId(id))],
            [.. followers.Select(id => new MemberId(id))], [.. meetings.Select(id => new MeetingId(id))]));

        Task<IEnumerable<string>> Query(string sql) => database.Read(connection => connection.QueryAsync<string>(sql, left));
    }
}
