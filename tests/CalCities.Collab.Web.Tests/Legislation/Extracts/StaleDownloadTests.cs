using System.Globalization;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>Downloads that bring no extract of the day, from a server of this computer that ignores conditional requests.</summary>
public sealed class StaleDownloadTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Published = California.At(new(2026, 3, 9), new(21, 25));

    private readonly LaterClock clock = new() { Later = Published.AddMinutes(30) - TestClock.Now };
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-stale-");
    private readonly HttpClient http = new();
    private GrainHost hub = null!;
    private WebApplication server = null!;
    private IOptions<ExtractOptions> options = null!;
    private DateTimeOffset? lastModified;
    private int requests;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(clock));
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        server = builder.Build();
        server.MapGet("/day.zip", (HttpResponse response) =>
        {
            requests++;
            response.Headers.LastModified = lastModified?.ToString("R", CultureInfo.InvariantCulture);
            return "PK, and no extract";
        });
        await server.StartAsync(Cancel);
        options = Options.Create(new ExtractOptions { Address = $"{server.Urls.Single()}/day.zip", Folder = folder.FullName });
    }

    public async ValueTask DisposeAsync()
    {
        http.Dispose();
        await server.DisposeAsync();
        await hub.DisposeAsync();
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Last_weeks_file_comes_once_under_its_own_date_and_the_days_file_is_still_asked_for()
    {
        lastModified = Published.AddDays(-7);
        Assert.Equal("download-20260303-042500.zip", await LookAnHourLater());
        Assert.Null(await LookAnHourLater());

        lastModified = Published;
        Assert.Equal("download-20260310-042500.zip", await LookAnHourLater());
        Assert.Null(await LookAnHourLater());
        Assert.Equal(4, requests);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_refused_file_is_not_downloaded_again(bool isDated)
    {
        lastModified = isDated ? Published : null;
        Assert.NotNull(await LookAnHourLater());
        using var inbox = new ExtractInbox(hub.Services, options, clock, NullLogger<ExtractInbox>.Instance);
        await inbox.Look(Cancel);
        await inbox.Look(Cancel);
        Assert.Single(folder.GetDirectories("refused"));

        Assert.Null(await LookAnHourLater());
    }

    private async Task<string?> LookAnHourLater()
    {
        clock.Later += TimeSpan.FromHours(1);
        using var schedule = new ExtractSchedule(hub.Grains, new(http, clock), options, clock, NullLogger<ExtractSchedule>.Instance);
        return Path.GetFileName(await schedule.Look(Cancel));
    }
}
