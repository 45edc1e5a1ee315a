using CalCities.Collab.Bills;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>The hourly check, against a local server with a file for each weekday.</summary>
public sealed class ExtractScheduleTests : IAsyncLifetime
{
    private static readonly DateOnly Monday = new(2025, 3, 17), Tuesday = Monday.AddDays(1), Wednesday = Monday.AddDays(2);

    private readonly LaterClock clock = new() { Later = California.At(Monday, TimeOnly.MinValue) - TestClock.Now };
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-schedule-");
    private readonly HttpClient http = new();
    private readonly Dictionary<string, IResult> files = new(StringComparer.Ordinal);
    private readonly List<string> answers = [];
    private GrainHost hub = null!;
    private WebApplication server = null!;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(clock));
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        server = builder.Build();
        server.MapGet("/silent", (HttpContext context) => new TaskCompletionSource().Task.WaitAsync(context.RequestAborted));
        server.MapGet("/{day}.zip", (string day, HttpResponse response) =>
        {
            response.OnStarting(() =>
            {
                answers.Add(FormattableString.Invariant($"{day} {response.StatusCode}"));
                return Task.CompletedTask;
            });
            return files.GetValueOrDefault(day) ?? Results.NotFound();
        });
        await server.StartAsync(Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        http.Dispose();
        await server.DisposeAsync();
        await hub.DisposeAsync();
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task The_morning_file_and_the_evening_file_are_each_downloaded_once_and_last_weeks_is_not()
    {
        Publish(Tuesday.AddDays(-7), 21, "last week");
        Publish(Monday, 21, "Monday evening");
        Assert.Equal("Monday evening", await Check(Monday, 21));
        Assert.Null(await Check(Tuesday, 3));

        Publish(Tuesday, 4, "Tuesday morning");
        Assert.Equal("Tuesday morning", await Check(Tuesday, 4));
        Assert.Null(await Check(Tuesday, 5));

        Publish(Tuesday, 21, "Tuesday evening");
        Assert.Equal("Tuesday evening", await Check(Tuesday, 21));
        Assert.Equal(["Mon 200", "Mon 304", "Tue 304", "Mon 304", "Tue 200", "Mon 304", "Tue 304", "Tue 200"], answers);
    }

    [Fact]
    public async Task A_morning_file_does_not_hide_an_evening_file_that_comes_after_midnight()
    {
        Publish(Tuesday, 4, "morning");
        Assert.Equal("morning", await Check(Tuesday, 21));

        Publish(Tuesday, 25, "evening");

        Assert.Equal("evening", await Check(Wednesday, 1));
        Assert.Empty(await Failures());
    }

    [Fact]
    public async Task A_server_that_cannot_say_whether_its_file_changed_is_asked_once_a_day()
    {
        files["Mon"] = files["Tue"] = Results.Text("undated");

        Assert.Equal("undated", await Check(Monday, 21));
        Assert.Null(await Check(Tuesday, 20));
        Assert.Equal("undated", await Check(Tuesday, 21));
        Assert.Equal(["Mon 200", "Tue 200"], answers);
    }

    [Fact]
    public async Task A_failed_download_is_reported_and_tried_again_after_an_hour()
    {
        await Assert.ThrowsAsync<HttpRequestException>(() => Check(Monday, 21));
        Assert.StartsWith("It could not be downloaded", Assert.Single(await Failures()), StringComparison.Ordinal);

        Publish(Monday, 22, "late");

        Assert.Null(await Check(Monday, 22, minute: 40));
        Assert.Equal("late", await Check(Monday, 22));
    }

    [Fact]
    public async Task A_server_that_never_answers_is_reported_too()
    {
        http.Timeout = TimeSpan.FromMilliseconds(100);

        await Assert.ThrowsAsync<TaskCanceledException>(() => Check(Monday, 21, path: "/silent"));

        Assert.StartsWith("It could not be downloaded", Assert.Single(await Failures()), StringComparison.Ordinal);
    }

    private void Publish(DateOnly day, int hour, string content) => files[day.DayOfWeek.ToString()[..3]] =
        Results.Bytes(System.Text.Encoding.UTF8.GetBytes(content), lastModified: California.At(day, new(0, 23)).AddHours(hour));

    /// <summary>Returns the content of the file that a check at this time downloads.</summary>
    private async Task<string?> Check(DateOnly day, int hour, int minute = 46, string path = "/{day}.zip")
    {
        clock.Later = California.At(day, new(hour, minute)) - TestClock.Now;
        var options = Options.Create(new ExtractOptions { Address = server.Urls.Single() + path, Folder = folder.FullName });
        using var schedule = new ExtractSchedule(hub.Grains, new(http, clock), options, clock, NullLogger<ExtractSchedule>.Instance);
        return await schedule.Look(Cancel) is { } file ? await File.ReadAllTextAsync(file, Cancel) : null;
    }

    private async Task<IEnumerable<string?>> Failures() =>
        (await hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key).State()).Last.Select(ended => ended.Result?.NotAnExtract);
}
