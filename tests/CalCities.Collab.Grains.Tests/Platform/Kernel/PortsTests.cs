using System.Net;
using System.Net.Sockets;

namespace CalCities.Collab.Kernel;

public sealed class PortsTests
{
    [Fact]
    public void A_reserved_port_is_not_handed_out_again_and_can_be_listened_on()
    {
        Needs.Linux("Other systems hand out ports by other rules.");
        var ports = Enumerable.Range(0, 300).Select(_ => Ports.Reserve()).ToList();

        Assert.Distinct(ports);
        using var listener = new TcpListener(IPAddress.Loopback, ports[0]);
        listener.Start();
    }
}
