using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Accounts;
using CalCities.Collab.Api;
using CalCities.Collab.Cities;
using CalCities.Collab.Conversations;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using MimeKit;

namespace CalCities.Collab;

/// <summary>The built program between a mail server and a real IMAP mailbox.</summary>
public sealed class ByEmailTests(Chromium chromium)
{
    private static readonly GroupId Eq = new("eq");
    private static readonly ThreadId Rates = new("rates");
    private static readonly MeetingId June = new("june");
    private static readonly MemberId Chair = new("chair"), Mayor = new("mayor");
    private static readonly MemberId[] Council = [new("davis-1"), new("davis-2"), new("davis-3")];

    private readonly Dictionary<MemberId, HubSession> sessions = [];

    [Fact]
    public async Task A_mayor_who_never_signed_in_replies_accepts_an_invitation_and_is_mailed_the_decision()
    {
        await using var mailbox = await Dovecot.Start();
        await using var server = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        await using var host = Prepared(database, mailbox, server);
        await Gather(database, host.Address, _ => Task.CompletedTask);
        await host.Start();
        await using var chair = await SignInFromAnEmail(host, server);

        await Do(Chair, Rates.Stream, new ThreadCommand.Open(Eq, null, "We need your numbers", Readers.GroupOnly));
        await Do(Chair, Rates.Stream, new ThreadCommand.Post(new("ask"), null, null, Stance.None, "What do bins cost you?", []));
        await chair.Page.GotoAsync($"/threads/{Rates}");
        await Assertions.Expect(chair.Page.Locator("#post-ask")).ToBeVisibleAsync();
        var question = await server.NextTo(AddressOf(Mayor), "We need your numbers");
        var since = Stopwatch.GetTimestamp();
        await mailbox.Deliver(question.Reply("About $40,000 a year.\n\nSent from my iPhone"));
        await Assertions.Expect(chair.Page.Locator(".post:has-text('by email') .words")).ToHaveTextAsync("About $40,000 a year.");
        TestContext.Current.TestOutputHelper?.WriteLine($"The reply was on the page after {Stopwatch.GetElapsedTime(since)}.");

        foreach (var member in Council)
            await mailbox.Deliver((await server.NextTo(AddressOf(member), "We need your numbers")).Reply($"This is {member}."));
        var refusal = await server.NextTo(AddressOf(Council[2]), "Your reply was not posted");
        Assert.Contains(ConversationRefusals.MajorityOfCouncil.Sentence, refusal.Text, StringComparison.Ordinal);
        await Assertions.Expect(chair.Page.Locator(".post")).ToHaveCountAsync(4);

        await mailbox.Deliver(question.Reply("Our figures:\n\nFrom: Public Works <works@city.example>\nSubject: Bins\n\nUp by a third."));
        await AddForwardedTextAndPost(host, await server.NextTo(AddressOf(Mayor), "Check your reply"));
        await Assertions.Expect(chair.Page.Locator(".post .words:has-text('Our figures')")).ToContainTextAsync("Up by a third.");

        var hall = new Place("City hall", "", "", "", true);
        await Do(Chair, June.Stream, new MeetingCommand.Schedule(Eq, "June meeting", false, TestClock.Now.AddDays(7), hall));
        await mailbox.Deliver((await server.NextTo(AddressOf(Mayor), "You are invited")).Respond("ACCEPTED"));
        await chair.Page.GotoAsync($"/meetings/{June}");
        await Assertions.Expect(chair.Page.GetByText("1 coming, 3 needed")).ToBeVisibleAsync();

        await Decide();
        var decision = await server.NextTo(AddressOf(Mayor), "What was decided");
        Assert.Contains("Environmental Quality adopted “buy bins together” on “Bins”. 3 ", decision.Text, StringComparison.Ordinal);
        Assert.Equal("ledger-head.txt", decision.Message.Attachments.OfType<MimePart>().Single().FileName);
        await chair.Leave();
    }

