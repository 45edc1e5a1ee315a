using System.Globalization;
using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Api;
using CalCities.Collab.Security;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab;

/// <summary>The program's commands "verify", "backup" and "restore", as whoever runs them meets them.</summary>
public sealed class KeepingTests : IDisposable
{
    private static readonly string[] Posts = ["Who pays for the bins?", "Rates:\n\\N\tfollow costs — “ä” 🗳️", "Noted."];
    private static readonly string[] Verified = ["events", "streams", "head", "lists", "faults", "seconds"];
    private static readonly string[] Archived = ["events", "rows", "bytes", "seconds"];

    private readonly string folder = Directory.CreateTempSubdirectory("collab-keeping-").FullName;

    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task A_command_on_the_server_names_an_admin_whose_link_signs_in_and_the_audit_records_it()
    {
        await using var own = await HubDatabase.On("SQLite");
        var there = $"--ConnectionStrings:Hub={own.ConnectionString}";

        var named = await HostProcess.RunToEnd(folder, "admin", "it@league.example", there, "--Hub:Address=https://hub.example.org");

        Assert.Equal((0, ""), (named.Code, named.Errors));
        var link = new Uri(named.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)[^1]);
        Assert.Equal("hub.example.org", link.Host);
        await using var hub = await GrainHost.Start(own.ConnectionString);
        Assert.True(EntryToken.TryRead(link.Segments[^1], out var member, out var secret));
        Assert.Equal(EntryState.Good, (await hub.Grains.GetGrain<IEntryGrain>(member.Value).Use(secret)).State);
        Assert.False(await hub.Services.GetRequiredService<AccountDirectory>().NeedsFirstAdmin(Ending));
        var audit = await hub.Services.GetRequiredService<AuditQueries>().Before(null, action: AuditActions.AdminNamed);
        Assert.StartsWith(member.Value, Assert.Single(audit).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task That_command_leaves_a_suspended_account_alone()
    {
        await using var own = await HubDatabase.On("SQLite");
        await using (var hub = await GrainHost.Start(own.ConnectionString))
        {
            var member = await hub.Join("former", "Hub administrator", null, Duty.Admin);
            await hub.Services.GetRequiredService<IAccountBook>().Save([(member, "former@league.example")], Ending);
            MemberCommand suspend = new MemberCommand.Suspend("Left");
            await hub.Dispatcher.Execute(new Actor.Program("test"), member, new("suspend"), suspend, Ending);
        }

        var named = await HostProcess.RunToEnd(folder, "admin", "former@league.example", $"--ConnectionStrings:Hub={own.ConnectionString}");

        Assert.Equal((1, AdminRefusals.SuspendedAccount.Sentence), (named.Code, named.Errors.Trim()));
    }

    [Fact]
    public async Task A_running_hub_is_backed_up_and_goes_on_with_every_post_from_its_archive_on_either_database()
    {
        var archive = Path.Combine(folder, "hub.zip");
        await using var own = await HubDatabase.ForDemonstration();
        var there = $"--ConnectionStrings:Hub={own.ConnectionString}";
        await using var host = await HostProcess.Start(own, SmallDemo.Settings);
        var thread = await SmallDemo.OpenThread(host.Address, "Bins");
        var member = await HubSession.SignIn(host.Address, "eq-member-02");
        await using (var client = await member.Connect(Ending))
        {
            foreach (var (i, body) in Posts.Index())
            {
                var id = string.Create(CultureInfo.InvariantCulture, $"post-{i}");
                var answer = await client.Execute(thread.Stream, id, new ThreadCommand.Post(new PostId(id), null, null, Stance.None, body, []), Ending);
                Assert.Equal(ExecuteAnswer.Recorded, answer.Outcome);
            }
        }

        var backedUp = await Done(host.Folder, ["backup", archive, there], Archived);
        await SmallDemo.OpenThread(host.Address, "After the backup");
        await host.Kill();
        Assert.Single(await own.Rows("select stream from events where kind like 'threads.opened%' and body like '%After the backup%'"));
        await Done(host.Folder, ["verify", there], Verified);

        foreach (var kind in new[] { "SQLite", "PostgreSQL" })
        {
            await using var other = await HubDatabase.On(kind);
            var here = $"--ConnectionStrings:Hub={other.ConnectionString}";
            var restored = await Done(folder, ["restore", archive, "--keep-sessions", here], Archived);
            var checkedHere = await ReleasedDataTests.Keeper(other).Verify(Ending);
            Assert.Equal(Archived[..^1].Select(figure => backedUp[figure]), Archived[..^1].Select(figure => restored[figure]));
            Assert.Equal([restored["events"], 0], [checkedHere.Events, checkedHere.Faults]);

            await using var next = await WholeHost.StartDemo(other);
            // The keys came along: whoever was signed in still is.
            await using var reader = await member.ConnectTo(next.Address, Ending);
            var posted = reader.Follow(thread.Stream, 0, Ending).TakeWhile(message => message.Type is not TopicMessage.CurrentType)
                .Where(message => message.Event is { Kind: "threads.posted.v1" })
                .Select(message => message.Event!.Body.GetProperty("body").GetString());
            Assert.Equal(Posts, await posted.ToListAsync(Ending));
        }
    }

    [Fact]
    public async Task Wrong_use_is_told_how_to_use_it_and_what_is_not_there_is_refused_with_a_sentence()
    {
        foreach (var (wrong, usage) in new (string[], string)[]
        {
            (["verify", "all"], "collab verify "),
            (["backup"], "collab backup <new-file>"),
            (["restore", "--all"], "collab restore <backup-file>"),
        })
        {
            var (code, output, errors) = await HostProcess.RunToEnd(folder, wrong);
            Assert.Equal((2, ""), (code, output));
            Assert.Contains(usage, errors, StringComparison.Ordinal);
        }

        foreach (var asked in new string[][] { ["verify"], ["backup", "a.zip"], ["restore", "a.zip"] })
        {
            var (code, output, errors) = await HostProcess.RunToEnd(folder, asked);
            Assert.Equal((1, ""), (code, output));
            Assert.Matches(@"\A[A-Z].+\.\n\z", errors);
        }

        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    /// <summary>Runs a command that succeeds; the figures of its last line.</summary>
    private static async Task<Dictionary<string, double>> Done(string from, string[] command, string[] figures)
    {
        var (code, output, errors) = await HostProcess.RunToEnd(from, command);
        Assert.Equal((0, ""), (code, errors));
        var told = JsonSerializer.Deserialize<Dictionary<string, double>>(output.TrimEnd('\n').Split('\n')[^1])!;
        Assert.Equal(figures, told.Keys);
        return told;
    }
}
