using System.Runtime;

namespace CalCities.Collab.Api;

/// <summary>Runs the <see cref="Rehearsal"/> before the host listens.</summary>
internal sealed class WarmUp(ILogger<WarmUp> logger) : IHostedService
{
    /// <summary>A cold host is better than none.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Longer than the 100 ms without a new method after which the runtime begins to count calls.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(Patience);
        try
        {
            await Rehearsal.Run(() => CompilerRests(patience.Token), patience.Token);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested) // The first requests are only slower.
        {
            logger.LogWarning(failure, "The warm-up was cut short. The hub starts without it.");
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static async Task CompilerRests(CancellationToken cancel)
    {
        for (var compiled = 0L; compiled != JitInfo.GetCompiledMethodCount(); await Task.Delay(Pause, cancel))
            compiled = JitInfo.GetCompiledMethodCount();
    }
}
