using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace CalCities.Collab.Kernel;

/// <summary>
/// After an upgrade or a restore, lists are rebuilt. A half-built list shows the past, such as a post that was hidden since, so what starts
/// after this waits for them. It doesn't wait for one that fails or stands still, which must keep nobody from a vote.
/// Nor does it wait for a background index.
/// </summary>
public static class CatchingUp
{
    /// <summary>Needs AddCluster before it.</summary>
    public static void AddCatchingUp(this IHostApplicationBuilder builder) => builder.Services.AddHostedService<Wait>();

    private sealed class Wait(IEventStore store, IGrainFactory grains) : IHostedService
    {
        public async Task StartAsync(CancellationToken cancellationToken)
        {
            var feed = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
            var head = await store.Head(cancellationToken);
            var reached = await feed.Reached().WaitAsync(cancellationToken);
            for (var before = -1L; reached.Shared < head && reached.Shared > before;)
            {
                (before, reached) = (reached.Shared, await feed.WaitFor(head).WaitAsync(cancellationToken));
                Report("the lists", reached.Shared, head);
            }

            foreach (var index in reached.Lagging.Where(index => !index.IsBackground).Select(index => index.Name))
            {
                for (var before = -1L; reached.Of(index) < head && reached.Of(index) > before && !reached.IsFailing(index);)
                {
                    (before, reached) = (reached.Of(index), await feed.WaitForIndex(index, head).WaitAsync(cancellationToken));
                    Report($"the list {index}", reached.Of(index), head);
                }
            }
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        /// <summary>A wait ends after ten seconds, so a long rebuild prints a line that often, and a short one none.</summary>
        private static void Report(string what, long reached, long head)
        {
            if (reached < head)
                Console.WriteLine(FormattableString.Invariant($"Rebuilding {what}: {100 * reached / head}% of {head:N0} events."));
        }
    }
}
