using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Features;

namespace CalCities.Collab.Hosting;

/// <summary>
/// Compresses a circuit's large messages, each by itself. A whole page then takes a tenth of the time on a slow line, while a new post
/// costs no compressing, and an open page keeps none of zlib's 300 KiB.
/// </summary>
public sealed class CircuitCompression(IHttpWebSocketFeature sockets, IHeaderDictionary request) : IHttpWebSocketFeature
{
    /// <summary>What is shorter fits three packets.</summary>
    internal const int From = 4_096;

    /// <summary>A page's first rendering comes in about this many messages. They are compressed at any length.</summary>
    internal const int OpeningMessages = 20;

    private const string Deflate = "permessage-deflate";

    /// <summary>A server may ask for this unoffered (RFC 7692, 7.1.1.2); ASP.NET Core only agrees to it.</summary>
    private const string ClientForgets = "client_no_context_takeover";

    public bool IsWebSocketRequest => sockets.IsWebSocketRequest;

    public static void Use(IApplicationBuilder app) => app.UseWhen(
        http => http.Request.Path.StartsWithSegments("/_blazor", StringComparison.OrdinalIgnoreCase),
        circuits => circuits.UseWebSockets().Use((http, next) =>
        {
            if (http.Features.Get<IHttpWebSocketFeature>() is { IsWebSocketRequest: true } sockets)
                http.Features.Set<IHttpWebSocketFeature>(new CircuitCompression(sockets, http.Request.Headers));
            return next(http);
        }));

    public async Task<WebSocket> AcceptAsync(WebSocketAcceptContext context)
    {
        var offer = request.SecWebSocketExtensions.ToString();
        if (!offer.Contains(ClientForgets, StringComparison.Ordinal))
            request.SecWebSocketExtensions = offer.Replace(Deflate, $"{Deflate}; {ClientForgets}", StringComparison.Ordinal);
        (context.DangerousEnableCompression, context.DisableServerContextTakeover) = (true, true);
        return new SparingSocket(await sockets.AcceptAsync(context));
    }

    private sealed class SparingSocket(WebSocket socket) : WebSocket
    {
        private bool isWithinMessage;
        private long sent;

        public override WebSocketCloseStatus? CloseStatus => socket.CloseStatus;
        public override string? CloseStatusDescription => socket.CloseStatusDescription;
        public override WebSocketState State => socket.State;
        public override string? SubProtocol => socket.SubProtocol;

        public override ValueTask SendAsync(
            ReadOnlyMemory<byte> buffer, WebSocketMessageType messageType, bool endOfMessage, CancellationToken cancellationToken)
        {
            var isOpening = ++sent <= OpeningMessages;
            var isShort = !isOpening && !isWithinMessage && endOfMessage && buffer.Length < From;
            isWithinMessage = !endOfMessage;
            var flags = (endOfMessage ? WebSocketMessageFlags.EndOfMessage : WebSocketMessageFlags.None)
                | (isShort ? WebSocketMessageFlags.DisableCompression : WebSocketMessageFlags.None);
            return socket.SendAsync(buffer, messageType, flags, cancellationToken);
        }

        public override Task SendAsync(
            ArraySegment<byte> buffer, WebSocketMessageType messageType, bool endOfMessage, CancellationToken cancellationToken) =>
            SendAsync(buffer.AsMemory(), messageType, endOfMessage, cancellationToken).AsTask();

        public override ValueTask<ValueWebSocketReceiveResult> ReceiveAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
            socket.ReceiveAsync(buffer, cancellationToken);

        public override Task<WebSocketReceiveResult> ReceiveAsync(ArraySegment<byte> buffer, CancellationToken cancellationToken) =>
            socket.ReceiveAsync(buffer, cancellationToken);

        public override Task CloseAsync(WebSocketCloseStatus closeStatus, string? statusDescription, CancellationToken cancellationToken) =>
            socket.CloseAsync(closeStatus, statusDescription, cancellationToken);

        public override Task CloseOutputAsync(
            WebSocketCloseStatus closeStatus, string? statusDescription, CancellationToken cancellationToken) =>
            socket.CloseOutputAsync(closeStatus, statusDescription, cancellationToken);

        public override void Abort() => socket.Abort();

        public override void Dispose() => socket.Dispose();
    }
}
