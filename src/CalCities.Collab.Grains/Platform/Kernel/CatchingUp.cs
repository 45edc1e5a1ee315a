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

    /// <summary>Starts the runner, and returns how far it is.</summary>
    internal static Task<FeedReached> StartRunner(IFeedRunner feed, CancellationToken cancel) =>
        Ask(feed.Reached, () => Console.WriteLine("Rebuilding the lists: still preparing."), cancel);

    /// <summary>The runner can't answer while it works on a page, which can take long on a slow machine. So the call is repeated.</summary>
    private static async Task<FeedReached> Ask(Func<Task<FeedReached>> call, Action report, CancellationToken cancel)
    {
        while (true)
        {
            try
            {
                return await call().WaitAsync(cancel);
            }
            catch (TimeoutException)
            {
                report();
            }
        }
    }

    private sealed class Wait(IEventStore store, IGrainFactory grains) : IHostedService
    {
        /// <summary>A list stands still after this many waits in vain, which is a minute. One page can take several.</summary>
        private const int MaxIdleWaits = 6;

        private FeedReached reached = new(0, 0, 0, []);

        public async Task StartAsync(CancellationToken cancellationToken)
        {
            var feed = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
            var head = await store.Head(cancellationToken);
            reached = await StartRunner(feed, cancellationToken);
            await WaitFor(null, () => feed.WaitFor(head), head, cancellationToken);
            foreach (var index in reached.Lagging.Where(index => !index.IsBackground).Select(index => index.Name))
                await WaitFor(index, () => feed.WaitForIndex(index, head), head, cancellationToken);
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        /// <param name="index">Null for the lists that share a loop.</param>
        private async Task WaitFor(string? index, Func<Task<FeedReached>> wait, long head, CancellationToken cancel)
        {
            var idleWaits = 0;
            while (Position() < head && !IsFailing() && idleWaits < MaxIdleWaits)
            {
                var before = Position();
                reached = await Ask(wait, ReportPosition, cancel);
                ReportPosition();
                idleWaits = Position() > before ? 0 : idleWaits + 1;
            }

            long Position() => index is null ? reached.Shared : reached.Of(index);
            bool IsFailing() => index is not null && reached.IsFailing(index);
            void ReportPosition() => Report(index is null ? "the lists" : $"the list {index}", Position(), head);
        }

        /// <summary>A wait ends after ten seconds, so a long rebuild prints a line that often, and a short one none.</summary>
        private static void Report(string what, long position, long head)
        {
            if (position < head)
                Console.WriteLine(FormattableString.Invariant($"Rebuilding {what}: {100 * position / head}% of {head:N0} events."));
        }
    }
}