    [Theory, MemberData(nameof(HubDatabase.KindsForKills), MemberType = typeof(HubDatabase))]
    public async Task A_host_that_is_killed_while_it_reads_200_replies_posts_each_once_and_mail_that_it_cannot_take_blocks_none(string kind)
    {
        await using var mailbox = await Dovecot.Start();
        await using var server = new MailServer();
        await using var database = await HubDatabase.On(kind);
        await using var host = Prepared(database, mailbox, server);
        var replies = Enumerable.Range(1, 200).Select(n => string.Create(CultureInfo.InvariantCulture, $"Reply {n:000}.")).ToList();
        await Gather(database, host.Address, async hub =>
        {
            await hub.Door.Execute(Chair, Rates, new("open"), new ThreadCommand.Open(Eq, null, "Rates", Readers.GroupOnly));
            var to = $"hub+{await hub.Services.GetRequiredService<ReplyKeys>().TagFor(new(Mayor, Rates.Value, ""))}@league.example";
            var large = string.Concat(Enumerable.Repeat($"{new string('a', 75)}\n", 500_000));
            await mailbox.Deliver(MailProgram.Write(AddressOf(Mayor), to, "Large", large));
            await mailbox.Deliver(MailProgram.Write("stranger@elsewhere.example", "hub@league.example", "Offer", "Buy now."));
            foreach (var reply in replies)
                await mailbox.Deliver(MailProgram.Write(AddressOf(Mayor), to, "RE: Rates", reply));
        });

        await host.Start();
        await Until(async () => (await Posts()).Length >= 40);
        await host.Kill();
        TestContext.Current.TestOutputHelper?.WriteLine($"Killed after {(await Posts()).Length} posts.");
        await host.Start();
        await Until(async () => await mailbox.Count("INBOX") == 0);

        Assert.Equal(replies, (await Posts()).Select(body => replies.Single(body.Contains)).Order(StringComparer.Ordinal));
        Assert.Equal((200, 2), (await mailbox.Count("Hub handled"), await mailbox.Count("Hub set aside")));
        Assert.Contains("larger than 35 MB", (await server.NextTo(AddressOf(Mayor), "not posted")).Text, StringComparison.Ordinal);

        Task<string[]> Posts() => database.Rows("select cast(body as text) from events where kind = 'threads.posted.v1'");
    }

    [Theory, InlineData("secret", "The mailbox opens."), InlineData("wrong", "The mailbox did not open for hub.")]
    public async Task The_check_tries_the_mailbox(string password, string said)
    {
        await using var mailbox = await Dovecot.Start();
        await using var database = HubDatabase.OnSqlite();

        var (_, output, _) = await HostProcess.RunToEnd(database.Folder,
            ["check", "--Mail:From=hub@league.example", .. mailbox.Settings[..^1], $"--Mail:Inbox:Password={password}"]);

        Assert.Contains(said, output, StringComparison.Ordinal);
    }

    private static string AddressOf(MemberId member) => $"{member}@city.example";

    private static HostProcess Prepared(HubDatabase database, Dovecot mailbox, MailServer server) => HostProcess.Prepared(database,
    [
        .. mailbox.Settings, .. server.Settings.Select(setting => $"--{setting.Key}={setting.Value}"), "--Mail:MentionWaitSeconds=0",
        "--Limits:WritingPerMinute=1000000",
    ]);

