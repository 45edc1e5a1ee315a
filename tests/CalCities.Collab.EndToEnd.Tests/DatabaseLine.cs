using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace CalCities.Collab;

/// <summary>A way to the tests' PostgreSQL on loopback, which a test takes away from its hosts while the server goes on.</summary>
internal sealed class DatabaseLine : IDisposable
{
    private readonly NpgsqlConnectionStringBuilder server;
    private readonly int port = HostProcess.FreePort();
    private CancellationTokenSource whole = new();
    private TcpListener? listener;
    private volatile bool isSilent;

    public DatabaseLine(HubDatabase database)
    {
        server = new(database.ConnectionString);
        Mend();
    }

    /// <summary>The setting of a host that goes this way.</summary>
    public string Setting =>
        $"--ConnectionStrings:Hub={new NpgsqlConnectionStringBuilder(server.ConnectionString) { Host = "127.0.0.1", Port = port }}";

    /// <summary>As a server that has stopped: connections end, and new ones are refused.</summary>
    public void Cut()
    {
        whole.Cancel();
        listener?.Dispose();
    }

    /// <summary>As a network that drops everything: nothing passes, and nothing is closed.</summary>
    public void FallSilent() => isSilent = true;

    public void Mend()
    {
        Cut();
        (whole, listener, isSilent) = (new(), new(IPAddress.Loopback, port), false);
        listener.Start();
        _ = Accept(listener, whole.Token);
    }

    public void Dispose()
    {
        Cut();
        whole.Dispose();
    }

    private async Task Accept(TcpListener from, CancellationToken cut)
    {
        while (!cut.IsCancellationRequested)
            _ = Carry(await from.AcceptTcpClientAsync(cut), cut);
    }

    private async Task Carry(TcpClient caller, CancellationToken cut)
    {
        using var near = caller;
        using var far = new TcpClient { NoDelay = true };
        near.NoDelay = true;
        await far.ConnectAsync(server.Host!, server.Port, cut);
        await Task.WhenAny(Pump(near.GetStream(), far.GetStream(), cut), Pump(far.GetStream(), near.GetStream(), cut));
    }

    private async Task Pump(NetworkStream from, NetworkStream to, CancellationToken cut)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReadAsync(buffer, cut) is > 0 and var read)
        {
            if (!isSilent)
                await to.WriteAsync(buffer.AsMemory(0, read), cut);
        }
    }
}
