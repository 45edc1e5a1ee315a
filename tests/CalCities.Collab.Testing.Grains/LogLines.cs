using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Testing;

/// <summary>Keeps what is logged, for a test to read or to show when it fails.</summary>
public sealed class LogLines : ILoggerProvider, ILogger
{
    public ConcurrentQueue<string> All { get; } = [];

    public ConcurrentQueue<Exception> Failures { get; } = [];

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        All.Enqueue(formatter(state, exception));
        if (exception is not null)
            Failures.Enqueue(exception);
    }

    public void Dispose()
    {
    }
}
