using System.Collections.Concurrent;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Bench;

/// <summary>An event stream and nothing else: what is posted is written to all who listen.</summary>
internal static class BareStream
{
    public static async Task<int> Serve(string port)
    {
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        var app = builder.Build();
        ConcurrentDictionary<HttpResponse, bool> listeners = [];
        app.MapGet("/events", async (HttpContext http) =>
        {
            http.Response.ContentType = "text/event-stream";
            listeners[http.Response] = true;
            await http.Response.WriteAsync("data: isWhole\n\n", http.RequestAborted);
            await Task.Delay(Timeout.Infinite, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            listeners.TryRemove(http.Response, out _);
        });
        app.MapGet("/post", async (string text) =>
        {
            var bytes = Encoding.UTF8.GetBytes(text);
            foreach (var (listener, _) in listeners)
                await listener.BodyWriter.WriteAsync(bytes, CancellationToken.None);
        });
        await app.RunAsync($"http://127.0.0.1:{port}");
        return 0;
    }
}
