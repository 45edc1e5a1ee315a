using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Ledger;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using MimeKit;

namespace CalCities.Collab.Inbox;

/// <summary>Mails of the inbox through the whole program: from a post to the file that another program sends, and out of them again by one press.</summary>
public sealed class InboxMailTests(InboxMailTests.PickupLeague shared) : IClassFixture<InboxMailTests.PickupLeague>, IAsyncLifetime
{
    private readonly PickupLeague hub = OwnHubAttribute.IsOnThisTest ? new() : shared;
    private readonly OwnIds own = new();
    private DirectoryInfo pickup = null!;
    private WholeHost host = null!;
    private MemberId davis, arcata;
    private int sent;

    private GroupId Eq => new(own["eq"]);
    private ThreadId Rates => new(own["rates"]);
    private string Address => $"{own["mayor"]}@arcata.example";
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        if (OwnHubAttribute.IsOnThisTest)
            await hub.InitializeAsync();
        (host, pickup) = (hub.Host, hub.Pickup);
        await host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        davis = await host.Join(own["davis"], "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        arcata = await host.Join(own["arcata"], "Mayor", "Arcata", Duty.None, (Eq, Role.Member));
        while ((await host.Grains.GetGrain<IMemberGrain>(arcata.Value).GetFact()).Fact is not MemberFact { Profile.Seats.IsEmpty: false }
            || (await host.Grains.GetGrain<IMemberGrain>(davis.Value).GetFact()).Fact is not MemberFact { Profile.Seats.IsEmpty: false })
            await host.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).Reached();
        await host.Services.GetRequiredService<IAccountBook>().Save([(arcata, Address)], Cancel);
        await host.Services.GetRequiredService<AccountDirectory>().NoteSignedIn(arcata, TestClock.Now);
        await host.Grains.GetGrain<IInboxGrain>(arcata.Value).Choose(MailChoices.Usual with { QuietFrom = 0, QuietUntil = 0 });
        await Do(new ThreadCommand.Open(Eq, null, "Rates", Readers.GroupOnly));
        await QueueDue();
    }

    public ValueTask DisposeAsync() => OwnHubAttribute.IsOnThisTest ? hub.DisposeAsync() : ValueTask.CompletedTask;

    [Fact, OwnHub]
    public async Task A_mention_becomes_a_mail_whose_links_lead_to_the_post_and_out_of_such_mails()
    {
        var mail = await Mentioned("one");

        Assert.Equal(("[Environmental Quality] Rates", Address),
            (mail.Subject, mail.To.Mailboxes.Single().Address));
        Assert.Contains($"\nhttps://hub.example/go?to=/threads/{Rates}%23post-one\n",
            mail.TextBody!.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.Contains("Ask @Mayor, Arcata (one)", mail.TextBody, StringComparison.Ordinal);
        var stop = StopOf(mail);
        Assert.Contains($"https://hub.example{stop}", mail.TextBody, StringComparison.Ordinal);

        // A mail program, without a cookie or a page of ours; opening the link alone stops nothing.
        using var anyone = await host.Browser(null);
        var opened = await anyone.GetAsync(new Uri(stop, UriKind.Relative), Cancel);
        var asked = await anyone.GetAsync(opened.Headers.Location, Cancel);
        Assert.Contains("You will get no more emails about “Mentions, announcements and bills assigned to you”",
            WebUtility.HtmlDecode(await asked.Text()), StringComparison.Ordinal);
        Assert.Equal(MailWay.AtOnce, (await Choices()).WayOf(InboxKind.Mentions));
        using var press = new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")]);
        var stopped = await anyone.PostAsync(new Uri(stop, UriKind.Relative), press, Cancel);
        Assert.Equal(HttpStatusCode.OK, stopped.StatusCode);
        Assert.Equal(MailChoices.Usual.Without(InboxKind.Mentions).Ways, (await Choices()).Ways);

        // A person, by the page's own button.
        Assert.Equal(["Stopped"], (await anyone.Press(await anyone.Read(stop), "Stop them")).Says("h1"));

        await Do(Post("two"));
        await QueueDue();
        await host.Grains.GetGrain<IMailSenderGrain>(IMailSenderGrain.Key).Poke();
        Assert.Single(pickup.GetFiles("*.eml"));
    }

    /// <summary>As the sender asks before each try.</summary>
    [Fact]
    public async Task A_mail_that_waits_tells_nothing_that_its_reader_may_not_read_any_more()
    {
        await Do(Post("one"));
        await Do(Post("two"));
        var rows = (await host.Services.GetRequiredService<InboxQueries>().Of(arcata, Cancel)).Rows;
        var digest = new DigestMail(arcata, [.. rows.Where(row => row.Kind == InboxKind.Mentions).Reverse().Select(NoticeKey.Of)]);
        Assert.Equal((true, true), await Tells());

        await Do(new ThreadCommand.Hide(new("one"), "Off topic"));
        Assert.Equal((false, true), await Tells());

        await host.Do(arcata, new MemberCommand.Suspend("Left office"));
        Assert.Null(await Written());
        await host.Do(arcata, new MemberCommand.Reinstate());
        Assert.NotNull(await Written());

        await host.Do(Eq, new GroupCommand.VacateSeat(arcata));
        while ((await host.Grains.GetGrain<IMemberGrain>(arcata.Value).GetFact()).Fact is not MemberFact { Profile.Seats.IsEmpty: true })
            await host.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).Reached();
        Assert.Null(await Written());

        async Task<(bool, bool)> Tells() => await Written() is { Text: var text } ? (text.Contains("(one)", StringComparison.Ordinal), text.Contains("(two)", StringComparison.Ordinal)) : default;
        Task<WrittenMail?> Written() => Writer<DigestMailWriter>().Write(digest);
    }

    [Fact, OwnHub]
    public async Task A_notice_and_a_digest_that_an_earlier_release_queued_are_written_and_sent()
    {
        // Read notices are not queued again, so only the rows below become emails.
        await host.Grains.GetGrain<IInboxGrain>(arcata.Value).MarkAllRead(long.MaxValue);
        await Do(Post("one"));
        await Do(Post("two"));
        var rows = (await host.Services.GetRequiredService<InboxQueries>().Of(arcata, Cancel)).Rows;
        var (one, two) = (FormattableString.Invariant($"{rows[1].Position}/0"), FormattableString.Invariant($"{rows[0].Position}/0"));

        await host.QueueLegacy(arcata.Value, "inbox-mentions", Address, "", two);
        var file = await Written();
        using var notice = await MimeMessage.LoadAsync(file.FullName, Cancel);
        file.Delete();
        await host.QueueLegacy(arcata.Value, "digest", Address, "", $"{one} {two}");
        using var digest = await MimeMessage.LoadAsync((await Written()).FullName, Cancel);

        Assert.Matches(@"(?s)\(two\).*No more emails about “Mentions, announcements and bills assigned to you”", notice.TextBody);
        Assert.Matches(@"(?s)\(two\).*\(one\).*This is your daily digest", digest.TextBody);
    }

    [Fact]
    public async Task A_link_that_the_hub_never_wrote_stops_nothing_and_tells_nothing()
    {
        using var anyone = await host.Browser(null);
        foreach (var token in new[] { "nonsense", "CfDJ8AAAAAAAAAAAAAAAAAAAAAA" })
        {
            using var press = new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")]);
            using var answer = await anyone.PostAsync(new Uri($"/inbox/stop/{token}", UriKind.Relative), press, Cancel);
            Assert.Equal((token, HttpStatusCode.NotFound), (token, answer.StatusCode));
            var page = await (await anyone.Open($"/inbox/stopping/{token}")).Text();
            Assert.True(page.Contains("This link doesn’t work", StringComparison.Ordinal), token);
        }
    }

    [Fact, OwnHub]
    public async Task The_mail_about_a_mention_waits_and_is_never_written_once_the_name_is_edited_out()
    {
        var settings = host.Services.GetRequiredService<IOptions<MailSettings>>().Value;
        settings.MentionWaitSeconds = new MailSettings().MentionWaitSeconds;
        await Do(Post("slip"));
        await QueueDue();
        var slip = (await host.Services.GetRequiredService<InboxQueries>().Of(arcata, Cancel)).Rows[0];

        settings.MentionWaitSeconds = 0;
        Assert.Contains("(meant)", (await Mentioned("meant")).TextBody, StringComparison.Ordinal);

        await host.Grains.GetGrain<IInboxGrain>(arcata.Value).Choose(MailChoices.Usual with
        {
            Ways = MailChoices.Usual.Ways.Add(InboxKind.Threads, MailWay.InDigest),
        });
        await Do(new ThreadCommand.Edit(new("slip"), "Nothing here", []));
        Assert.Null(await Writer<NoticeMailWriter>().Write(new(arcata, NoticeKey.Of(slip), InboxKind.Mentions)));
    }

    [Fact]
    public async Task A_member_chooses_mails_digest_and_quiet_hours_on_their_own_page()
    {
        using var browser = await host.Browser(arcata);
        var kept = await browser.Post("/me/notices", "NoticesInput",
            ("way-Mentions", "InDigest"), ("way-Bills", "Never"), ("digest-hour", "18"), ("quiet-from", "20"), ("quiet-until", "8"));
        Assert.Equal("/me/notices?done=kept", kept.LeadsTo());
        var choices = await Choices();
        Assert.Equal(new { HasDigest = false, DigestHour = 18, QuietFrom = 20, QuietUntil = 8 }, new { choices.HasDigest, choices.DigestHour, choices.QuietFrom, choices.QuietUntil });
        Assert.Equal((MailWay.InDigest, MailWay.Never, MailWay.AtOnce, 2), (choices.WayOf(InboxKind.Mentions), choices.WayOf(InboxKind.Bills), choices.WayOf(InboxKind.Meetings), choices.Ways.Count));

        var page = await browser.Read("/me/notices");
        Assert.Equal(["6 p.m."], page.Says("#digest-hour [selected]"));
        var unread = await browser.Press(page, "Save", ("way-Seats", "99"), ("quiet-from", "x"));
        Assert.Equal(["Choose an option.", "quiet-from: Enter a whole number."], unread.Errors());
        var refused = await browser.Press(page, "Save", ("digest-hour", "24"));
        Assert.Equal(["Choose hours between midnight and 11 p.m. Nothing was changed."], refused.Errors());
        Assert.Equal((18, 2), ((await Choices()).DigestHour, (await Choices()).Ways.Count));
    }

    [Fact]
    public async Task An_email_about_a_result_has_one_link_to_check_it_and_for_an_officer_the_signed_head_too()
    {
        var body = await SittingBody.On(host);
        var accounts = host.Services.GetRequiredService<IAccountBook>();
        await accounts.Save([(body.Ana, "ana@arcata.example"), (body.Chair, "mayor@davis.example")], Cancel);
        await body.OpenVote();
        foreach (var member in new[] { body.Chair, body.Ana, body.Ben })
            await body.Vote(member, Choice.Yes);
        var clerk = await host.Join($"clerk-{Guid.NewGuid():N}", "Committee Clerk", null, Duty.Clerk);
        await body.Do(clerk, new MeetingCommand.CloseVote(1));
        var closed = await host.Services.GetRequiredService<LogQueries>().Head(Cancel);
        await host.CaughtUp(closed);
        async Task<WrittenMail[]> MailsTo(MemberId member)
        {
            var inbox = await host.Services.GetRequiredService<InboxQueries>().Within(member, 0, closed);
            var result = NoticeKey.Of(inbox!.Rows.Single(row => row.Kind == InboxKind.Results));
            var single = await Writer<NoticeMailWriter>().Write(new NoticeMail(member, result, InboxKind.Results));
            return [single!, (await Writer<DigestMailWriter>().Write(new DigestMail(member, [result])))!];
        }

        var (toMember, toChair) = (await MailsTo(body.Ana), await MailsTo(body.Chair));

        Assert.All(toMember, mail => Assert.Null(mail.Attachment));
        Assert.All(toMember, mail => Assert.Matches("Check this result.*/ledger\\?of=meeting", mail.Text));
        var ledger = await host.Services.GetRequiredService<LedgerReader>().For(PastViews.AnyMember, Cancel);
        var heads = ledger.Rows.SkipWhile(row => row.Kind != Ledger.EntryKind.VoteClosed).Select(row => row.Head).ToList();
        Assert.All(toChair, mail => Assert.Contains(TreeHead.FindIn(mail.Attachment!.Text)!, heads));
    }

    private async Task<MimeMessage> Mentioned(string post)
    {
        await Do(Post(post));
        await QueueDue();
        var file = await Written();
        return await MimeMessage.LoadAsync(file.FullName, Cancel);
    }

    /// <summary>The mail that the outbox has sent by itself.</summary>
    private async Task<FileInfo> Written()
    {
        using var watcher = new FileSystemWatcher(pickup.FullName, "*.eml");
        var moved = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        watcher.Renamed += (_, _) => moved.TrySetResult();
        watcher.Created += (_, _) => moved.TrySetResult();
        watcher.EnableRaisingEvents = true;
        if (pickup.GetFiles("*.eml").Length == 0)
            await moved.Task.WaitAsync(Effort.Patience, Cancel);
        return Assert.Single(pickup.GetFiles("*.eml"));
    }

    private static string StopOf(MimeMessage mail)
    {
        var link = mail.Headers[HeaderId.ListUnsubscribe]!;
        Assert.StartsWith("<https://hub.example/inbox/stop/", link, StringComparison.Ordinal);
        Assert.Equal("List-Unsubscribe=One-Click", mail.Headers[HeaderId.ListUnsubscribePost]);
        return link["<https://hub.example".Length..^1];
    }

    private T Writer<T>() => host.Services.GetServices<IMailWriter>().OfType<T>().Single();

    private Task<MailChoices> Choices() => host.Grains.GetGrain<IInboxGrain>(arcata.Value).Choices();

    private ThreadCommand.Post Post(string id) => new(new(id), null, null, Stance.None, $"Ask @Mayor, Arcata ({id})", [arcata]);

    private async Task Do(ThreadCommand command)
    {
        var outcome = Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(davis), Rates, new CommandId($"c{++sent}"), command, Cancel));
        await host.CaughtUp(outcome.Position);
    }

    private Task QueueDue() => host.Grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key).QueueDue();

    /// <summary>A test that reads the folder needs a host of its own.</summary>
    public sealed class PickupLeague : IAsyncLifetime
    {
        public DirectoryInfo Pickup { get; } = Directory.CreateTempSubdirectory("collab-pickup-");

        public WholeHost Host { get; private set; } = null!;

        public async ValueTask InitializeAsync() => Host = await WholeHost.Start(
            $"--Mail:PickupFolder={Pickup.FullName}", "--Mail:From=CalCities Collab <hub@league.example>",
            "--AllowedHosts=127.0.0.1;hub.example", "--Mail:MentionWaitSeconds=0");

        public async ValueTask DisposeAsync()
        {
            await Host.DisposeAsync();
            Pickup.Delete(recursive: true);
        }
    }
}
