using System.Text;
using CalCities.Collab.Front;
using CalCities.Collab.Inbox;
using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Threads;

/// <summary>The replies in ../shared, each sent to a discussion like the one that it quotes.</summary>
[Collection(nameof(EmailLeague))]
public sealed class SharedRepliesTests(EmailLeague hub)
{
    private const string First = "1. What does organics collection cost your city each year?";

    private const string Second = "2. Can you meet the 2028 deadline?";

    private const string Answers = $"> {First}\n\n$212,000, up by a third.\n\n> {Second}\n\nNo, our hauler needs until 2030.";

    private const string Concerns = "We have concerns about the deadline.";

    [Theory]
    [InlineData("attorney-footer", Concerns, true), InlineData("samsung", Concerns, true)]
    [InlineData("yahoo", "We can testify.", false), InlineData("footer", "We can testify.", true)]
    [InlineData("gmail-sig-below", "We can testify.", true), InlineData("motto-sig", "Looks right.", true)]
    [InlineData("strike-indent", "Here is my wording:\n\nCities ~~shall~~ may comply by 2030.", false)]
    [InlineData("own-quote",
        "I could support it with this sentence added:\n\n> A city under 10,000 people has until 2030 to comply.", false)]
    [InlineData("numbers", "1. $212,000\n3. Yes\n\n> 40% of our homes have no room for a bin.", false)]
    [InlineData("outlook-inline", $"I put our answers next to your questions.\n\n{Answers}", true), InlineData("sig-only", Answers, true)]
    [InlineData("iphone-inline", $"Answers below.\n\n> {Second}\n\nNO, NOT BEFORE 2030.", false)]
    [InlineData("one-inline", $"> {Second}\n\nNo, and we will not try.", false)]
    [InlineData("pra", "I like the goal of this bill.\n\nThis email is subject to the Public Records Act, so I will keep it short.\n\n"
        + "Biggs cannot afford it, and I will vote to oppose.", false)]
    [InlineData("signers",
        "These three of us will testify.\n\nNora Quill, City of Biggs\nSam Vale, City of Gridley\nLee Ortiz, City of Colusa", false)]
    [InlineData("thanks-list", "Here are our positions.\n\nSB 594: Oppose unless amended\nAB 306: Support", false)]
    [InlineData("ps-gmail", "We support it.\n\nP.S. Only if the state pays for the trucks.", true)]
    [InlineData("table",
        "Our numbers:\n\n| Year | Cost | Grant |\n|-|-|-|\n| 2025 |  | 40,000 |\n| 2026 | 212,000 |  |\n\nThe grant has ended.", false)]
    [InlineData("chart", "Our costs by year:\n\nYou can see the jump.", false, "image.png")]
    [InlineData("winmail", "Our rate study is attached.", false, "rates.pdf"), InlineData("signed", "We can testify in March.", false)]
    public async Task A_reply_is_posted_as_she_wrote_it(string name, string words, bool isTold, string? file = null)
    {
        var result = await Send(name);

        Assert.Equal((words, isTold, file), (result.Words, result.Answer is not null, result.Post?.Attachments.SingleOrDefault()?.Name));
        Assert.Contains(words, result.Answer?.Text.ReplaceLineEndings("\n") ?? words, StringComparison.Ordinal);
        Assert.DoesNotContain("400,000", result.Answer?.Text ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pasted-mail", "some of the text", true), InlineData("attorney-file", "the files", true)]
    [InlineData("other-subject", "another subject", true), InlineData("private-cc", "only copied", true)]
    [InlineData("private-reply", "marked private", true), InlineData("on-behalf", "by tess@example.org", true)]
    [InlineData("two-groups", "First doesn’t get it", true)]
    [InlineData("recall", "then Withdraw", false), InlineData("unsubscribe", "/inbox/stop/", false)]
    public async Task An_email_is_not_posted_and_she_is_told_why(string name, string reason, bool waits)
    {
        var result = await Send(name);

        Assert.Equal((null, waits), (result.Words, result.Waits));
        Assert.Contains(reason, result.Answer!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_that_she_forwards_to_a_group_is_included_if_she_chooses_it()
    {
        using var anyone = await hub.Host.Browser(null);
        var page = await anyone.Read((await Send("forward-to-group")).Link);
        Assert.Equal(["FYI, this affects us all."], page.Says("textarea"));

        page = await anyone.Press(await anyone.Press(page, "Add to my post"), "Start the discussion");

        Assert.Matches("^FYI, this affects us all.*Grants Office.*close on January 8.$", page.Says(".words").Single());
    }

    [Fact]
    public async Task One_word_from_twelve_mail_programs_is_posted_without_a_question()
    {
        var folder = Repository.Shared("data", "email_replies");
        Assert.SkipWhen(folder is null, "It needs ../shared.");
        List<string?> posts = [];
        foreach (var file in Directory.GetFiles(folder, "*.eml").Order(StringComparer.Ordinal))
        {
            using var reply = await MimeMessage.LoadAsync(file);
            var thread = await MailedThread.Start(hub, reply.Subject!.Replace("Re: ", "", StringComparison.OrdinalIgnoreCase), "Hi");
            reply.From.Mailboxes.Single().Address = thread.Email.To;
            reply.Sender = reply.Sender is null ? null : reply.From.Mailboxes.Single();
            reply.To[0] = thread.Email.Message.ReplyTo[0];
            posts.Add((await thread.Send(reply.WithVerdict("pass"))).Words);
        }

        Assert.Equal(Enumerable.Repeat("Hello", 12), posts);
    }

    private async Task<ReplyResult> Send(string name)
    {
        var folder = Repository.Shared("cases", "mail");
        Assert.SkipWhen(folder is null, "It needs ../shared.");
        var thread = await MailedThread.Start(hub, "Numbers",
            $"Please answer by Friday.\n\n{First}\n\n{Second}\n\n3. Would you testify in Sacramento?",
            await hub.NewGroup("Revenue and Taxation"));
        var text = new StringBuilder(await File.ReadAllTextAsync(Path.Combine(folder, $"{name}.eml")))
            .Replace("hub+reply-KEY@example.org", thread.Email.Message.ReplyTo.Mailboxes.Single().Address)
            .Replace("hub+rt@example.org", $"hub+{thread.Group.Id}@league.example")
            .Replace("hub+mayors-and-council-members@example.org", "hub+first@league.example").Replace("nora@example.org", thread.Email.To);
        using var bytes = new MemoryStream(Encoding.UTF8.GetBytes(text.ToString()));
        using var reply = await MimeMessage.LoadAsync(bytes);
        return await thread.Send(reply.WithVerdict("pass"));
    }
}
