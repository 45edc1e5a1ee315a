using System.Data.Common;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Configuration;
using Npgsql;

namespace CalCities.Collab.Kernel;

/// <summary>
/// A host's address among the hosts of one PostgreSQL, held as a lock on a connection of its own. Orleans lets two silos listen on one
/// port, and the later one declares the earlier one dead: so a host takes its seat before it joins.
/// </summary>
internal sealed class SiloSeat : IDisposable
{
    private const int DefaultPort = 11_111;

    /// <summary>An idle connection is answered in a millisecond, however busy the host's others are.</summary>
    private const int AnswerSeconds = 3;

    private readonly NpgsqlConnection connection;

    private SiloSeat(IPEndPoint address, NpgsqlConnection connection) => (Address, this.connection) = (address, connection);

    public IPEndPoint Address { get; }

    /// <summary>What the other hosts know this one by.</summary>
    public X509Certificate2 Certificate { get; private set; } = null!;

    private object Key => new { name = NameOf(Address) };

    /// <exception cref="HubDatabaseException">Cluster:Address or Cluster:SiloPort can't be used, or a live host has them.</exception>
    public static SiloSeat Take(IConfiguration settings, HubDatabaseSetting database)
    {
        var address = new IPEndPoint(AddressIn(settings["Cluster:Address"]), PortIn(settings["Cluster:SiloPort"]));
        TryListening(address);
        var line = new NpgsqlConnectionStringBuilder(database.ConnectionString)
        {
            Pooling = false,
            Timeout = AnswerSeconds,
            CommandTimeout = AnswerSeconds,
            CancellationTimeout = -1,
        };
        line.ApplicationName ??= "CalCities Collab";
        line.Options = $"{line.Options} {PostgresEventStore.ServerOptions}".Trim();
        var seat = new SiloSeat(address, new NpgsqlConnection(line.ConnectionString));
        try
        {
            seat.connection.Open();
            // It waits as long as the server lets it: the lock of a host that has just ended goes a moment after it.
            seat.connection.Execute("select pg_advisory_lock(hashtextextended(@name, 0))", seat.Key, commandTimeout: 4 * AnswerSeconds);
            seat.Certificate = ClusterTls.SharedCertificate(seat.connection);
            return seat;
        }
        catch (Exception failure) when (failure is NpgsqlException or SocketException or TimeoutException)
        {
            seat.Dispose();
            throw new HubDatabaseException(failure is PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable }
                ? $"A live host of this hub has {address}: give this one its own Cluster:SiloPort or, on another machine, Cluster:Address."
                : $"PostgreSQL can't be used as ConnectionStrings:Hub says: {failure.Message}", failure);
        }
    }

    /// <summary>Holds on to the seat, or takes it again after an outage. What it throws says why PostgreSQL doesn't answer.</summary>
    public async Task Hold(CancellationToken cancel)
    {
        try
        {
            if (connection.State != System.Data.ConnectionState.Open)
                await connection.OpenAsync(cancel);
            await connection.ExecuteAsync(
                new CommandDefinition("select pg_try_advisory_lock(hashtextextended(@name, 0))", Key, cancellationToken: cancel));
        }
        catch
        {
            await connection.CloseAsync();
            throw;
        }
    }

    /// <summary>The addresses whose seat nobody holds now. Asking takes none of them beyond its own statement.</summary>
    public static async Task<IPEndPoint[]> FreeAmong(DbConnection connection, IEnumerable<IPEndPoint> addresses)
    {
        var byName = addresses.Distinct().ToDictionary(NameOf, StringComparer.Ordinal);
        var free = await connection.QueryAsync<string>(
            "select name from unnest(@names) name where pg_try_advisory_xact_lock_shared(hashtextextended(name, 0))",
            new { names = byName.Keys.ToArray() });
        return [.. free.Select(name => byName[name])];
    }

    public void Dispose() => connection.Dispose();

    private static string NameOf(IPEndPoint address) => $"silo {address}";

    private static IPAddress AddressIn(string? given)
    {
        if (string.IsNullOrEmpty(given))
            return IPAddress.Loopback;
        if (IPAddress.TryParse(given, out var address) && !address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any))
            return address;
        throw new HubDatabaseException(
            $"Cluster:Address is “{given}”, but must be the IP address at which the other hosts reach this one, such as 10.0.0.5.");
    }

    private static int PortIn(string? given)
    {
        if (string.IsNullOrEmpty(given))
            return DefaultPort;
        if (ushort.TryParse(given, CultureInfo.InvariantCulture, out var port) && port > 0)
            return port;
        throw new HubDatabaseException($"Cluster:SiloPort is “{given}”, but must be a number from 1 to 65535, such as {DefaultPort}.");
    }

    private static void TryListening(IPEndPoint address)
    {
        try
        {
            using var listener = new TcpListener(address);
            listener.Start();
        }
        catch (SocketException failure)
        {
            throw new HubDatabaseException(failure.SocketErrorCode switch
            {
                SocketError.AddressAlreadyInUse =>
                    $"Another host or program listens at {address}: stop it first, or give this host its own Cluster:SiloPort.",
                SocketError.AddressNotAvailable =>
                    $"Cluster:Address is {address.Address}, which this machine doesn't have: give one of its own IP addresses.",
                _ => $"This host can't listen at {address} ({failure.Message}): give it another Cluster:SiloPort or Cluster:Address.",
            }, failure);
        }
    }
}
