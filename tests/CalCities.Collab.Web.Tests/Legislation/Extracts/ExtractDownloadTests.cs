using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Extracts;

/// <summary>Downloads from a server of this computer that breaks off, changes its file and is down for a while, as the program itself downloads.</summary>
public sealed class ExtractDownloadTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("collab-download-").FullName;
    private readonly List<string> asked = [];
    private byte[] content = RandomNumberGenerator.GetBytes(3_000_000);
    private string tag = "\"one\"";
    private readonly TaskCompletionSource secondAsk = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int failures, breaksAfter;
    private WebApplication server = null!;
    private ServiceProvider services = null!;

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        server = builder.Build();
        server.Map("/extract.zip", Serve);
        await server.StartAsync(Xunit.TestContext.Current.CancellationToken);

        var host = WebApplication.CreateSlimBuilder();
        host.Logging.ClearProviders();
        host.Services.AddSingleton(TestClock.Shared);
        host.AddExtracts();
        services = host.Services.BuildServiceProvider();
    }

    public async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        await server.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_line_that_breaks_goes_on_where_it_was_and_the_same_file_is_not_fetched_twice()
    {
        breaksAfter = 1_000_000;

        var file = await Fetch();

        Assert.Equal(content, await File.ReadAllBytesAsync(file!, Xunit.TestContext.Current.CancellationToken));
        Assert.Equal("", asked[0]);
        Assert.True(asked.Count > 1);
        Assert.All(asked.Skip(1), range => Assert.Matches("\\Abytes=[1-9][0-9]+- if \"one\"\\z", range));
        Assert.Null(await Fetch());
    }

    [Fact]
    public async Task A_file_that_changed_while_the_line_was_broken_is_fetched_anew_and_not_glued_to_the_old_one()
    {
        breaksAfter = 1_000_000;
        using (var stop = new CancellationTokenSource())
        {
            var first = Fetch(cancel: stop.Token);
            await secondAsk.Task.WaitAsync(Effort.Patience, Xunit.TestContext.Current.CancellationToken);
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        }

        (content, tag, breaksAfter) = (RandomNumberGenerator.GetBytes(2_000_000), "\"two\"", 0);

        Assert.Equal(content, await File.ReadAllBytesAsync((await Fetch())!, Xunit.TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_server_that_is_busy_is_asked_again_and_one_that_refuses_is_not()
    {
        failures = 1;
        Assert.NotNull(await Fetch());
        Assert.Equal(2, asked.Count);

        var refused = await Assert.ThrowsAsync<HttpRequestException>(() => Fetch("/gone.zip"));
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
    }

    [Fact]
    public async Task Last_weeks_file_is_not_fetched_again_for_this_weeks_day()
    {
        Assert.NotNull(await Fetch("/extract.zip?day=Mon"));
        Assert.NotNull(await Fetch("/extract.zip?day=Tue"));

        Assert.Null(await Fetch("/extract.zip?day=Mon"));
        tag = "\"two\"";
        Assert.NotNull(await Fetch("/extract.zip?day=Mon"));
    }

    [Fact]
    public async Task A_file_that_never_got_its_place_is_new_the_next_time()
    {
        var download = new ExtractDownload(services.GetRequiredService<IHttpClientFactory>().CreateClient(nameof(ExtractDownload)), new FakeTimeProvider(new(2026, 1, 5, 6, 7, 8, TimeSpan.Zero)));
        var inItsPlace = Directory.CreateDirectory(Path.Combine(folder, "download-20260105-060708.zip"));
        await Assert.ThrowsAnyAsync<SystemException>(() => download.Fetch(new Uri(server.Urls.Single() + "/extract.zip"), folder, default));
        inItsPlace.Delete();

        Assert.Equal(content, await File.ReadAllBytesAsync((await Fetch())!, Xunit.TestContext.Current.CancellationToken));
    }

    private Task<string?> Fetch(string path = "/extract.zip", CancellationToken cancel = default) =>
        services.GetRequiredService<ExtractDownload>().Fetch(new Uri(server.Urls.Single() + path), folder, cancel);

    private async Task Serve(HttpContext http)
    {
        var range = http.Request.GetTypedHeaders().Range?.Ranges.Single().From;
        if (asked.Count == 1)
            secondAsk.TrySetResult();
        asked.Add(range is null ? "" : $"{http.Request.Headers.Range} if {http.Request.Headers.IfRange}");
        if (http.Request.Headers.UserAgent.Count == 0)
        {
            // As some public servers do.
            http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return;
        }

        if (failures-- > 0)
        {
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }

        http.Response.Headers.ETag = tag;
        if (http.Request.Headers.IfNoneMatch == tag)
        {
            http.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        var from = range is { } start && http.Request.Headers.IfRange == tag ? (int)start : 0;
        if (from == content.Length)
        {
            http.Response.StatusCode = StatusCodes.Status416RangeNotSatisfiable;
            http.Response.Headers.ContentRange = string.Create(CultureInfo.InvariantCulture, $"bytes */{from}");
            return;
        }

        if (from > 0)
        {
            http.Response.StatusCode = StatusCodes.Status206PartialContent;
            http.Response.Headers.ContentRange = string.Create(CultureInfo.InvariantCulture, $"bytes {from}-{content.Length - 1}/{content.Length}");
        }

        http.Response.ContentLength = content.Length - from;
        var sent = breaksAfter > 0 ? Math.Min(breaksAfter, content.Length - from) : content.Length - from;
        await http.Response.Body.WriteAsync(content.AsMemory(from, sent), http.RequestAborted);
        await http.Response.Body.FlushAsync(http.RequestAborted);
        if (sent < content.Length - from)
            http.Abort();
    }
}
