using System.Collections.Concurrent;
using CalCities.Collab.Testing;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>
/// Someone in front of a browser. What no page of the hub may do is written down while they look around: errors in the console,
/// violations of the Content-Security-Policy, failed scripts, requests to another host. <see cref="Leave"/> holds the list to be empty.
/// </summary>
public sealed class Visitor : IAsyncDisposable
{
    private const string UserAgent = "Mozilla/5.0 (X11; Linux x86_64) Chrome/140.0";

    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    /// <summary>Lettering that axe has passed in this run: color, size and weight on its backgrounds.</summary>
    private static readonly ConcurrentBag<string> Legible = [];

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
    public async Task SignIn(string persona, string page = "/")
    {
        var session = await HubSession.SignIn(host, persona, UserAgent);
        await context.AddCookiesAsync(session.Cookies.GetAllCookies().Select(
            cookie => new Cookie { Name = cookie.Name, Value = cookie.Value, Url = host.ToString(), HttpOnly = cookie.HttpOnly }));
        await Page.GotoAsync(page);
    }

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

    /// <summary>What axe finds wrong with the page as it stands, of serious or critical impact, a line each. It runs in the page: axe's own library opens another one each time.</summary>
    public async Task<IReadOnlyList<string>> SeriousBarriers()
    {
        if (await Page.EvaluateAsync<bool>("!window.axe"))
            await Page.EvaluateAsync(Axe);
        var judged = await Page.EvaluateAsync<string[][]>("""
            async ([everything, legible]) => {
                // Contrast is half of axe's work, and the same wherever the same lettering stands on the same backgrounds.
                const contrast = axe._audit.rules.find(({ id }) => id === 'color-contrast'), lettering = new Set();
                const hasText = contrast.hasText ??= contrast.matches;
                contrast.matches = (node, ...rest) => {
                    const { color, fontSize, fontWeight } = getComputedStyle(node), kind = new Set([`${color} ${fontSize} ${fontWeight}`]);
                    for (let at = node; at; at = at.parentElement) {
                        const { backgroundColor, opacity } = getComputedStyle(at);
                        if (backgroundColor !== 'rgba(0, 0, 0, 0)' || opacity < 1) kind.add(backgroundColor + opacity);
                    }
                    const key = [...kind].join();
                    return (everything || !legible.includes(key)) && hasText(node, ...rest) && !!lettering.add(key);
                };

                // Axe works in one piece, and a page that is too busy to ping its host loses its circuit. On a roll of 476 it took
                // 30 seconds, also when told to exclude rows. So rows that are built alike step out, and are back before any script runs.
                const shapeOf = row => [row, ...row.querySelectorAll('*')].map(({ tagName, className, attributes, textContent }) => [
                    tagName, `${className}`, !textContent.trim(),
                    [...attributes].filter(({ name }) => !name.startsWith('_bl_')).map(({ name, value }) => name + value.match(/^\w*$/)),
                ]).join();
                const alike = [...document.querySelectorAll('tbody, ol, ul')].filter(list => list.children.length > 100).flatMap(list => {
                    const shapes = new Set(), isNew = row => shapes.size < shapes.add(shapeOf(row)).size;
                    return [...list.children].filter((row, at) => !isNew(row) && at >= 30 && !row.contains(document.activeElement));
                });
                const scrolled = [...document.querySelectorAll('*')].filter(box => alike.length && box.scrollTop)
                    .map(box => [box, box.scrollTop]);
                let places;
                const stepOut = () => {
                    if (places) return;
                    // Queued first, so that it runs before the page's observers do.
                    queueMicrotask(() => { for (const [row, list, next] of places) list.insertBefore(row, next); places = null; });
                    places = alike.filter(row => row.isConnected).map(row => [row, row.parentNode, row.nextSibling]).reverse();
                    for (const [row] of places) row.remove();
                };
                // Axe reads the page at once, and runs its rules a moment later.
                stepOut();
                for (const rule of axe._audit.rules) {
                    rule.ownRun ??= rule.run;
                    rule.run = (...given) => { stepOut(); return rule.ownRun(...given); };
                }

                // A row or card that stands as it stood when it passed, in the same window and colors, is not judged again.
                const passed = window.passedAxe ??= new Set();
                const look = `${innerWidth} ${getComputedStyle(document.body).color}`;
                const parts = [...document.querySelectorAll('.card, tbody > tr, main li')].map(part => [part, look + part.outerHTML]);
                const exclude = everything ? [] : parts.filter(([, form]) => passed.has(form)).map(([part]) => part);
                const slight = axe._audit.rules.filter(({ impact }) => impact === 'minor' || impact === 'moderate');
                const rules = Object.fromEntries(slight.map(({ id }) => [id, { enabled: false }]));
                const found = (await axe.run({ exclude }, { rules, resultTypes: ['violations'], selectors: false, preload: everything }))
                    .violations
                    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
                    .flatMap(({ id, impact, help, nodes }) => nodes.map(({ html }) => `${id} (${impact}): ${help}: ${html}`));
                for (const [box, top] of scrolled) box.scrollTo({ top, behavior: 'instant' });
                if (!found.length) for (const [part, form] of parts) if (part.checkVisibility()) passed.add(form);
                return [found, found.length ? [] : [...lettering]];
            }
            """, new object[] { Effort.IsLong, Legible.Distinct().ToArray() }).WaitAsync(Effort.Patience);
        foreach (var lettering in judged[1])
            Legible.Add(lettering);
        return judged[0];
    }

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
        await DisposeAsync();
    }

    /// <summary>A test that fails before <see cref="Leave"/> still shows what the browser complained of.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var fault in Faults)
            TestContext.Current.TestOutputHelper?.WriteLine(fault);
        await context.DisposeAsync();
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
