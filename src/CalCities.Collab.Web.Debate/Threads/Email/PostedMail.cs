using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads.Asking;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads.Email;

/// <summary>Shows a member what was posted of her email. It says what was left out, and offers what a reply can't do.</summary>
[MailType("threads.posted-in-part.v1")]
internal sealed record PostedMail(MemberId Member, ThreadId Thread, string Email) : IMailMessage
{
    /// <summary>The question whose buttons it has, as <see cref="AnswerLinks"/> names it.</summary>
    public string? Offers { get; init; }

    /// <summary>It also has the buttons for her stance, after those of a motion or poll.</summary>
    public bool AlsoOffersStance { get; init; }

    internal bool IsOffering => Offers is not null;

    /// <summary>
    /// A reply to a motion's or poll's email is no answer to it, so one who hasn't answered gets its buttons. Her first reply in a
    /// discussion brings those for her stance. Neither is ever read from her words.
    /// </summary>
    public static PostedMail For(Viewer author, ThreadView view, string email, string? question)
    {
        var mail = new PostedMail(author.Member, view.Id, email);
        var isFirst = !view.Posts.Exists(post => post.Author == author.Member && post.IsByEmail && post.Id != EmailedPost.IdOf(email));
        var offersStance = isFirst && ThreadRights.MayTakeStance(author.Profile, view.Head!.Group);
        if (question is not null && AskedQuestion.In(view, author, question) is { Picks.IsEmpty: true })
            return mail with { Offers = question, AlsoOffersStance = offersStance };
        return offersStance ? mail with { Offers = AskedQuestion.OwnStance } : mail;
    }
}

internal sealed class PostedMailWriter(
    IncomingLog log, LiveTopics topics, IGrainFactory grains, AnswerMailWriter answers, AnswerLinks links, MailLinks hub)
    : MailWriter<PostedMail>
{
    private const string Posted = "Your reply was posted";

    public override async Task<WrittenMail?> Write(PostedMail message)
    {
        var (member, thread, id) = message;
        if (await log.Find<EmailedPost>(id, member) is not { } email || await Presence.ProfileOf(grains, member) is not { } profile)
            return null;
        var viewer = new Viewer(member, profile);
        var view = (await topics.Read(thread, viewer)).View;
        if (view?.Find(EmailedPost.IdOf(id)) is not { State: PostState.Standing, Text: { } text } post)
            return null;

        // One who checked her email before it was posted has seen what was left out.
        var omissions = email.Review is null ? string.Join('\n', email.Omissions()) : "";
        var link = new MailLink("See what was trimmed", $"/threads/{thread}/email/{post.Id}");
        var answer = new AnswerMail(member, $"{Posted}: check what was left out", omissions, "", link) { Group = view.Head!.Group };
        if (await grains.FactOf(view.Head.Group) is not { KeepsTextOutOfEmail: false } group)
            return omissions == "" ? null : await answers.Write(answer);

        List<MailBlock> blocks = [];
        foreach (var name in new[] { message.Offers, message.AlsoOffersStance ? AskedQuestion.OwnStance : null }.OfType<string>())
        {
            if (await links.Find(viewer, view, name) is { } asked)
                blocks.AddRange([MailBlock.Paragraph(Invitation(asked)), .. await links.Buttons(asked, hub.RequiredOrigin)]);
        }

        var hasButtons = blocks.Count > 0;
        blocks.Add(MailBlock.Quote("Your post", PostDetails.Of(view, post), text.Body, PostText.Html(text.Body, text.Mentions)));
        blocks.AddRange(post.Attachments.Select(file => MailBlock.Note($"Attached: {file.Name}")));
        answer = answer with { About = $"{group.Name} · {view.Head.Title}" };
        var open = new MailLink("Open the discussion", $"/threads/{thread}#post-{post.Id}");
        if (omissions == "")
            return hasButtons ? await answers.Write(answer with { Subject = Posted, Button = open }, blocks) : null;
        if (ReplyPart.Join(email.PartsIn(view).Where(part => part.Kind == PartKind.NewSignature)) is [_, ..] signature)
            blocks.Add(MailBlock.Quote("Left out", "as a signature or disclaimer", signature));
        return await answers.Write(answer, blocks);
    }

    private static string Invitation(AskedQuestion asked) => asked.Question is { } question
        ? $"Your reply doesn’t count as an answer to the {question.Noun()} “{asked.Words}”. To answer it, press a button."
        : "Where do you stand on the whole question? The other members see your stance, and your later posts show it.";
}
