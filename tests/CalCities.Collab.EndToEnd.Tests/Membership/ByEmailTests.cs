using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Conversations;
using CalCities.Collab.Mail;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static CalCities.Collab.InvitedCommittee;

namespace CalCities.Collab;

/// <summary>The built program between a mail server and a real IMAP mailbox.</summary>
public sealed class ByEmailTests(Chromium chromium)
{
    private readonly InvitedCommittee committee = new();

    [Fact]
    public async Task A_mayor_who_never_signed_in_replies_accepts_an_invitation_and_is_mailed_the_decision()
    {
        await using var mailbox = await Dovecot.Start();
        await using var server = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        var address = new Uri($"http://127.0.0.1:{HostProcess.FreePort()}");
        await committee.Gather(database, address);
        await using var host = await WholeHost.Start(database, [$"--urls={address}", .. Settings(mailbox, server)]);
        await using var chair = await SignInFromAnEmail(host, server);

        await committee.Ask();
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

        await committee.Schedule();
        await mailbox.Deliver((await server.NextTo(AddressOf(Mayor), "You are invited")).Respond("ACCEPTED"));
        await chair.Page.GotoAsync($"/meetings/{June}");
        await Assertions.Expect(chair.Page.GetByText("1 coming, 3 needed")).ToBeVisibleAsync();

        await committee.Decide();
        var decision = await server.NextTo(AddressOf(Mayor), "What was decided");
        Assert.Contains("Environmental Quality adopted “buy bins together” on “Bins”. 3 ", decision.Text, StringComparison.Ordinal);
        Assert.Empty(decision.Message.Attachments);
        Assert.Contains("Check this result", decision.Message.TextBody, StringComparison.Ordinal);
        await chair.Leave();
    }

    [Fact]
    public async Task A_mayor_whose_first_reply_answers_a_polls_email_is_offered_its_choices_and_her_stance()
    {
        await using var mailbox = await Dovecot.Start();
        await using var server = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        var address = new Uri($"http://127.0.0.1:{HostProcess.FreePort()}");
        await committee.Gather(database, address);
        await using var host = await WholeHost.Start(database, [$"--urls={address}", .. Settings(mailbox, server)]);
        await committee.Ask();
        await committee.Poll();

        await mailbox.Deliver((await server.NextTo(AddressOf(Mayor), "started a poll")).Reply("The county, since it made the rule."));

        var posted = await server.NextTo(AddressOf(Mayor), "Your reply was posted");
        Assert.Matches("(?s)The city:.*The county:.*Where do you stand.*Support:.*If amended:.*Oppose:", posted.Text);
    }

    [Theory, MemberData(nameof(HubDatabase.KindsForKills), MemberType = typeof(HubDatabase))]
    public async Task A_host_that_is_killed_while_it_reads_200_replies_posts_each_once_and_mail_that_it_cannot_take_blocks_none(string kind)
    {
        await using var mailbox = await Dovecot.Start();
        await using var server = new MailServer();
        await using var database = await HubDatabase.On(kind);
        await using var host = HostProcess.Prepared(database, Settings(mailbox, server));
        var replies = Enumerable.Range(1, 200).Select(n => string.Create(CultureInfo.InvariantCulture, $"Reply {n:000}.")).ToList();
        await committee.Gather(database, host.Address, async hub =>
        {
            await hub.Dispatcher.Execute(Chair, Rates, new("open"), new ThreadCommand.Open(Eq, null, "Rates", Readers.GroupOnly));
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

    [Theory]
    [InlineData("Password=secret", " The mailbox opens.")]
    [InlineData("Password=wrong", " The mailbox did not open for hub.")]
    [InlineData("Host=127.0.0.2", "Set Mail:Inbox:UseTls to true.")]
    public async Task The_check_tries_the_mailbox(string setting, string said)
    {
        // Without encryption, Dovecot takes a password only from its own address. To 127.0.0.2, the hub is another machine.
        await using var mailbox = await Dovecot.Start("listen = 127.0.0.1, 127.0.0.2\n");
        await using var database = HubDatabase.OnSqlite();

        var (_, output, _) = await HostProcess.RunToEnd(database.Folder,
            ["check", "--Mail:From=hub@league.example", .. mailbox.Settings, $"--Mail:Inbox:{setting}"]);

        Assert.Contains(said, output, StringComparison.Ordinal);
    }

    private static string[] Settings(Dovecot mailbox, MailServer server) =>
    [
        .. mailbox.Settings, .. server.Settings.Select(setting => $"--{setting.Key}={setting.Value}"), "--Mail:MentionWaitSeconds=0",
        "--Limits:WritingPerMinute=1000000",
    ];

    private static async Task Until(Func<Task<bool>> isSo)
    {
        using var limit = new CancellationTokenSource(2 * Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        while (!await isSo())
            await poll.WaitForNextTickAsync(limit.Token);
    }

    private async Task AddForwardedTextAndPost(WholeHost host, ReceivedMail question)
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
    private async Task<Visitor> SignInFromAnEmail(WholeHost host, MailServer server)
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
}
