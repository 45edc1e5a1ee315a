using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>The day's download at its time, from a server of this computer.</summary>
public sealed class ExtractScheduleTests
{
    [Fact]
    public async Task Each_days_extract_is_asked_for_from_its_time_on_every_hour_until_it_has_come_also_after_midnight()
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        var clock = new LaterClock();
        await using var hub = await TestHub.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(clock));
        var (asked, answer) = (new List<string>(), Results.Bytes("PK of the day before"u8.ToArray()));
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var server = builder.Build();
        server.MapGet("/{day}.zip", (string day) =>
        {
            asked.Add(day);
            return answer;
        });
        await server.StartAsync(cancel);
        var folder = Directory.CreateTempSubdirectory("collab-schedule-");
        using var http = new HttpClient();
        using var schedule = new ExtractSchedule(hub.Grains, new ExtractDownload(http, clock), Options.Create(new ExtractOptions { Address = server.Urls.Single() + "/{day}.zip", At = "21:45", Folder = folder.FullName }), clock, NullLogger<ExtractSchedule>.Instance);
        var today = California.Day(TestClock.Now);

        clock.Later = California.At(today.AddDays(1), new TimeOnly(21, 40)) - TestClock.Now;
        Assert.Equal("PK of the day before", await File.ReadAllTextAsync((await schedule.Look(cancel))!, cancel));
        Assert.Null(await schedule.Look(cancel));

        clock.Later += TimeSpan.FromMinutes(5);
        answer = Results.NotFound();
        await Assert.ThrowsAsync<HttpRequestException>(() => schedule.Look(cancel));
        Assert.StartsWith("It could not be downloaded", (await hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key).State()).Last[0].Result!.NotAnExtract, StringComparison.Ordinal);
        Assert.Null(await schedule.Look(cancel));

        // The server still has the file of the day before.
        answer = Results.StatusCode(StatusCodes.Status304NotModified);
        clock.Later += TimeSpan.FromHours(1);
        Assert.Null(await schedule.Look(cancel));

        answer = Results.Bytes("PK of the day"u8.ToArray(), entityTag: new("\"one\""));
        clock.Later += TimeSpan.FromHours(2);
        Assert.Equal("PK of the day", await File.ReadAllTextAsync((await schedule.Look(cancel))!, cancel));
        clock.Later += TimeSpan.FromHours(2);
        Assert.Null(await schedule.Look(cancel));

        // What came was no extract: the server is asked for another file, and this one is not fetched again.
        using var inbox = new ExtractInbox(hub.Services, Options.Create(new ExtractOptions { Folder = folder.FullName }), clock, NullLogger<ExtractInbox>.Instance);
        await inbox.Look(cancel);
        await inbox.Look(cancel);
        Assert.Null(await schedule.Look(cancel));
        answer = Results.Bytes("PK repaired"u8.ToArray(), entityTag: new("\"two\""));
        clock.Later += TimeSpan.FromHours(1);
        Assert.Equal("PK repaired", await File.ReadAllTextAsync((await schedule.Look(cancel))!, cancel));
        Assert.Equal([0, 1, 1, 1, 1, 1], asked.Select(day => Enumerable.Range(0, 7).Single(days => day == today.AddDays(days).ToString("ddd", CultureInfo.InvariantCulture))));
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_server_that_never_answers_is_told_of_too()
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        await using var hub = await TestHub.Start();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var server = builder.Build();
        server.MapGet("/day.zip", (HttpContext http) => new TaskCompletionSource().Task.WaitAsync(http.RequestAborted));
        await server.StartAsync(cancel);
        using var http = new HttpClient { Timeout = TimeSpan.FromMilliseconds(100) };
        var folder = Directory.CreateTempSubdirectory("collab-schedule-");
        using var schedule = new ExtractSchedule(hub.Grains, new ExtractDownload(http, TestClock.Shared), Options.Create(new ExtractOptions { Address = server.Urls.Single() + "/day.zip", Folder = folder.FullName }), TestClock.Shared, NullLogger<ExtractSchedule>.Instance);

        await Assert.ThrowsAsync<TaskCanceledException>(() => schedule.Look(cancel));

        Assert.StartsWith("It could not be downloaded", (await hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key).State()).Last[0].Result!.NotAnExtract, StringComparison.Ordinal);
        folder.Delete(recursive: true);
    }
}
