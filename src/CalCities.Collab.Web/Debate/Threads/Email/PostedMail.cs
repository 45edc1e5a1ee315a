using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Threads;

/// <summary>Shows a member what was posted of her email, and says what was left out.</summary>
[MailType("threads.posted-in-part.v1")]
internal sealed record PostedMail(MemberId Member, ThreadId Thread, string Email) : IMailMessage;

internal sealed class PostedMailWriter(IncomingLog log, LiveTopics topics, IGrainFactory grains, AnswerMailWriter answers)
    : MailWriter<PostedMail>
{
    private const string Subject = "Your reply was posted: check what was left out";

    public override async Task<WrittenMail?> Write(PostedMail message)
    {
        var (member, thread, id) = message;
        if (await log.Find<EmailedPost>(id, member) is not { } email || await Presence.StandingOf(grains, member) is not { } standing)
            return null;
        var view = (await topics.Read(thread, new(member, standing))).View;
        if (view?.Find(EmailedPost.IdOf(id)) is not { State: PostState.Standing, Text: { } text } post)
            return null;
        var link = new MailLink("See what was trimmed", $"/threads/{thread}/email/{post.Id}");
        var answer = new AnswerMail(member, Subject, string.Join('\n', email.Omissions()), "", link);
        if (await grains.FactOf(view.Head!.Group) is not { KeepsTextOutOfEmail: false } group)
            return await answers.Write(answer);

        List<MailBlock> blocks =
        [
            MailBlock.Quote("Your post", California.DateAndTime(post.At), text.Body, PostText.Html(text.Body, text.Mentions)),
            .. post.Attachments.Select(file => MailBlock.Note($"Attached: {file.Name}")),
        ];
        if (ReplyPart.Join(email.PartsIn(view).Where(part => part.Kind == PartKind.NewSignature)) is [_, ..] signature)
            blocks.Add(MailBlock.Quote("Left out", "as a signature or disclaimer", signature));
        return await answers.Write(answer with { About = $"{group.Name} · {view.Head.Title}" }, blocks);
    }
}
