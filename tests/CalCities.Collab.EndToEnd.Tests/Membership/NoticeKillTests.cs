using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Accounts;
using CalCities.Collab.Api;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace CalCities.Collab;

/// <summary>The host dies while it tells a committee of posts, and again while it mails them: each member hears of each post once.</summary>
public abstract class NoticeKillTests(string database)
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    private static readonly GroupId Eq = new("eq");
    private static readonly ThreadId Rates = new("rates");
    private static readonly MemberId Chair = new("chair");
    private static readonly ImmutableArray<MemberId> Followers =
        [.. Names("follower", Effort.Of(gate: 10, full: 50)).Select(name => new MemberId(name))];
    private static readonly ImmutableArray<string> Posts = [.. Names("word", 24)];

    /// <summary>Who is to hear of what.</summary>
    private static readonly ImmutableArray<string> Each = [.. from member in Followers from post in Posts select $"{member} {post}"];

    [Fact]
    public async Task Each_notice_and_each_mail_is_there_once_after_kills_while_they_are_written_and_sent()
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        await using var hub = await HubDatabase.On(database);
        await using var host = HostProcess.Prepared(hub, "--Mail:PickupFolder=mails", "--Mail:From=hub@league.example",
            "--Mail:Links=https://hub.example", "--Mail:MentionWaitSeconds=0", "--Limits:WritingPerMinute=1000000");
        var chair = await Gather(hub, host.Address);
        var mails = Directory.CreateDirectory(Path.Combine(host.Folder, "mails"));

        foreach (var share in Effort.Of<double[]>(gate: [0.3], full: [0.01, 0.5]))
        {
            await host.StartAndRenew(limit, Limit);
            var saying = Say(chair, limit.Token);
            await Until(async () => (await Told()).Length >= share * Each.Length);
            await host.Kill();
            await saying;
            Tell($"{database}: killed when {(await Told()).Length} of {Each.Length} notices were written.");
        }

        foreach (var share in Effort.Of<double[]>(gate: [0.3], full: [0.1, 0.5]))
        {
            await host.StartAndRenew(limit, Limit);
            Assert.True(await Say(chair, limit.Token));
            await Until(() => Task.FromResult(Mailed().Count() >= share * Each.Length));
            await host.Kill();
            Tell($"{database}: killed when {Mailed().Count()} of {Each.Length} posts were mailed.");
        }

        await host.StartAndRenew(limit, Limit);
        await Until(() => Task.FromResult(Mailed().Count() >= Each.Length));

        Assert.Equal(Each, await Told());
        Assert.Equal(Each, Mailed().Order(StringComparer.Ordinal));

        IEnumerable<string> Mailed() => mails.GetFiles("*.eml").SelectMany(Read);

        Task<string[]> Told() => hub.Rows(
            """
            select i.member || ' ' || substr(n.path, length(n.subject || '/post/') + 1)
            from inbox i join inbox_notices n on n.position = i.position and n.number = i.notice where n.path like '%/post/word-%'
            """);

        async Task Until(Func<Task<bool>> isSo)
        {
            using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
            while (!await isSo())
                await poll.WaitForNextTickAsync(limit.Token);
        }
    }

    /// <summary>Who is mailed which posts; the file is named by the mail's id, so a mail that is sent again is the same file.</summary>
    private static string[] Read(FileInfo file)
    {
        using var mail = MimeMessage.Load(file.FullName);
        Assert.Equal(file.Name, $"{mail.MessageId!.Replace("@league.example", "", StringComparison.Ordinal)}.eml");
        var posts = Regex.Matches(mail.TextBody!, "This is (word-[0-9]+)").Select(found => found.Groups[1].Value);
        return [.. posts.Select(post => $"{mail.To.Mailboxes.Single().LocalPart} {post}")];
    }

    /// <summary>Makes the committee in this process, on the database that the host will open: its members follow the thread and want their mails at once. Gives the chair's session.</summary>
    private static async Task<HubSession> Gather(HubDatabase database, Uri host)
    {
        await using var hub = await GrainHost.Start(database.ConnectionString, builder => builder.AddInboxMailer<NoOutbox>(),
            ("Cluster:SiloPort", HostProcess.FreePort().ToString(CultureInfo.InvariantCulture)));
        await hub.Found(Eq.Value, "Environmental Quality");
        await hub.Join(Chair.Value, "Mayor", "Davis", seats: (Eq, Role.Chair));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Chair, Rates, new("open"), new ThreadCommand.Open(Eq, null, "Rates", Readers.GroupOnly)));
        var opening = new ThreadCommand.Post(new("opening"), null, null, Stance.None, "Rates are due.", []);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Chair, Rates, new("opening"), opening));
        await hub.Services.GetRequiredService<IAccountBook>().Save([.. Followers.Select(member => (member, $"{member}@league.example"))]);
        var atOnce = MailChoices.Usual with { QuietFrom = 0, QuietUntil = 0, Ways = MailChoices.Usual.Ways.SetItem(InboxKind.Threads, MailWay.AtOnce) };
        await Parallel.ForEachAsync(Followers, async (member, cancel) =>
        {
            await hub.Join(member.Value, "Mayor", member.Value, seats: (Eq, Role.Member));
            Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(member, FollowingId.Of(member), new("follow"), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)), cancel));
            await hub.Services.GetRequiredService<AccountDirectory>().NoteSignedIn(member, TestClock.Now);
            Assert.True(await hub.Grains.GetGrain<IInboxGrain>(member.Value).Choose(atOnce));
        });
        await hub.CaughtUp();
        // What comes after the first check is mailed.
        await hub.Grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key).QueueDue();
        return HubSession.With(host, await hub.Cookies(Chair));
    }

    /// <summary>Says everything, each post with the id that it always had. False: the host was killed meanwhile.</summary>
    private static async Task<bool> Say(HubSession chair, CancellationToken cancel)
    {
        try
        {
            await using var client = await chair.Connect(cancel);
            foreach (var post in Posts)
            {
                var answer = await client.Execute(Rates.Stream, post, new ThreadCommand.Post(new(post), null, null, Stance.None, $"This is {post}.", []), cancel);
                Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
            }

            return true;
        }
        catch (Exception e) when (e is not Xunit.Sdk.XunitException && !cancel.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>As many, so that their order is that of their letters.</summary>
    private static IEnumerable<string> Names(string what, int count) => Enumerable.Range(1, count).Select(n => string.Create(CultureInfo.InvariantCulture, $"{what}-{n:00}"));

    private static void Tell(FormattableString text) => TestContext.Current.TestOutputHelper?.WriteLine(FormattableString.Invariant(text));
}

public sealed class NoticeKillOnSqliteTests() : NoticeKillTests("SQLite");

[Long]
public sealed class NoticeKillOnPostgresTests() : NoticeKillTests("PostgreSQL");
