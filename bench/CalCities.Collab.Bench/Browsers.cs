using System.Diagnostics;
using Microsoft.Playwright;

namespace CalCities.Collab.Bench;

/// <summary>Five people in Chromium write in a thread among many driven pages: how soon a post stands, and how typing goes.</summary>
internal static class Browsers
{
    public const int Usual = 2_000;

    private const int People = 5;
    private const int Rounds = 4;
    private const int WarmRounds = 1;

    /// <summary>Notes how long a press on Post takes until the post stands, and each key until the next frame.</summary>
    private const string Watching =
        """
        window.times = { posts: [], keys: [] };
        addEventListener('keydown', ({ timeStamp }) => requestAnimationFrame(() => times.keys.push(performance.now() - timeStamp)), true);
        addEventListener('click', ({ target, timeStamp }) => {
            if (target.dataset.part !== 'post') return;
            const words = document.querySelector('.composer textarea').value;
            const posts = document.querySelector('ol.posts');
            const watch = new MutationObserver(() => {
                if (![...posts.children].slice(-5).some(post => post.textContent.includes(words))) return;
                watch.disconnect();
                requestAnimationFrame(() => times.posts.push(performance.now() - timeStamp));
            });
            watch.observe(posts, { childList: true });
        }, true);
        """;

    private static readonly string[] Names = ["chromium-headless-shell", "chromium"];

    private static readonly string[] Flags =
        ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"];

    public static async Task Measure(int pages)
    {
        await using var hall = await Hall.Open(pages + People, Pages.UsualPosts);
        var thread = Hall.ThreadOf(Pages.UsualPosts);
        await hall.Fill(thread, pages);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = Chromium(), Args = Flags });
        List<IPage> people = [];
        foreach (var cookies in hall.Cookies[pages..])
        {
            var context = await browser.NewContextAsync(new() { BaseURL = hall.Host.Address.ToString() });
            var cookie = cookies.GetAllCookies()[0];
            await context.AddCookiesAsync([new() { Name = cookie.Name, Value = cookie.Value, Url = hall.Host.Address.ToString() }]);
            await context.AddInitScriptAsync(Watching);
            people.Add(await context.NewPageAsync());
            await people[^1].GotoAsync($"/threads/{thread}");
            await people[^1].Locator(".composer textarea:enabled").WaitForAsync();
        }

        await Task.WhenAll(people.Select(Write));
        var (posts, keys) = (await Times("posts.slice(1)"), await Times("keys"));
        var table = new Table("Driven pages", "own posts", "press to post on the page, p50 ms", "slowest ms", "keys",
            "key to frame, p99 ms", "slowest ms");
        table.Row(((double)pages).Whole(), $"{posts.Length}", posts.At(50).Whole(), posts.Max().Whole(), $"{keys.Length}",
            keys.At(99).Whole(), keys.Max().Whole());

        async Task<double[]> Times(string which) =>
            [.. (await Task.WhenAll(people.Select(page => page.EvaluateAsync<double[]>($"times.{which}")))).SelectMany(times => times)];
    }

    /// <summary>Each types for some five seconds and posts, every ten seconds: together a post every two.</summary>
    private static async Task Write(IPage page, int person)
    {
        await Task.Delay(TimeSpan.FromSeconds(2 * person));
        using var beat = new PeriodicTimer(TimeSpan.FromSeconds(2 * People));
        for (var round = 1; round <= WarmRounds + Rounds; round++)
        {
            var words = $"We support it, {Stopwatch.GetTimestamp()}";
            await page.Locator(".composer textarea").PressSequentiallyAsync(words, new() { Delay = 150 });
            await page.Locator("[data-part=post]").ClickAsync();
            await page.WaitForFunctionAsync("round => times.posts.length === round", round);
            await beat.WaitForNextTickAsync();
        }
    }

    public static string Chromium() =>
        (from name in Names
         from folder in (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
         select Path.Combine(folder, name)).FirstOrDefault(File.Exists)
        ?? throw new InvalidOperationException("Chromium is missing: apt-get install chromium-headless-shell");
}
