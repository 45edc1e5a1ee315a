using System.Collections.Concurrent;
using CalCities.Collab.Testing;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>
/// Someone in front of a browser. What no page of the hub may do is written down while they look around: errors in the console,
/// violations of the Content-Security-Policy, failed scripts, requests to another host. <see cref="Leave"/> holds the list to be empty.
/// </summary>
public sealed class Visitor : IAsyncDisposable
{
    private const string UserAgent = "Mozilla/5.0 (X11; Linux x86_64) Chrome/140.0";

    private const string RemembersItsSocket = """
        WebSocket.prototype.send = (send => function (data) {
          window.lastSocket = this;
          send.call(this, data);
        })(WebSocket.prototype.send);
        """;

    private readonly IBrowserContext context;
    private readonly Uri host;
    private readonly ConcurrentQueue<string> faults = new();
    private readonly ConcurrentQueue<string> forgiven = new();

    private Visitor(IBrowserContext context, Uri host, IPage page) => (this.context, this.host, Page) = (context, host, page);

    public IPage Page { get; }

    internal static async Task<Visitor> Enter(IBrowserContext context, Uri host)
    {
        context.SetDefaultTimeout((float)Effort.Patience.TotalMilliseconds);
        await context.AddInitScriptAsync(
            "document.addEventListener('securitypolicyviolation', e => console.error(`CSP: ${e.violatedDirective} forbids ${e.blockedURI} ${e.sample}`));");
        await context.AddInitScriptAsync(RemembersItsSocket);
        var visitor = new Visitor(context, host, await context.NewPageAsync());
        context.Console += (_, message) =>
        {
            // The side bar asks for its counts a moment after a page opens, when a test may have stopped the host or its database.
            var isUnanswered = message.Location.Contains("/me/unread", StringComparison.Ordinal)
                && (message.Text.Contains("net::ERR_", StringComparison.Ordinal) || message.Text.Contains("503", StringComparison.Ordinal));
            if (message.Type is "error" && !isUnanswered)
            {
                visitor.Note($"console: {message.Text} ({message.Location})");
            }
        };
        context.WebError += (_, error) => visitor.Note($"script: {error.Error}");
        context.Request += (_, request) => visitor.Judge(request.Url);
        visitor.Page.WebSocket += (_, socket) => visitor.Judge(socket.Url);
        return visitor;
    }

    /// <summary>Signs in as a persona of the demonstration, by the form of the sign-in page, and comes to a page.</summary>
    public async Task SignIn(string persona, string page = "/") => await SignIn(await HubSession.SignIn(host, persona, UserAgent), page);

    /// <summary>Takes over a session's cookies, and comes to a page.</summary>
    public async Task SignIn(HubSession session, string page)
    {
        await context.AddCookiesAsync(session.Cookies.GetAllCookies().Select(
            cookie => new Cookie { Name = cookie.Name, Value = cookie.Value, Url = host.ToString(), HttpOnly = cookie.HttpOnly }));
        await Page.GotoAsync(page);
    }

    /// <summary>Closes the page's connection to the hub, and tells the page at once, which an offline browser would not.</summary>
    public Task DropConnection() => Page.EvaluateAsync(
        "() => { lastSocket.close(); lastSocket.dispatchEvent(new CloseEvent('close', { code: 1000, wasClean: true })); }");

    /// <summary>Waits until the page's ballot, or its discussion and writing box, are connected to the hub.</summary>
    public Task SendsPresses() => Polling.Until("the page sends presses", () => Page.EvaluateAsync<bool>("""
        async () => {
          const { queueAt } = await import('./press-queue.js'), parts = [...document.querySelectorAll('[data-stream], .composer')];
          return parts.length > 0 && parts.every(({ dataset }) => queueAt(dataset.stream ?? JSON.parse(dataset.settings).place).send);
        }
        """));

    /// <summary>Goes on with the Tab key until the keyboard stands on what the selector names.</summary>
    public async Task TabTo(string selector)
    {
        for (var presses = 0; presses < 100; presses++)
        {
            if (await Page.EvaluateAsync<bool>("selector => document.activeElement.matches(selector)", selector))
            {
                return;
            }

            await Page.Keyboard.PressAsync("Tab");
        }

        Assert.Fail($"{selector} can't be reached with the Tab key.");
    }

    /// <summary>How often the browser lays the page out while a button is looked up by its name.</summary>
    public async Task<int> LayoutsToFind(string button)
    {
        await using var tools = await context.NewCDPSessionAsync(Page);
        await tools.SendAsync("Performance.enable");
        var before = await Layouts();
        await OnPage.Button(this, button).WaitForAsync();
        return await Layouts() - before;

        async Task<int> Layouts() => (await tools.SendAsync("Performance.getMetrics"))!.Value.GetProperty("metrics").EnumerateArray()
            .Single(metric => metric.GetProperty("name").ValueEquals("LayoutCount")).GetProperty("value").GetInt32();
    }

    /// <summary>From now on errors whose text holds this are part of the test (a server that is killed, a form that is refused).</summary>
    public void Forgive(string text) => forgiven.Enqueue(text);

    /// <summary>What was seen so far that no page may do.</summary>
    public IReadOnlyList<string> Faults => [.. faults.Where(fault => !forgiven.Any(text => fault.Contains(text, StringComparison.Ordinal)))];

    /// <summary>The same page in another window, or where the system asks for other colours.</summary>
    public async Task See(VisitorSettings settings)
    {
        await Page.SetViewportSizeAsync(settings.Width, settings.Height);
        await Page.EmulateMediaAsync(new() { ColorScheme = settings.Dark ? ColorScheme.Dark : ColorScheme.Light });
    }

    /// <inheritdoc cref="Axe.SeriousBarriers"/>
    public Task<IReadOnlyList<string>> SeriousBarriers() => Axe.SeriousBarriers(Page);

    /// <summary>In a long run, keeps a picture of the whole page under artifacts/pages, to be looked at.</summary>
    public async Task Picture(string name)
    {
        if (Effort.IsLong)
            await Page.ScreenshotAsync(new() { Path = Path.Combine(Repository.Artifacts("pages"), name + ".png"), FullPage = true });
    }

    /// <summary>Ends the visit; throws when a page did what no page may.</summary>
    public async Task Leave()
    {
        Assert.True(Faults.Count == 0, string.Join('\n', Faults));
        await context.DisposeAsync();
    }

    /// <summary>A test that fails before <see cref="Leave"/> still shows what the browser complained of, and what its page said.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var fault in Faults)
            TestContext.Current.TestOutputHelper?.WriteLine(fault);
        if (!Page.IsClosed)
            TestContext.Current.TestOutputHelper?.WriteLine($"At the end, {Page.Url} said: {await PageText()}");
        await context.DisposeAsync();
    }

    private async Task<string> PageText()
    {
        const int MaxLength = 3_000;
        try
        {
            var text = await Page.Locator("body").InnerTextAsync(new() { Timeout = 2_000 });
            return text[..Math.Min(text.Length, MaxLength)].ReplaceLineEndings(" | ");
        }
        catch (Exception failure) when (failure is PlaywrightException or TimeoutException)
        {
            return $"nothing that could be read ({failure.GetType().Name})";
        }
    }

    private void Note(string fault) => faults.Enqueue(fault);

    private void Judge(string url)
    {
        var asked = new Uri(url);
        if (asked.Scheme is not ("data" or "blob" or "about") && (asked.Host, asked.Port) != (host.Host, host.Port))
        {
            Note($"foreign request: {url}");
        }
    }
}
