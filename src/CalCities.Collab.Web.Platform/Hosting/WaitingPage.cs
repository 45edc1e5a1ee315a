using CalCities.Collab.Security;
using Microsoft.AspNetCore.Components.Endpoints;

namespace CalCities.Collab.Hosting;

/// <summary>
/// Answers 503 while the database or another host is away: to a browser with a page that says so and comes back by itself. The page
/// needs no other file and asks nobody who is signed in.
/// </summary>
public sealed class WaitingPage(Outage outage, ILogger<WaitingPage> logger)
{
    private const string Returns = """
        <p>Keep this page open. It retries automatically and opens your page when the hub is back.</p>
        <p><a href="">Try again now</a></p>
        """;

    /// <summary>A form is never sent again unseen.</summary>
    private const string FormWaits = """
        <p>What you just sent may not have been recorded. Go back in a minute, check, and send it again if it is missing.</p>
        """;

    /// <summary>Jitter: a hall of pages doesn't return in the same instant.</summary>
    private const string Script = """
        setInterval(async () => {
          const answer = await fetch('/health/ready', { credentials: 'omit' }).catch(() => null);
          if (answer?.ok) location.reload();
        }, 4000 + Math.random() * 3000);
        """;

    public async Task Pass(HttpContext http, RequestDelegate next)
    {
        var isPage = http.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        if (outage.IsOn && (isPage || WantsPage(http.Request)))
        {
            await Answer(http);
            return;
        }

        try
        {
            await next(http);
        }
        catch (Exception failure) when ((outage.IsOn || Outage.IsSignOfOne(failure)) && !http.Response.HasStarted)
        {
            // Not the address: it may hold a secret.
            logger.LogWarning(failure, "A request was asked to wait: the database or another host did not answer.");
            http.Response.Clear();
            await Answer(http);
        }
    }

    public static bool WantsPage(HttpRequest request) =>
        request.Headers.Accept.Any(accept => accept?.Contains("text/html", StringComparison.OrdinalIgnoreCase) == true)
        && !request.Path.StartsWithSegments("/health", StringComparison.OrdinalIgnoreCase);

    private static Task Answer(HttpContext http)
    {
        http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        http.Response.Headers.RetryAfter = "5";
        if (!WantsPage(http.Request))
            return Task.CompletedTask;
        http.Response.ContentType = "text/html; charset=utf-8";
        return http.Response.WriteAsync(HttpMethods.IsGet(http.Request.Method)
            ? Page($"""{Returns}<script nonce="{http.CspNonce()}">{Script}</script>""")
            : Page(FormWaits), http.RequestAborted);
    }

    private static string Page(string whatNext) => BarePage.Of("The hub is waiting", "The hub can’t reach its records right now",
        $"<p>Every post and vote that it has confirmed is safe.</p>\n{whatNext}");
}
