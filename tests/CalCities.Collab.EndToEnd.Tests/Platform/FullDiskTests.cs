using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using CalCities.Collab.Api;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Data.Sqlite;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A hub on a small disk of its own, which another program fills to the last byte while people write.</summary>
[Long]
public sealed class FullDiskTests(Chromium chromium)
{
    private const int Writers = 4;

    private readonly ConcurrentDictionary<string, ExecuteAnswer> answers = new();

    [Fact]
    public async Task A_full_disk_is_told_to_proxies_admins_and_writers_loses_nothing_and_the_hub_goes_on_when_there_is_room()
    {
        await using var database = HubDatabase.OnSqlite();
        Assert.SkipUnless(await Runs("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", database.Folder), "Mounting a disk needs root.");
        try
        {
            await using (var filled = await HubDatabase.ForDemonstration())
            {
                foreach (var file in new DirectoryInfo(filled.Folder).GetFiles())
                    file.CopyTo(Path.Combine(database.Folder, file.Name));
            }

            await FillAndFree(database);
        }
        finally
        {
            await Runs("umount", "--lazy", database.Folder);
        }
    }

    private async Task FillAndFree(HubDatabase database)
    {
        await using var host = await HostProcess.Start(database, SmallDemo.Settings);
        // Beside a long reading, such as a backup, the write-ahead log can't start over: every append needs new room.
        await using var reading = new SqliteConnection($"{database.ConnectionString};Mode=ReadOnly;Pooling=False");
        await reading.OpenAsync();
        await using var begin = new SqliteCommand("begin; select position from head", reading);
        await begin.ExecuteNonQueryAsync();
        var thread = await SmallDemo.OpenThread(host.Address, "On a full disk");
        await using var member = await chromium.VisitThread(host.Address, "eq-member-02", thread);
        await using var admin = await chromium.Visit(host.Address);
        await admin.SignIn("admin", "/admin");
        var session = await HubSession.SignIn(host.Address, "eq-member-03");
        await using var client = await session.Connect();
        var writing = Task.WhenAll(Enumerable.Range(0, Writers).Select(writer => WriteUntilRefused(session, thread, writer)));
        await Until(() => Task.FromResult(answers.Count >= 40));
        var (filler, linesBefore) = (Path.Combine(database.Folder, "filler"), host.Output.Split('\n').Length);

        await Runs("dd", "if=/dev/zero", $"of={filler}", "bs=1M");
        await writing;
        await Until(() => Answers(host, HttpStatusCode.ServiceUnavailable));

        await member.Page.ReloadAsync();
        await member.WritingBox().FillAsync("Written on a full disk.");
        await member.PostButton().ClickAsync();
        await Assertions.Expect(member.Page.GetByText(KernelRefusals.DiskFull.Sentence)).ToBeVisibleAsync();
        await Assertions.Expect(member.WritingBox()).ToHaveValueAsync("Written on a full disk.");
        await member.Picture("thread-disk-full");
        await admin.Page.ReloadAsync();
        await Assertions.Expect(admin.Page.GetByRole(AriaRole.Row).First).ToContainTextAsync("The disk is full: nothing can be saved.");
        await admin.Picture("admin-disk-full");
        await IsToldAtTheDoor(host);
        var first = answers.First(answer => answer.Value.Outcome is ExecuteAnswer.Recorded);
        Assert.Equal(first.Value, await Post(client, thread, first.Key));
        await HoldsWhatWasAnswered(database, thread);

        File.Delete(filler);
        await Until(() => Answers(host, HttpStatusCode.OK));

        foreach (var id in answers.Where(answer => answer.Value.Outcome is not ExecuteAnswer.Recorded).Select(answer => answer.Key))
            Assert.Equal(ExecuteAnswer.Recorded, (answers[id] = await Post(client, thread, id)).Outcome);
        await HoldsWhatWasAnswered(database, thread);
        await member.PostButton().ClickAsync();
        await Assertions.Expect(member.Posts().GetByText("Written on a full disk.")).ToHaveCountAsync(1);
        await member.Leave();
        await admin.Leave();
        Assert.Equal(2, host.Output.Split("is full. Nothing is recorded").Length);
        Assert.InRange(host.Output.Split('\n').Length - linesBefore, 2, 60);
    }

    /// <summary>Whoever wants to sign in hears why they can't.</summary>
    private async Task IsToldAtTheDoor(HostProcess host)
    {
        await using var visitor = await chromium.Visit(host.Address);
        await visitor.Page.GotoAsync("/signin");
        await visitor.Page.GetByLabel("Your email address").FillAsync("clerk@davis.example");
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Send me a link" }).ClickAsync();
        await Assertions.Expect(visitor.Page.GetByText("disk is full, so no link was sent")).ToBeVisibleAsync();

        // A write-ahead log may have room of its own for a few more.
        var refused = await Assert.ThrowsAsync<InvalidOperationException>(async () =>
        {
            for (var tries = 0; tries < 1_000; tries++)
                await HubSession.SignIn(host.Address, "eq-member-20");
        });
        Assert.EndsWith($"ServiceUnavailable {Admin.FullDiskAnswer.Sentence}", refused.Message, StringComparison.Ordinal);
    }

    private async Task WriteUntilRefused(HubSession session, ThreadId thread, int writer)
    {
        await using var client = await session.Connect();
        for (var i = 0; ; i++)
        {
            var answer = answers[$"post-{writer}-{i}"] = await Post(client, thread, $"post-{writer}-{i}");
            if (answer.Code == KernelRefusals.DiskFull.Code)
                return;
        }
    }

    /// <summary>All that was acknowledged, once, and nothing that was refused.</summary>
    private async Task HoldsWhatWasAnswered(HubDatabase database, ThreadId thread)
    {
        var stored = await database.Rows($"select body ->> 'body' from events where stream = '{thread.Stream}' and version > 1");
        var acknowledged = answers.Where(answer => answer.Value.Outcome is ExecuteAnswer.Recorded).Select(answer => answer.Key);
        Assert.Equal(acknowledged.Order(StringComparer.Ordinal), stored.Where(id => answers[id].Outcome is not ExecuteAnswer.Unknown));
    }

    private static Task<ExecuteAnswer> Post(HubClient client, ThreadId thread, string id) =>
        client.Execute(thread.Stream, id, new ThreadCommand.Post(new(id), null, null, Stance.None, id, []));

    private static async Task<bool> Answers(HostProcess host, HttpStatusCode status)
    {
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri(host.Address, "/health/ready"));
        return answer.StatusCode == status;
    }

    private static async Task Until(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!await holds())
            await poll.WaitForNextTickAsync(patience.Token);
    }

    private static async Task<bool> Runs(string program, params string[] arguments)
    {
        var quiet = new ProcessStartInfo(program, arguments) { UseShellExecute = false, RedirectStandardError = true };
        using var process = Process.Start(quiet)!;
        await process.WaitForExitAsync();
        return process.ExitCode == 0;
    }
}
