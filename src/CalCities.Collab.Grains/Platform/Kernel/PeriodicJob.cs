using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

/// <summary>Work that every host repeats. A failure, such as a database outage, is logged, and the next run tries again.</summary>
public abstract class PeriodicJob(TimeSpan period, TimeProvider clock, ILogger logger) : BackgroundService
{
    protected TimeProvider Clock => clock;

    protected abstract Task RunOnce(CancellationToken cancel);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(period, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
            await Attempt(GetType().Name, RunOnce, stoppingToken);
    }

    /// <summary>Logs a failure under this name. A host that is stopping does not wait for the work.</summary>
    protected async Task Attempt(string name, Func<CancellationToken, Task> work, CancellationToken cancel)
    {
        try
        {
            await work(cancel).WaitAsync(cancel);
        }
        catch (Exception failure)
        {
            if (!cancel.IsCancellationRequested)
                logger.LogWarning(failure, "{Job} failed and will be tried again.", name);
        }
    }
}
