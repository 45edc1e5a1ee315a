using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Kernel.Files;

/// <summary>Adds the file store and its cleanup to a host.</summary>
internal static class FileHosting
{
    public static void AddFileStore(this IServiceCollection services)
    {
        services.AddSingleton<FileStore>();
        services.AddHostedService<FileCleanup>();
    }
}