    private static async Task Until(Func<Task<bool>> isSo)
    {
        using var limit = new CancellationTokenSource(2 * Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        while (!await isSo())
            await poll.WaitForNextTickAsync(limit.Token);
    }

    private async Task AddForwardedTextAndPost(HostProcess host, ReceivedMail question)
    {
        await using var mayor = await chromium.Visit(host.Address);
        await mayor.Page.GotoAsync(question.Link("/email/confirm/").ToString());
        Assert.Empty(await mayor.SeriousBarriers());
        await OnPage.Press(mayor, "Add to my post");
        await Assertions.Expect(mayor.Page.GetByText("Nothing is posted yet.")).ToBeVisibleAsync();
        await OnPage.Press(mayor, "Post my reply");
        await Assertions.Expect(mayor.Page.Locator("h1")).ToHaveTextAsync("Your reply is posted");
        await mayor.Leave();
    }

    /// <summary>The button of an email leads to its anchor, also by way of an emailed sign-in link.</summary>
    private async Task<Visitor> SignInFromAnEmail(HostProcess host, MailServer server)
    {
        var chair = await chromium.Visit(host.Address);
        await chair.Page.GotoAsync("/go?to=/me/notices%23groups");
        await chair.Page.GetByLabel("Your email address").FillAsync(AddressOf(Chair));
        await OnPage.Press(chair, "Send me a link");
        await chair.Page.GotoAsync((await server.NextTo(AddressOf(Chair), "sign-in")).Link("/signin/link/").ToString());
        await OnPage.Press(chair, "Sign in on this device");
        await Assertions.Expect(chair.Page).ToHaveURLAsync($"{host.Address}me/notices#groups");
        return chair;
    }

    /// <summary>A committee of five, three of them from one five-seat council. All were invited.</summary>
    private async Task Gather(HubDatabase database, Uri host, Func<TestHub, Task> more)
    {
        await using var hub = await TestHub.Start(database.ConnectionString, builder => builder.AddInboxMailer<NoOutbox>(),
            ("Cluster:SiloPort", HostProcess.FreePort().ToString(CultureInfo.InvariantCulture)));
        var (program, davis) = (new Actor.Program("test"), CityId.OfName("Davis"));
        await hub.Found(Eq.Value, "Environmental Quality");
        await hub.Door.Execute(program, davis, new("city"), new CityCommand.Register("Davis", "Yolo", new("sacramento-valley")));
        await hub.Door.Execute(program, davis, new("size"), new CityCommand.SizeBody(LocalBody.Council, 5));
        await hub.Join(Chair.Value, "Mayor", "Arcata", seats: (Eq, Role.Chair));
        await hub.Join(Mayor.Value, "Mayor", "Biggs", seats: (Eq, Role.Member));
        foreach (var member in Council)
        {
            await hub.Join(member.Value, "Council Member", "Davis", seats: (Eq, Role.Member));
            await hub.Door.Execute(program, member, new("sit"), new MemberCommand.Sit(new(davis, LocalBody.Council)));
        }

        foreach (var member in Council.Concat([Chair, Mayor]))
        {
            await hub.Services.GetRequiredService<IAccountBook>().Keep([(member, AddressOf(member))]);
            await hub.Services.GetRequiredService<AccountDirectory>().NoteInvited(member, TestClock.Now);
        }

        foreach (var member in new[] { Chair, Council[0], Council[1] })
            sessions[member] = HubSession.With(host, await hub.Cookies(member));
        await hub.CaughtUp();
        await hub.Grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key).QueueDue();
        await more(hub);
    }

    private async Task Decide()
    {
        await Do(Chair, June.Stream, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(Chair, June.Stream, new MeetingCommand.PostAgenda());
        await Do(Chair, June.Stream, new MeetingCommand.OpenRoll(Eq));
        foreach (var member in sessions.Keys)
            await Do(member, June.Stream, new MeetingCommand.CheckIn(member, member, false));
        await Do(Chair, June.Stream, new MeetingCommand.CallToOrder());
        await Do(Chair, June.Stream, new MeetingCommand.CallItem(1));
        await Do(Council[0], June.Stream, new MeetingCommand.MakeMotion(Council[0], MotionKind.Main, new(null, "", "buy bins together")));
        await Do(Council[1], June.Stream, new MeetingCommand.SecondMotion(1, Council[1]));
        await Do(Chair, June.Stream, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        foreach (var member in sessions.Keys)
            await Do(member, June.Stream, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Do(Chair, June.Stream, new MeetingCommand.CloseVote(1));
        await Do(Chair, June.Stream, new MeetingCommand.Adjourn());
    }

    private async Task Do(MemberId by, StreamId to, ICommand command)
    {
        await using var client = await sessions[by].Connect(default);
        var answer = await client.Execute(to, Guid.NewGuid().ToString("N"), command, default);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
    }
}
