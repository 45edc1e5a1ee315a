using Npgsql;
using Orleans.Runtime.Messaging;

namespace CalCities.Collab.Kernel;

/// <summary>Whether this host's PostgreSQL is away. A SQLite file never is.</summary>
public sealed class Outage
{
    private volatile bool isOn;

    /// <summary>It has begun or ended. Raised on a pool thread; a handler returns at once.</summary>
    public event EventHandler? Changed;

    public bool IsOn => isOn;

    /// <summary>Whether a failure is that of a database or a host that doesn't answer now, so that asking again later mends it.</summary>
    public static bool IsSignOfOne(Exception? failure) => failure is not null
        && (failure is NpgsqlException { IsTransient: true } or TimeoutException
                or SiloUnavailableException or OrleansMessageRejectionException or ConnectionFailedException
            || IsSignOfOne(failure.InnerException));

    /// <summary>Whether a call to a grain or a database failed, in an outage or otherwise. Anything else is a bug in the caller.</summary>
    public static bool IsFailedCall(Exception failure) => IsSignOfOne(failure) || CommandDispatcher.IsTransient(failure);

    internal void Turn(bool on)
    {
        isOn = on;
        Changed?.Invoke(this, EventArgs.Empty);
    }
}
