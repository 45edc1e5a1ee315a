using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel.Files;

/// <summary>Adds the file store and its cleanup to a host.</summary>
internal static class FileHosting
{
    public static void AddFileStore(this IServiceCollection services)
    {
        services.AddSingleton(provider => new FileStore(
            provider.GetRequiredService<IHubDatabase>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<FileStore>>()));
        services.AddHostedService<FileCleanup>();
    }
}
