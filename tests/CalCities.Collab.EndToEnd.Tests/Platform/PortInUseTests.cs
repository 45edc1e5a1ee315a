using System.Net;
using System.Net.Sockets;

namespace CalCities.Collab;

public sealed class PortInUseTests
{
    [Fact]
    public async Task A_web_port_that_another_program_uses_is_refused_with_one_sentence()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var (address, folder) = ($"http://{other.LocalEndpoint}", Directory.CreateTempSubdirectory("collab-e2e-"));
        try
        {
            var (code, output, errors) = await HostProcess.RunToEnd(folder.FullName, "--urls", address, "--Demo:Enabled=false");

            Assert.Equal(1, code);
            Assert.DoesNotMatch("Exception|   at ", output);
            Assert.Equal(
                $"The hub can’t listen on {address} because another program is using that port: "
                + "choose another address with --urls=http://localhost:PORT.\n",
                errors);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
