using System.Text.Json;
using CalCities.Collab.Demo;
using CalCities.Collab.Front;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Email;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace CalCities.Collab.Threads;

/// <summary>What the hub keeps of a reply, and what its author can do with that.</summary>
[Collection(nameof(EmailLeague))]
public sealed class WaitingEmailTests(EmailLeague hub) : IAsyncLifetime
{
    private const string Question = "Would you settle with the hauler for $400,000?";

    private const string Signature = "Mayor, City of Biggs\n(530) 555-0142";

    private MailedThread thread = null!;
    private HttpClient anyone = null!;

    private MailedGroup Group => thread.Group;

    public async ValueTask InitializeAsync() =>
        (thread, anyone) = (await MailedThread.Start(hub, "Rates", Question), await hub.Host.Browser(null));

    public ValueTask DisposeAsync()
    {
        anyone.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_reply_whose_sender_is_not_verified_is_posted_only_when_she_confirms_it()
    {
        using MimeMessage reply = thread.Email.Reply("We would."), empty = thread.Email.Reply("");

        var result = await thread.Send(reply.WithVerdict("none"));

        Assert.Equal((null, true), (result.Words, result.Waits));
        Assert.Contains("could not verify that it came from you", result.Answer!.Text, StringComparison.Ordinal);
        Assert.Contains(EmailChecks.NoText, (await thread.Send(empty.WithVerdict("none"))).Answer!.Text, StringComparison.Ordinal);
        await anyone.Press(await anyone.Read(result.Link), "Post my reply");
        Assert.Equal(["We would."], (await thread.Replies()).Select(post => post.Text!.Body));
    }

    [Fact]
    public async Task A_reply_from_the_demonstration_s_mailbox_is_posted_without_a_question()
    {
        var mailbox = ActivatorUtilities.CreateInstance<DemoMailbox>(hub.Host.Services);
        using var words = new MimeKit.TextPart("plain") { Text = "We would." };
        var (from, to) = (thread.Email.To, thread.Email.Message.ReplyTo.Mailboxes.Single().Address);

        await mailbox.Send(Group.Id.Value, from, to, $"RE: {thread.Email.Subject}", words, references: []);

        Assert.Equal(["We would."], (await thread.Replies()).Select(post => post.Text!.Body));
    }

    [Fact]
    public async Task She_edits_and_posts_a_reply_once_with_only_the_files_that_she_chooses_and_for_the_readers_that_she_saw()
    {
        using var reply = thread.Email.Reply("We cann.\n\nFrom: City Attorney <law@biggs.example>\nSubject: Hauler\n\nWe are in breach.");
        var body = new BodyBuilder { TextBody = reply.TextBody };
        body.Attachments.Add("Memo.pdf", "%PDF-1.7 memo"u8.ToArray());
        body.Attachments.Add("Rates.pdf", "%PDF-1.7 rates"u8.ToArray());
        reply.Body = body.ToMessageBody();
        var page = await anyone.Read((await thread.Send(reply)).Link);
        var rates = page.QuerySelectorAll("[name=files]:not([checked])")[1].GetAttribute("value")!;
        await hub.Do(Group.Chair, Group.Thread, new ThreadCommand.SetReaders(Readers.GroupOnly));

        page = await anyone.Press(page, "Post my reply", ("text", "We can."), ("files", rates));
        Assert.StartsWith("Its readers have changed. Current and future members of Water,", page.Errors().Single(),
            StringComparison.Ordinal);
        Assert.Equal([$"text: {ThreadRefusals.EmptyBody.Sentence}"], (await anyone.Press(page, "Post my reply", ("text", " "))).Errors());
        Assert.Empty(await thread.Replies());
        await anyone.Press(page, "Post my reply");

        Assert.Equal(["Your reply is posted"], (await anyone.Press(page, "Post my reply", ("text", "Again."))).Says("h1"));
        Assert.Equal("Your reply was posted", Assert.Single(await thread.NewEmails()).Subject);
        Assert.Equal(new(null, null), await thread.Send(reply));
        var post = Assert.Single(await thread.Replies());
        Assert.Equal((Group.Ben, "We can.", "Rates.pdf"), (post.Author, post.Text!.Body, post.Attachments.Single().Name));
    }

    [Fact]
    public async Task A_discarded_reply_stays_discarded_when_it_is_read_again_or_an_old_page_is_sent()
    {
        using var reply = thread.Email.Reply("Just between us, my council is split.");
        var page = await anyone.Read((await thread.Send(reply)).Link);

        await anyone.Press(page, "Discard");

        Assert.Equal(new(null, null), await thread.Send(reply));
        Assert.Equal(["Your email is discarded"], (await anyone.Press(page, "Post my reply")).Says("h1"));
        Assert.Empty(await thread.Replies());
        Assert.DoesNotContain("split", $"{(await Kept()).Content}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Today_leads_only_her_to_it_and_signing_out_everywhere_ends_its_link()
    {
        var link = (await thread.Send(thread.Email.Reply("Off the record, no."))).Link;
        using HttpClient author = await hub.Host.Browser(Group.Ben), chair = await hub.Host.Browser(Group.Chair);
        var address = (await author.Read("/")).QuerySelector($"a[href^='{WaitingEmails.Path}']")!.GetAttribute("href")!;
        Assert.Equal(["Post this reply?"], (await author.Read(address)).Says("h1"));

        await hub.Host.Grains.GetGrain<IAccessGrain>(Group.Ben.Value).EndOthers(null);

        Assert.All([await chair.Read(address), await anyone.Read(address), await anyone.Read(link)],
            page => Assert.Equal(["This link doesn’t work"], page.Says("h1")));
    }

    [Fact]
    public async Task She_is_reminded_once_of_what_still_waits_and_its_link_expires()
    {
        await using var own = new EmailLeague();
        await own.InitializeAsync();
        using var browser = await own.Host.Browser(null);
        var later = await MailedThread.Start(own, "Rates", Question);
        var link = (await later.Send(later.Email.Reply("Off the record, no."))).Link;
        await browser.Press(await browser.Read((await later.Send(later.Email.Reply("Off the record, yes."))).Link), "Discard");

        own.Clock.Later = TimeSpan.FromHours(25);
        Assert.Equal(["Reminder: Check your reply before it is posted"], await SubjectsOnReplies());
        own.Clock.Later = TimeSpan.FromHours(95);
        Assert.Empty(await SubjectsOnReplies());
        var page = await browser.Read(link);
        own.Clock.Later = TimeSpan.FromHours(97);

        Assert.Equal(["This link doesn’t work"], (await browser.Press(page, "Post my reply")).Says("h1"));
        Assert.Empty(await later.Replies());

        // A day later her digest is due too, and goes out whenever the mail loop gets to it.
        async Task<IEnumerable<string>> SubjectsOnReplies() =>
            (await later.NewEmails()).Select(email => email.Subject).Where(subject => subject.Contains("reply", StringComparison.Ordinal));
    }

    [Fact]
    public async Task She_is_told_of_her_signature_once_and_asked_about_an_unknown_closing_once()
    {
        const string Closing = $"\n\n{Signature}\n\nWe grow the rice.";

        var first = await thread.Send(thread.Email.Reply($"One.\n\n{Signature}"));
        await anyone.Press(await anyone.Read((await thread.Send(thread.Email.Reply($"Two.{Closing}"))).Link), "Post my reply");
        var third = await thread.Send(thread.Email.Reply($"Three.{Closing}"));

        Assert.Matches(@"(?s)Your post.*One\..*Left out.*555-0142", first.Answer!.Text);
        Assert.Null(third.Answer);
        Assert.Equal(["One.", "Two.", "Three."], (await thread.Replies()).Select(post => post.Text!.Body));
    }

    [Fact]
    public async Task A_condition_that_she_adds_to_the_subject_is_offered_for_her_post()
    {
        using var reply = thread.Email.Reply("Count us in.");
        reply.Subject += " - only if funded";

        var page = await anyone.Press(await anyone.Read((await thread.Send(reply)).Link), "Add to my post", ("text", "Count Biggs in,"));

        Assert.Equal(["Count Biggs in, only if funded"], page.Says("textarea"));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_post_leaves_the_emails_that_quote_it_from_the_request_to_withhold_it_on(bool isConfirmed)
    {
        using var author = await hub.Host.Browser(Group.Ben);
        var trimmed = $"/threads/{Group.Thread}/email/{(await thread.Send(thread.Email.Reply("We can."))).Post!.Id}";
        Assert.DoesNotContain("400,000", $"{(await Kept()).Content}", StringComparison.Ordinal);
        await KeepAsReleased((await Kept()).Id, $"We can.\n\n{thread.Email.Text}", starts: null);
        var link = (await thread.Send(Answer("Off the record, no."))).Link;
        await thread.Send(Answer("Gladly."));
        var (restoring, waiting) = (await author.Read(trimmed), await anyone.Read(link));

        await hub.Do(Group.Chair, Group.Thread, new ThreadCommand.RequestWithholding(new("first"), TextAction.Withhold, [], "Privileged"));
        var staff = await hub.Host.Join($"{Group.Id}-staff", "Legislative Advocate", null, Duty.Staff);
        if (isConfirmed)
            await hub.Do(staff, Group.Thread, new ThreadCommand.DecideWithholding(1, IsConfirmed: true));

        Assert.All([await author.Read(trimmed), await anyone.Read(link)],
            page => Assert.DoesNotContain("400,000", page.Body!.TextContent, StringComparison.Ordinal));
        Assert.All([await author.Press(restoring, "Save as my post"), await anyone.Press(waiting, "Post my reply")],
            page => Assert.Equal([$"text: {EmailChecks.QuotesRemovedPost}"], page.Errors()));
        Assert.Equal($"> {RemovedWording.Placeholder}\n\nNever.", (await thread.Send(Answer("Never."))).Words);
        using var chair = await hub.Host.Browser(Group.Chair);
        var request = await chair.Read(WithholdPage.AddressOf(Group.Thread, new("first")));
        Assert.Equal(["Post #3 by Mayor, Biggs"], request.Says("[aria-labelledby=quoting] li"));

        MimeMessage Answer(string words)
        {
            var reply = thread.Email.Reply("");
            reply.Body = new MimeKit.TextPart { Text = reply.TextBody!.Replace(Question, $"{Question} {words}", StringComparison.Ordinal) };
            return reply;
        }
    }

    [Fact]
    public async Task A_discussion_that_waited_before_an_upgrade_is_started()
    {
        var link = (await thread.Send(MailProgram.Write(thread.Email.To, $"hub+{Group.Id}@league.example", "Sewers", "Old."))).Link;
        var starts = new { group = Group.Id.Value, title = "Sewers", stamp = "", until = TestClock.Now.AddDays(1) };
        await KeepAsReleased((await Kept()).Id, "We can.\n\nSent from my iPhone", starts);

        var page = await anyone.Press(await anyone.Read(link), "Start the discussion");

        Assert.Equal(["Your discussion is started", "We can."], page.Says("h1, .words"));
    }

    [Fact]
    public async Task What_is_no_post_comes_back_each_time_with_what_would_work()
    {
        using var encrypted = thread.Email.Reply("");
        encrypted.Body = new MimePart("application", "pkcs7-mime") { Content = new MimeContent(new MemoryStream([1, 2, 3])) };
        (MimeMessage Email, string Reason)[] cases =
        [
            (thread.Email.Reply("[like] Mayor reacted to your message:"), "press Agree"), (encrypted, "is encrypted"),
            (thread.Email.Reply($"Best,\n{Signature}"), EmailChecks.NoText),
            (ToInvitation("I will be late."), "To reach a meeting’s chair"), (ToInvitation("Very late."), "To reach a meeting’s chair"),
        ];

        foreach (var (email, reason) in cases)
            Assert.Contains(reason, (await thread.Send(email)).Answer!.Text, StringComparison.Ordinal);

        Assert.Empty(await thread.Replies());

        MimeMessage ToInvitation(string words) => MailProgram.Write(thread.Email.To, "hub@league.example", "RE: You are invited", words);
    }

    private async Task<(string Id, JsonElement Content)> Kept() => (await hub.Get<IncomingLog>().Latest<JsonElement>(Group.Ben, 1))[0];

    /// <summary>In the shape of release 6a6d8ddc.</summary>
    private Task KeepAsReleased(string id, string original, object? starts)
    {
        string[] none = [];
        var kept = new { words = "We can.", original, attachments = none, logos = none, problems = none, starts };
        return hub.Get<IncomingLog>().Save(id, Group.Ben, JsonSerializer.SerializeToElement(kept));
    }
}
