using System.Net;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Threads;

/// <summary>From a chair's first post to a member's mailbox, and back.</summary>
[Collection(nameof(EmailLeague))]
public sealed class ThreadsByEmailTests(EmailLeague hub) : IAsyncLifetime
{
    private const string Question = "Who pays for the **bins**? <b>Say so</b> by Friday.";

    private static readonly byte[] Png = [0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A, 0, 0, 0, 0];

    private MailedGroup group = null!;
    private ReceivedMail toAna = null!;

    public async ValueTask InitializeAsync()
    {
        group = await hub.NewGroup();
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Open(group.Id, null, "Rates", Readers.GroupOnly));
        await Say(group.Chair, "first", Question);
        toAna = await hub.Next(group.Ana);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_seat_brings_a_new_discussion_whole_and_a_reply_to_it_is_posted_once_and_told_to_the_chair()
    {
        using var reply = toAna.Reply("Haulers should.\n\nThanks,\nMayor\nCity of Arcata");

        Assert.IsType<MailOutcome.Done>(await hub.Receive(reply));
        Assert.IsType<MailOutcome.Done>(await hub.Receive(reply));

        Assert.Equal(("[Water] Rates", $"<{group.Id}.league.example>"), (toAna.Subject, toAna.Message.Headers[HeaderId.ListId]));
        Assert.Contains("Who pays for the <strong>bins</strong>? &lt;b&gt;Say so", toAna.Message.HtmlBody, StringComparison.Ordinal);
        var post = Assert.Single(await Replies());
        Assert.Equal((group.Ana, "Haulers should.", true, "first"), (post.Author, post.Text!.Body, post.IsByEmail, post.InReplyTo?.Value));
        var toChair = await hub.Next(group.Chair);
        Assert.Equal(("Re: [Water] Rates", toAna.Message.References[0]), (toChair.Subject, toChair.Message.References[0]));
        Assert.Contains("Haulers should.", toChair.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reply_to_an_email_from_before_a_move_waits_for_its_author()
    {
        var parks = (await hub.NewGroup("Parks")).Id;
        foreach (var member in new[] { group.Chair, group.Ana })
            await hub.Host.Do(parks, new GroupCommand.FillSeat(member, Role.Member));
        await hub.CaughtUp();

        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Move(parks));
        using var reply = toAna.Reply("Haulers should.");
        await hub.Receive(reply);

        Assert.Empty(await Replies());
        Assert.Contains("has moved to Parks", (await hub.Next(group.Ana, "reply")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Neither_a_copied_colleague_nor_a_forger_nor_an_out_of_office_reply_posts()
    {
        using MimeMessage copied = toAna.Reply("I agree.", from: EmailLeague.AddressOf(group.Ben)), forged = toAna.Reply("I resign.");
        using var away = toAna.Reply("I am away until Monday.");
        forged.Headers.Add("Authentication-Results", "mx.example; dmarc=fail (p=reject) header.from=city.example");
        away.Headers.Add("Auto-Submitted", "auto-replied");

        MailOutcome[] outcomes = [await hub.Receive(copied), await hub.Receive(forged), await hub.Receive(away)];

        Assert.Equal([true, true, false], outcomes.Select(outcome => outcome is MailOutcome.SetAside));
        Assert.Empty(await Replies());
        Assert.DoesNotContain("I agree", (await hub.Next(group.Ana, "A reply in your name was not posted")).Text, StringComparison.Ordinal);
        Assert.Contains(await hub.Get<IncomingLog>().SetAside(50), mail => mail.Sender == EmailLeague.AddressOf(group.Ben));
    }

    [Fact]
    public async Task A_reply_that_fails_DMARC_under_a_policy_of_none_is_posted_once_she_confirms_it()
    {
        using var reply = toAna.Reply("Haulers should.").WithVerdict("fail (p=NONE sp=NONE dis=NONE)");
        using var anyone = await hub.Host.Browser(null);

        Assert.IsType<MailOutcome.Done>(await hub.Receive(reply));
        Assert.Empty(await Replies());
        var check = await hub.Next(group.Ana, "Check your reply");
        await anyone.Press(await anyone.Read(check.Link("/email/confirm/").PathAndQuery), "Post my reply");

        Assert.Equal("Haulers should.", Assert.Single(await Replies()).Text!.Body);
    }

    [Theory, InlineData("closed"), InlineData("replaced"), InlineData("signed out")]
    public async Task A_reply_that_is_refused_comes_back_with_the_reason_and_its_text_to_the_member_s_own_address(string cause)
    {
        await (cause switch
        {
            "closed" => hub.Do(group.Chair, group.Thread, new ThreadCommand.Close()),
            "replaced" => hub.Get<ReplyKeys>().Revoke(group.Ana),
            _ => hub.Host.Grains.GetGrain<IAccessGrain>(group.Ana.Value).EndOthers(null),
        });
        using var reply = toAna.Reply("Haulers should.");
        reply.ReplyTo.Add(MailboxAddress.Parse("other@elsewhere.example"));

        await hub.Receive(reply);

        var returned = (await hub.Next(group.Ana, "Your reply was not posted")).Text;
        Assert.Contains(cause == "closed" ? ThreadRefusals.NotOpen.Sentence : "no longer works", returned, StringComparison.Ordinal);
        Assert.Contains("Haulers should.", returned, StringComparison.Ordinal);
        Assert.Empty(await Replies());
    }

    [Fact]
    public async Task Files_are_attached_logos_are_not_and_the_author_alone_sees_and_restores_what_was_trimmed()
    {
        using var reply = toAna.Reply("");
        var body = new BodyBuilder { TextBody = "See our report.\n\nRegards,\nMayor\n[cid:logo@1]" };
        body.LinkedResources.Add("image001.png", Png).ContentId = "logo@1";
        body.HtmlBody = "See our report.<br><br>Regards,<br>Mayor<br><img src='cid:logo@1'>";
        body.Attachments.Add("Report.pdf", "%PDF-1.7 rates"u8.ToArray());
        body.Attachments.Add("tool.exe", "MZ"u8.ToArray());
        body.Attachments.Add("Claim.pdf", Papers.SomePdfs.Boxed());
        reply.Body = body.ToMessageBody();

        await hub.Receive(reply);

        var post = Assert.Single(await Replies());
        Assert.Equal(("See our report.", "Report.pdf"), (post.Text!.Body, post.Attachments.Single().Name));
        var notice = await hub.Next(group.Ana, "what was left out");
        Assert.Contains("“tool.exe” was not attached.", notice.Text, StringComparison.Ordinal);
        Assert.Contains("“Claim.pdf” was not attached. On page 1, a box hides", notice.Text, StringComparison.Ordinal);
        using HttpClient author = await hub.Host.Browser(group.Ana), chair = await hub.Host.Browser(group.Chair);
        var address = notice.Link("/email/").PathAndQuery;
        Assert.Equal(HttpStatusCode.NotFound, await chair.StatusOf(address));
        await author.Press(await author.Read(address), "Save as my post");
        Assert.StartsWith("See our report.\n\nRegards,\n\nMayor", (await Replies()).Single().Text!.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_same_words_sent_again_come_back_so_that_two_programs_cannot_answer_each_other_forever()
    {
        using MimeMessage once = toAna.Reply("Thank you for your email."), again = toAna.Reply("Thank you for your email.");

        await hub.Receive(once);
        await hub.Receive(again);

        Assert.Single(await Replies());
        Assert.Contains("these very words", (await hub.Next(group.Ana, "not posted")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Email_to_a_group_starts_a_discussion_only_when_its_sender_presses_the_button_behind_the_link()
    {
        using var mail = MailProgram.Write(toAna.To, $"hub+{group.Id}@league.example", "[EXTERNAL] Fwd: Sewers", "Ours are old.");
        using var anyone = await hub.Host.Browser(null);
        await hub.Receive(mail);
        var link = (await hub.Next(group.Ana, "Confirm")).Link("/email/confirm/").PathAndQuery;

        var page = await anyone.Read(link);
        Assert.Equal(["Start this discussion?"], (await anyone.Read(link)).Says("h1"));
        Assert.Equal(["Your discussion is started"], (await anyone.Press(page, "Start the discussion")).Says("h1"));
        await anyone.Press(page, "Start the discussion");

        var told = await hub.Next(group.Ben, "[Water] Sewers");
        var thread = await hub.Seen(group.Ben, new ThreadId(told.Message.References[0].Split('.', '@')[1]));
        Assert.Equal((Readers.GroupOnly, "Ours are old."), (thread.Head!.Readers, thread.Posts.Single().Text!.Body));
    }

    [Fact]
    public async Task Emails_without_a_key_cannot_flood_the_member_in_whose_name_they_come()
    {
        List<bool> isSetAside = [];
        for (var i = 0; i <= MailAnswers.UnprovenPerHour; i++)
        {
            using var mail = MailProgram.Write(toAna.To, $"hub+{group.Id}@league.example", "Offer", "Buy now.");
            isSetAside.Add(await hub.Receive(mail) is MailOutcome.SetAside);
        }

        Assert.Equal([.. Enumerable.Repeat(false, MailAnswers.UnprovenPerHour), true], isSetAside);
    }

    [Fact]
    public async Task A_member_chooses_every_post_and_one_click_ends_the_group_s_emails_but_not_a_mention()
    {
        using HttpClient own = await hub.Host.Browser(group.Ana), anyone = await hub.Host.Browser(null);
        await own.Press(await own.Read("/me/notices"), "Save", ($"group-{group.Id}", "EveryPost"));
        await Say(group.Chair, "second", "One more thing.");
        var second = await hub.Next(group.Ana);
        Assert.Contains("One more thing.", second.Text, StringComparison.Ordinal);

        using var click = new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")]);
        var stop = new Uri(second.Message.Headers[HeaderId.ListUnsubscribe]!.Trim('<', '>')).PathAndQuery;
        Assert.Equal(HttpStatusCode.OK, (await anyone.PostAsync(new Uri(stop, UriKind.Relative), click)).StatusCode);
        await Say(group.Chair, "third", "Not for her.");
        await Say(group.Chair, "fourth", "@Mayor, Arcata, your view?", group.Ana);

        Assert.Matches("(?s)^(?!.*Not for her).*your view", (await hub.Next(group.Ana)).Text);
        Assert.Equal(["Nothing"], (await own.Read("/me/notices")).Says($"[name='group-{group.Id}'] [selected]"));
    }

    [Fact]
    public async Task A_group_that_keeps_its_text_out_of_email_sends_only_a_link()
    {
        await hub.Do(group.Chair, group.Id, new GroupCommand.AllowTextInEmail(false));
        await Say(group.Chair, "second", "@Mayor, Arcata, the haulers will sue.", group.Ana);

        var mail = await hub.Next(group.Ana);

        Assert.DoesNotMatch("Rates|haulers|Davis", $"{mail.Subject} {mail.Text} {mail.Message.HtmlBody} {mail.Message.From}");
        Assert.Empty(mail.Message.ReplyTo);
        Assert.Equal($"?to=/threads/{group.Thread}%23post-second", mail.Link("/go").Query);
    }

    [Fact]
    public async Task Email_to_a_group_comes_back_if_its_sender_has_no_seat_there_or_it_is_too_long()
    {
        var (other, words) = (await hub.NewGroup(), new string('a', ThreadDecider.MaxBodyLength + 1));
        using var foreign = MailProgram.Write(toAna.To, $"hub+{other.Id}@league.example", "Sewers", "Ours are old.");
        using var lengthy = MailProgram.Write(toAna.To, $"hub+{group.Id}@league.example", "Sewers", words);

        await hub.Receive(foreign);
        Assert.Contains(ThreadRefusals.NoSeat.Sentence, (await hub.Next(group.Ana)).Text, StringComparison.Ordinal);
        await hub.Receive(lengthy);
        Assert.Contains(ThreadRefusals.BodyTooLong.Sentence, (await hub.Next(group.Ana)).Text, StringComparison.Ordinal);
    }

    /// <summary>Some servers replace the Message-ID, and older emails of the hub have nothing else.</summary>
    [Theory, InlineData("Message-ID", true), InlineData("X-Collab-Id", true), InlineData("Subject", false)]
    public async Task A_bounce_marks_the_address_only_if_it_names_an_email_of_the_hub(string keptHeader, bool isOurs)
    {
        var replacedId = keptHeader == "Message-ID" ? "" : "Message-ID: <0100018e@relay.example>\n";
        using var bounce = MailProgram.Bounce($"{replacedId}{keptHeader}: {toAna.Message.Headers[keptHeader]}");
        // Her next email goes only once the first is noted as sent.
        await Say(group.Chair, "second", "@Mayor, Arcata, your view?", group.Ana);
        await hub.Next(group.Ana, "Rates");

        await hub.Receive(bounce);

        var failed = (await hub.Get<IOutbox>().Failed()).Where(mail => mail.To == toAna.To).Select(mail => mail.Why);
        Assert.Equal(isOurs ? ["Bounced: 550 No such user"] : [], failed);
    }

    private Task Say(MemberId by, string id, string words, params MemberId[] mentions) =>
        hub.Do(by, group.Thread, new ThreadCommand.Post(new(id), null, null, Stance.None, words, [.. mentions]));

    private async Task<List<PostView>> Replies() => [.. (await hub.Seen(group.Chair, group.Thread)).Posts.Skip(1)];
}
