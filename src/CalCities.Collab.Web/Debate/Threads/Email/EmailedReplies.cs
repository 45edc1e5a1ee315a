using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Threads;

/// <summary>Posts an email that was sent to a reply address by the member whose address it is. It passes the door like any post.</summary>
internal sealed class EmailedReplies(
    ReplyKeys keys, MailAnswers answers, IncomingLog log, LiveTopics topics, FileStore files, IDoor door, IGrainFactory grains,
    TimeProvider clock) : IMailHandler
{
    public const string TooLarge = "The email is larger than 35 MB. Send it again without its files, and attach them in the hub.";

    public const string NoText = "It has no text of your own. Write above the quoted or forwarded email, and send it again.";

    private const string NotPosted = "Your reply was not posted", PostedInPart = "Your reply was posted: check what was left out";

    public async Task<MailOutcome?> Handle(IncomingMail mail)
    {
        if (mail.CalendarReply is not null || !mail.Tags.Any(ReplyKeys.IsKey))
            return null;
        var sender = await answers.SenderOf(mail);
        var found = (await Task.WhenAll(mail.Tags.Where(ReplyKeys.IsKey).Select(FindCurrent))).OfType<ReplyKey>().ToList();
        if (found.Find(key => key.Member == sender) is { } own)
            return await Post(mail, own.Member, new(own.Subject));
        if (found is [var others, ..])
            return await WarnOwner(mail, others);
        if (sender is not { } member)
            return new MailOutcome.SetAside("Its reply address is unknown or was replaced.");
        if (answers.AgainstUnproven(member) is { } tooMany)
            return tooMany;
        const string Replaced = "The address that you replied to no longer works. Reply to a newer email, or post your text in the hub.";
        await answers.Answer(mail, new(member, NotPosted, Replaced, WordsOf(mail), new("Open your discussions", "/threads")));
        return new MailOutcome.Done();
    }

    private async Task<ReplyKey?> FindCurrent(string tag) =>
        await keys.Find(tag) is { } key && key.Stamp == await grains.GetGrain<IAccessGrain>(key.Member.Value).LinkStamp() ? key : null;

    /// <summary>The words may be a stranger's, so they aren't passed on.</summary>
    private async Task<MailOutcome> WarnOwner(IncomingMail mail, ReplyKey key)
    {
        var why = mail.FailsDmarc ? IncomingMail.MayBeForged : "It did not come from the member’s address.";
        var from = EmailAddress.Read(mail.From) ?? "an unknown sender";
        var reason = mail.FailsDmarc
            ? $"An email from {from} came to your reply address. {why} If it was yours, post it in the hub, and tell your city’s IT staff."
            : $"An email from {from} came to your reply address. Only replies from your account’s own address are posted. "
                + "If it was yours, send it again from the address that you are reading this at, or post it in the hub.";
        await answers.AnswerOnceADay(new(key.Member, "A reply in your name was not posted", reason, "", LinkTo(new(key.Subject))));
        return new MailOutcome.SetAside(why);
    }

    private async Task<MailOutcome> Post(IncomingMail mail, MemberId member, ThreadId thread)
    {
        if (mail.IsTooLarge)
        {
            await answers.Answer(mail, new(member, NotPosted, TooLarge, "", LinkTo(thread)));
            return new MailOutcome.SetAside("It is larger than 35 MB. Its sender was told.");
        }

        var standing = await Presence.StandingOf(grains, member);
        var view = (await topics.Read(thread, standing is null ? null : new(member, standing))).View;
        var post = await EmailedPost.Of(mail, thread, member, files);
        if (view?.Find(EmailedPost.IdOf(mail.Id)) is null)
        {
            if (IsRepeated(view, member, post))
                return await Refuse("You sent these very words to this discussion within the last hour. Add something to post them again.");
            await log.Keep(mail.Id, member, post);
            var command = post.AsCommand(mail.Id, Answered(mail, view));
            var outcome = await door.Execute(Caller.InProcess(member), thread, new($"email-{mail.Id}"), command);
            if (MailOutcome.IsWorthRepeating(outcome))
                return new MailOutcome.Later();
            if (outcome is Outcome.Refused { Refusal: var refusal })
                return await Refuse(refusal == ThreadRefusals.EmptyBody ? NoText : refusal.Sentence);
        }

        if (!post.Problems.IsEmpty)
        {
            var link = new MailLink("See what was trimmed", $"/threads/{thread}/email/{EmailedPost.IdOf(mail.Id)}");
            await answers.Answer(mail, new(member, PostedInPart, string.Join('\n', post.Problems), "", link));
        }

        return new MailOutcome.Done();

        async Task<MailOutcome> Refuse(string reason)
        {
            var reasons = string.Join('\n', post.Problems.Prepend(reason));
            await answers.Answer(mail, new(member, NotPosted, reasons, post.Words, LinkTo(thread)));
            return new MailOutcome.Done();
        }
    }

    /// <summary>Two programs that answer every email, and don't say that they are programs, would answer each other forever.</summary>
    private bool IsRepeated(ThreadView? view, MemberId member, EmailedPost post) =>
        view?.Posts.FindLast(one => one.Author == member) is { IsByEmail: true, State: PostState.Standing } last
        && last.Text?.Body == post.Words && last.Attachments.SequenceEqual(post.Attachments)
        && clock.GetUtcNow() - last.At < TimeSpan.FromHours(1);

    private static PostView? Answered(IncomingMail mail, ThreadView? view) =>
        (from reference in mail.References
         let post = reference.Split('.') is [_, var id, ..] ? view?.Find(new PostId(id)) : null
         where post is { State: PostState.Standing } && reference == ThreadEmails.ReferenceTo(view!.Id, post.Id)
         select post).LastOrDefault();

    private static string WordsOf(IncomingMail mail) => ReplyText.Of(mail.Text, mail.FromName).Words;

    private static MailLink LinkTo(ThreadId thread) => new("Open the discussion", $"/threads/{thread}");
}
