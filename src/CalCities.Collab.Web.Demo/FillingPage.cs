using System.Net;
using CalCities.Collab.Hosting;
using CalCities.Collab.Security;

namespace CalCities.Collab.Demo;

/// <summary>Holds the hub's address while the demonstration is filled, and shows how far that is. Only /health/live answers 200.</summary>
internal sealed class FillingPage(WebApplication server) : IAsyncDisposable
{
    /// <summary>Between this server and the hub's own, the address doesn't answer for a moment.</summary>
    private const string Script = """
        setInterval(async () => {
          const answer = await fetch('/health/ready').catch(() => null);
          if (answer?.ok) location.reload();
          else if (answer) document.getElementById('progress').textContent = await answer.text();
        }, 1000);
        """;

    /// <summary>Null where it can't listen. The hub's own server then says why.</summary>
    public static async Task<FillingPage?> Open(IConfiguration settings, Func<string> progress)
    {
        string[] addresses = [.. Addresses.Asked(settings).DefaultIfEmpty(Addresses.Default).Where(IsOwn)];
        if (addresses.Length == 0)
            return null;
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls(addresses);
        var server = builder.Build();
        server.Run(http => Answer(http, progress()));
        try
        {
            await server.StartAsync();
            return new(server);
        }
        catch (Exception failure) when (failure is IOException or System.Net.Sockets.SocketException)
        {
            await server.DisposeAsync();
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await server.StopAsync();
        await server.DisposeAsync();
    }

    private static bool IsOwn(string address) =>
        Addresses.IsLoopback(address) && BindingAddress.Parse(address) is { Scheme: "http", Port: > 0 };

    private static Task Answer(HttpContext http, string progress)
    {
        var (response, isPage) = (http.Response, WaitingPage.WantsPage(http.Request));
        response.StatusCode = http.Request.Path == "/health/live" ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        (response.Headers.CacheControl, response.ContentType) = ("no-store", $"text/{(isPage ? "html" : "plain")}; charset=utf-8");
        var body = $"""
            <p>It takes about half a minute, the first time only. This page then opens by itself.</p>
            <p id="progress" role="status">{WebUtility.HtmlEncode(progress)}</p><script>{Script}</script>
            """;
        return response.WriteAsync(
            isPage ? BarePage.Of("Getting ready", "The demonstration is getting ready", body) : progress, http.RequestAborted);
    }
}
