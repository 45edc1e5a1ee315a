using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace CalCities.Collab.Kernel;

/// <summary>
/// The host's loggers, without the warnings and errors that an outage explains: every loop and page would repeat them each second.
/// <see cref="DatabaseWatch"/> tells of it once instead.
/// </summary>
internal sealed class OutageLogs(LoggerFactory logs, Outage outage, TimeProvider clock) : ILoggerFactory
{
    /// <summary>What was asked during an outage fails up to a grain call's time after its end.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(30);

    private long lastAway;
    private int leftOut;
    private Exception? broken;

    private bool IsAftermath => Volatile.Read(ref lastAway) is not 0 and var at && clock.GetElapsedTime(at) < Aftermath;

    /// <summary>Notes the end of an outage; how many entries were left out during it.</summary>
    public int End()
    {
        Volatile.Write(ref lastAway, clock.GetTimestamp());
        Volatile.Write(ref broken, null);
        return Interlocked.Exchange(ref leftOut, 0);
    }

    /// <summary>A broken connection that was left out since the last call, before anyone knew whether an outage had begun.</summary>
    public Exception? TakeBroken() => Interlocked.Exchange(ref broken, null);

    public ILogger CreateLogger(string categoryName) => new Sparing(logs.CreateLogger(categoryName), this);

    public void AddProvider(ILoggerProvider provider) => logs.AddProvider(provider);

    public void Dispose() => logs.Dispose();

    private bool LeavesOut(Exception? failure)
    {
        if (outage.IsOn)
        {
            Interlocked.Increment(ref leftOut);
            return true;
        }

        if (IsAftermath && Outage.IsSignOfOne(failure))
            return true;
        if (BrokenConnectionIn(failure) is not { } cause)
            return false;
        Volatile.Write(ref broken, cause);
        return true;
    }

    private static Exception? BrokenConnectionIn(Exception? failure) => failure switch
    {
        null => null,
        NpgsqlException { InnerException: IOException or SocketException } => failure,
        PostgresException
        {
            SqlState: PostgresErrorCodes.AdminShutdown or PostgresErrorCodes.CrashShutdown or PostgresErrorCodes.CannotConnectNow,
        } => failure,
        _ => BrokenConnectionIn(failure.InnerException),
    };

    private sealed class Sparing(ILogger logger, OutageLogs logs) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => logger.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logger.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (logLevel is not (LogLevel.Warning or LogLevel.Error) || !logs.LeavesOut(exception))
                logger.Log(logLevel, eventId, state, exception, formatter);
        }
    }
}
