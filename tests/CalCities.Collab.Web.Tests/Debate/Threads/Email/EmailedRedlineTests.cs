using CalCities.Collab.Front;
using CalCities.Collab.Inbox;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Threads;

/// <summary>An emailed file with tracked changes.</summary>
[Collection(nameof(EmailLeague))]
public sealed class EmailedRedlineTests(EmailLeague hub)
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task The_reply_waits_and_the_file_is_attached_only_if_she_chooses_it(bool isChosen)
    {
        var (thread, redline) = (await MailedThread.Start(hub, "Wording", "Shall or may?"), SomeOfficeFiles.Redline());
        using var anyone = await hub.Host.Browser(null);
        using var reply = thread.Email.Reply("Here is our wording.");
        var body = new BodyBuilder { TextBody = reply.TextBody };
        body.Attachments.Add("Wording.docx", redline);
        reply.Body = body.ToMessageBody();

        var result = await thread.Send(reply);

        Assert.Equal((null, true), (result.Words, result.Waits));
        Assert.Contains("“Wording.docx” has tracked changes", result.Answer!.Text, StringComparison.Ordinal);
        var page = await anyone.Read(result.Link);
        Assert.Equal(["Attach Wording.docx with its tracked changes"], page.Says("label:has([name=files])"));
        await anyone.Press(page, "Post my reply", isChosen ? [("files", HiddenContent.HashOf(redline))] : []);
        Assert.Equal(isChosen ? 1 : 0, Assert.Single(await thread.Replies()).Attachments.Length);
    }
}
