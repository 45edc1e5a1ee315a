using CalCities.Collab.Accounts;
using CalCities.Collab.Security;
using CalCities.Collab.Settings;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace CalCities.Collab.SignIn;

/// <summary>Prints the one-time link by which a hub where no admin has an account gets one, once it listens.</summary>
internal sealed class FirstAdmin(
    Demonstration demonstration, AccountDirectory accounts, IGrainFactory grains, IServer server, IConfiguration settings,
    IHostApplicationLifetime host, ILogger<FirstAdmin> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (demonstration.IsOn)
            return;
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var listening = host.ApplicationStarted.Register(started.SetResult);
        await using var ending = stoppingToken.Register(() => started.TrySetCanceled(stoppingToken));
        try
        {
            await started.Task;
            if (!await accounts.NeedsFirstAdmin(stoppingToken))
                return;
            var secret = await grains.GetGrain<IFirstAdminGrain>(IFirstAdminGrain.Key).Issue();
            Console.WriteLine($"This hub has no admin yet. Whoever opens this link becomes its first, once: {Address()}/first/{secret}");
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Stopped before it had started.
        }
        catch (Exception failure)
        {
            logger.LogError(failure, "The link for the first admin could not be made; start again.");
        }
    }

    private string Address() => settings["Hub:Address"]?.Trim() is { Length: > 0 } given
        ? given.TrimEnd('/')
        : Addresses.Openable(server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault() ?? Addresses.Default);
}
