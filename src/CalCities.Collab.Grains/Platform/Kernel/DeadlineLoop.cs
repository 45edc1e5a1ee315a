using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Sends what is due, at most a second late. A deadline that fails because of a bug is parked. It stays in the due index, where a later
/// event can still replace it or take it back.
/// </summary>
internal sealed class DeadlineLoop(
    IEnumerable<DeadlineLine> rules, DueIndex index, FeedReader feed, IEventStore store, IHubDatabase database, Kinds kinds,
    StepSender sender, Func<long, Task> waitForIndex, TimeProvider clock, CancellationToken ending)
{
    /// <summary>
    /// The next 500 that aren't parked or held. A deadline that a stream set for itself isn't held behind another, since its decider has
    /// seen all that happened since: a failed reminder doesn't keep an election open. One from another stream keeps its order.
    /// </summary>
    private const string NextDue =
        """
        select rule as Rule, key as Key, stream as Stream, kind as Kind, body as Body, position as Position, part as Part, member as Member
        from due d
        where at <= @now and not exists (
            select 1 from parked_steps p where p.rule = d.rule and (
                p.stream = ''
                or (p.position = d.position and p.part = d.part)
                or (p.stream = d.stream and d.stream <> (select e.stream from events e where e.position = d.position))))
        order by d.at, d.rule, d.position, d.part limit 500
        """;

    private const string RetriedOrWithdrawn =
        """
        p.due_key is not null and (p.error is null or (p.stream <> '' and not exists (
            select 1 from due d where d.rule = p.rule and d.key = p.due_key and d.position = p.position)))
        """;

    private readonly Dictionary<string, DeadlineLine> byName = rules.ToDictionary(rule => rule.Name, StringComparer.Ordinal);
    private readonly ParkedSteps parkedSteps = new(database);

    public async Task Run()
    {
        while (!ending.IsCancellationRequested)
        {
            // Whatever the log has taken back by now must have left the index.
            await waitForIndex(await store.Head(ending));
            if (await SendDue() && !await Unpark())
                await Task.Delay(FeedReader.LookEvery, clock, ending);
        }
    }

    /// <summary>False if it stopped after parking one, which may hold others.</summary>
    private async Task<bool> SendDue()
    {
        var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
        foreach (var due in await database.Read(connection => connection.QueryAsync<Due>(NextDue, new { now }), ending))
        {
            if (clock is IRewindableClock { IsInThePast: true })
                break;
            try
            {
                if (byName.TryGetValue(due.Rule, out var rule))
                    await sender.Send(rule.Read(due, kinds), ending);
            }
            catch (RuleFailedException failure)
            {
                var parked = sender.Failed(new(due.Rule, due.Position, due.Part, due.Stream, due.Key), failure);
                await parkedSteps.Write(ParkedSteps.Save, parked, ending);
                return false;
            }

            // The position spares a row that a later event has replaced.
            await database.Write((connection, transaction) => connection.ExecuteAsync(
                "delete from due where rule = @Rule and key = @Key and position = @Position", due, transaction), ending);
        }

        return true;
    }

    /// <summary>Releases the deadlines that an admin has retried or that are no longer set. True if there were any.</summary>
    private async Task<bool> Unpark()
    {
        var released = await parkedSteps.Where(RetriedOrWithdrawn, null, ending);
        foreach (var first in released.Where(step => step.HoldsWholeRule).DistinctBy(step => step.Rule, StringComparer.Ordinal))
        {
            if (byName.TryGetValue(first.Rule, out var rule))
                await Replay(rule, first.Position - 1);
        }

        // An event that failed again in the replay has an error again, and stays.
        foreach (var step in released)
            await parkedSteps.Write(step.HoldsWholeRule ? $"{ParkedSteps.Delete} and error is null" : ParkedSteps.Delete, step, ending);
        return !released.IsEmpty;
    }

    /// <summary>Indexes a rule's events again from the one that it failed on, so that later events still have the last word.</summary>
    private async Task Replay(DeadlineLine rule, long position)
    {
        for (var head = await store.Head(ending); position < head;)
        {
            var (page, batch) = (await feed.After(position), new IndexBatch());
            position = page.End;
            foreach (var recorded in page.Events)
                index.Project(rule, recorded, batch);
            if (batch.Statements.Count == 0)
                continue;
            await database.Write((connection, transaction) => IndexLoops.Execute(batch, connection, transaction), ending);
            // That write may have overwritten what the index made of a newer event, so the replay must reach that event too.
            head = await store.Head(ending);
        }
    }
}
