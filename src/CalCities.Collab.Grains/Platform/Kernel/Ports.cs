using System.Net;
using System.Net.Sockets;

namespace CalCities.Collab.Kernel;

/// <summary>Ports for a listener that must know its number before it listens, as a silo must.</summary>
public static class Ports
{
    /// <summary>
    /// A free port on loopback. A connection that was just closed lingers on it for a minute: Linux then gives it to nobody who asks for
    /// any port, but lets a listener have it by its number.
    /// </summary>
    public static int Reserve()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = (IPEndPoint)listener.LocalEndpoint;
        using var caller = new TcpClient(address.AddressFamily);
        caller.Connect(address);
        listener.AcceptSocket().Dispose();
        return address.Port;
    }
}
