using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

/// <summary>
/// On a full disk everything that writes fails and says so, Orleans and the health checks too, often into a file on that disk.
/// Of all those entries one a minute is logged.
/// </summary>
public sealed class FullDiskLogging(ILoggerFactory all, TimeProvider clock) : ILoggerFactory
{
    private readonly TokenBucket allowed = new(clock, 1);

    /// <summary>Puts it before the factory that the host has.</summary>
    public static void AddTo(IServiceCollection services)
    {
        var before = services.Last(service => service.ServiceType == typeof(ILoggerFactory));
        services.Replace(ServiceDescriptor.Singleton<ILoggerFactory>(provider => new FullDiskLogging(
            (ILoggerFactory)(before.ImplementationFactory?.Invoke(provider) ?? Standard(provider)), TimeProvider.System)));

        static LoggerFactory Standard(IServiceProvider provider) => ActivatorUtilities.CreateInstance<LoggerFactory>(provider);
    }

    public ILogger CreateLogger(string categoryName) => new Logger(all.CreateLogger(categoryName), allowed);

    public void AddProvider(ILoggerProvider provider) => all.AddProvider(provider);

    public void Dispose() => all.Dispose();

    private sealed class Logger(ILogger all, TokenBucket allowed) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => all.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => all.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (!DiskRoom.IsCauseOf(exception) || (all.IsEnabled(logLevel) && allowed.TryTake()))
                all.Log(logLevel, eventId, state, exception, formatter);
        }
    }
}
