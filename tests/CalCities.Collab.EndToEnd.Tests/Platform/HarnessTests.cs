using System.Net;
using System.Net.Sockets;
using System.Text;

namespace CalCities.Collab;

/// <summary>The tests' own instruments, tried on a small page that does what no page may.</summary>
[Collection(nameof(FirstLane))]
public sealed class HarnessTests(Chromium chromium)
{
    [Fact]
    public async Task A_page_with_a_script_error_a_forbidden_script_and_a_foreign_request_does_not_pass()
    {
        await using var page = new OnePage("""
            <!doctype html><html lang="en"><head><title>Bad</title><script>document.title = 'ran';</script></head>
            <body><main><h1>Bad</h1><img src="http://127.0.0.2:9/spy.png" alt=""><script src="/missing.js"></script><input></main></body></html>
            """, "script-src 'self'");
        await using var visitor = await chromium.Visit(page.Address);

        await visitor.Page.GotoAsync("/");
        var barriers = await visitor.SeriousBarriers();

        Assert.Equal("Bad", await visitor.Page.TitleAsync());
        Assert.Contains(visitor.Faults, fault => fault.Contains("CSP: script-src-elem forbids inline", StringComparison.Ordinal));
        Assert.Contains(visitor.Faults, fault => fault is "foreign request: http://127.0.0.2:9/spy.png");
        Assert.Contains(visitor.Faults, fault => fault.Contains("missing.js", StringComparison.Ordinal));
        Assert.Contains(barriers, barrier => barrier.StartsWith("label (critical)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_quiet_page_passes()
    {
        await using var page = new OnePage(
            "<!doctype html><html lang=en><head><title>Good</title><link rel=icon href=data:,></head><body><main><h1>Good</h1></main></body></html>", "script-src 'self'");
        var visitor = await chromium.Visit(page.Address);

        await visitor.Page.GotoAsync("/");

        Assert.Empty(await visitor.SeriousBarriers());
        await visitor.Leave();
    }

    [Fact]
    public async Task Of_a_long_list_axe_judges_the_first_rows_and_one_of_each_kind_and_leaves_the_page_as_it_was()
    {
        var rows = Enumerable.Range(0, 476).Select(row => row == 400 ? "<li><input></li>" : $"<li>City {row}<button></button></li>\n");
        await using var page = new OnePage($"<!doctype html><html lang=en><title>Roll</title><ol>{string.Concat(rows)}</ol>", "");
        await using var visitor = await chromium.Visit(page.Address);
        await visitor.Page.GotoAsync("/");
        await visitor.Page.EvaluateAsync("scrollTo(0, 5000)");
        var before = await visitor.Page.ContentAsync();

        var barriers = await visitor.SeriousBarriers();

        Assert.Equal([("button-name", 30), ("label", 1)], barriers.CountBy(barrier => barrier.Split(' ')[0], StringComparer.Ordinal)
            .Select(rule => (rule.Key, rule.Value)));
        Assert.Equal((before, 5000), (await visitor.Page.ContentAsync(), await visitor.Page.EvaluateAsync<int>("scrollY")));
    }

    [Fact]
    public async Task Faint_text_is_found_on_a_page_whose_other_text_has_passed()
    {
        await using var page = new OnePage("<!doctype html><html lang=en><title>Roll</title><h1>Roll</h1><p>Present</p>", "");
        await using var visitor = await chromium.Visit(page.Address);
        await visitor.Page.GotoAsync("/");
        Assert.Empty(await visitor.SeriousBarriers());

        await visitor.Page.EvaluateAsync("document.querySelector('p').style.color = '#ccc'");

        Assert.StartsWith("color-contrast ", Assert.Single(await visitor.SeriousBarriers()), StringComparison.Ordinal);
    }

    /// <summary>A host with one page; everything else is missing.</summary>
    private sealed class OnePage : IAsyncDisposable
    {
        private readonly TcpListener listener = new(IPAddress.Loopback, 0);
        private readonly CancellationTokenSource end = new();
        private readonly Task serving;

        public OnePage(string html, string policy)
        {
            listener.Start();
            Address = new Uri($"http://{listener.LocalEndpoint}");
            serving = Serve(html, policy);
        }

        public Uri Address { get; }

        public async ValueTask DisposeAsync()
        {
            await end.CancelAsync();
            await serving;
            listener.Stop();
            end.Dispose();
        }

        private async Task Serve(string html, string policy)
        {
            try
            {
                while (true)
                {
                    using var client = await listener.AcceptTcpClientAsync(end.Token);
                    await using var stream = client.GetStream();
                    using var reader = new StreamReader(stream);
                    var asked = await reader.ReadLineAsync(end.Token);
                    while (await reader.ReadLineAsync(end.Token) is { Length: > 0 })
                    {
                    }

                    var (status, body) = asked is "GET / HTTP/1.1" ? ("200 OK", html) : ("404 Not Found", "");
                    await stream.WriteAsync(Encoding.UTF8.GetBytes(
                        $"HTTP/1.1 {status}\r\nContent-Type: text/html; charset=utf-8\r\nContent-Security-Policy: {policy}\r\nContent-Length: {Encoding.UTF8.GetByteCount(body)}\r\nConnection: close\r\n\r\n{body}"));
                }
            }
            catch (OperationCanceledException)
            {
                // The test is over.
            }
        }
    }
}
