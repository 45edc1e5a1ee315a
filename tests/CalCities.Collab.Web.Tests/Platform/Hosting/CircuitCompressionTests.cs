using System.Net;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Hosting;

public sealed class CircuitCompressionTests
{
    /// <summary>In the first byte of a frame (RSV1).</summary>
    private const int IsCompressed = 0x40;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("permessage-deflate; client_max_window_bits", CircuitCompression.From - 1, false)]
    [InlineData("permessage-deflate; client_max_window_bits", CircuitCompression.From, true)]
    [InlineData("permessage-deflate; client_no_context_takeover", CircuitCompression.From, true)]
    [InlineData("x-unknown", CircuitCompression.From, false)]
    public async Task Opening_and_large_messages_are_compressed_if_the_browser_offers(string offer, int length, bool isCompressed)
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls", "http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        await using var server = builder.Build();
        CircuitCompression.Use(server);
        var wasRead = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        server.Run(async (HttpContext http) =>
        {
            using var socket = await http.WebSockets.AcceptWebSocketAsync(new WebSocketAcceptContext());
            for (var sent = 0; sent < CircuitCompression.OpeningMessages; sent++)
                await socket.SendAsync(new byte[1].AsMemory(), WebSocketMessageType.Binary, endOfMessage: true, Cancel);
            await socket.SendAsync(new byte[length].AsMemory(), WebSocketMessageType.Binary, endOfMessage: true, Cancel);
            await wasRead.Task.WaitAsync(Cancel);
        });
        await server.StartAsync(Cancel);

        using var browser = new HttpClient { BaseAddress = new Uri(server.Urls.Single()) };
        using var answer = await Upgrade(browser, offer);
        var frames = await answer.Content.ReadAsStreamAsync(Cancel);
        var frame = new byte[2];
        for (var read = 0; read < CircuitCompression.OpeningMessages; read++)
        {
            await frames.ReadExactlyAsync(frame, Cancel);
            Assert.Equal(offer != "x-unknown", (frame[0] & IsCompressed) != 0);
            await frames.ReadExactlyAsync(new byte[frame[1]], Cancel);
        }

        await frames.ReadExactlyAsync(frame, Cancel);
        wasRead.SetResult();

        Assert.Equal(isCompressed, (frame[0] & IsCompressed) != 0);
    }

    [Fact]
    public async Task A_circuit_keeps_no_compressor_between_messages_either_way()
    {
        await using var host = await WholeHost.Start();
        using var browser = await host.Browser(await host.Join("clerk", "Clerk", null, Duty.Clerk));

        using var answer = await Upgrade(browser, "permessage-deflate; client_max_window_bits");

        var agreed = answer.Headers.GetValues("Sec-WebSocket-Extensions").Single().Split("; ");
        Assert.Superset(new HashSet<string>(["client_no_context_takeover", "server_no_context_takeover"]), agreed.ToHashSet());
    }

    private static async Task<HttpResponseMessage> Upgrade(HttpClient browser, string offer)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/_blazor")
        {
            Headers =
            {
                { "Connection", "Upgrade" },
                { "Upgrade", "websocket" },
                { "Origin", browser.BaseAddress!.GetLeftPart(UriPartial.Authority) },
                { "Sec-WebSocket-Version", "13" },
                { "Sec-WebSocket-Key", Convert.ToBase64String(new byte[16]) },
                { "Sec-WebSocket-Extensions", offer },
            },
        };
        var answer = await browser.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancel);
        Assert.Equal(HttpStatusCode.SwitchingProtocols, answer.StatusCode);
        return answer;
    }
}
