using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Threads.Email;

/// <summary>
/// Posts an email that was sent to a reply address by the member whose address it is. It passes the dispatcher like any post.
/// </summary>
internal sealed class EmailedReplies(
    ReplyKeys keys, MailAnswers answers, IncomingLog log, EmailedPostReader reader, WaitingEmails waiting, StopLinks stopLinks,
    LiveTopics topics, ICommandDispatcher dispatcher, IGrainFactory grains, TimeProvider clock) : IMailHandler
{
    private const string NotPosted = "Your reply was not posted";

    public async Task<MailOutcome?> Handle(IncomingMail mail)
    {
        if (mail.CalendarReply is not null || !mail.Tags.Any(ReplyKeys.IsKey))
            return null;
        var sender = await answers.SenderOf(mail);
        var found = (await Task.WhenAll(mail.Tags.Where(ReplyKeys.IsKey).Select(FindCurrent))).OfType<ReplyKey>().ToList();
        if (found.Find(key => key.Member == sender) is { } own)
            return await Take(mail, own.Member, new(own.Subject));
        if (found is [var others, ..])
            return await WarnOwner(mail, others);
        if (sender is not { } member)
            return new MailOutcome.SetAside("Its reply address is unknown or was replaced.");
        if (answers.ValidateUnproven(member) is { } tooMany)
            return tooMany;
        const string Replaced = "The address that you replied to no longer works. Reply to a newer email, or post your text in the hub.";
        var words = await reader.WordsOf(mail, member);
        await answers.Answer(mail, new(member, NotPosted, Replaced, words, new("Open your discussions", "/threads")));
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

    private async Task<MailOutcome> Take(IncomingMail mail, MemberId member, ThreadId thread)
    {
        if (EmailChecks.RefusalOf(mail) is { } refusal)
        {
            var subject = mail.IsRecall ? "Your email was not recalled" : NotPosted;
            await answers.Answer(mail, new(member, subject, refusal, "", LinkTo(thread)));
            return mail.IsTooLarge ? new MailOutcome.SetAside("It is larger than 35 MB. Its sender was told.") : new MailOutcome.Done();
        }

        var viewer = await Presence.ProfileOf(grains, member) is { } profile ? new Viewer(member, profile) : null;
        if ((await topics.Read(thread, viewer)).View is not { Head: { } head } view)
            return await Refuse(mail, member, thread, ThreadRefusals.NoSuchThread.Sentence, await reader.WordsOf(mail, member));
        // An email that is read again goes on from where it had got to.
        var (kept, posted) = (await log.Find<EmailedPost>(mail.Id, member), view.Find(EmailedPost.IdOf(mail.Id)));
        if (kept is { Review: not null })
            return await waiting.Ask(mail.Id, member);
        if (posted is { Text: null })
            return new MailOutcome.Done();
        var post = await reader.Read(mail, viewer!, thread, view);
        if (posted is not null)
            return await Finish(mail, viewer!, view, kept ?? post);
        if (ReplyIntent.IsUnsubscribe(post.Words) || ReplyIntent.IsUnsubscribe(mail.Subject))
            return await OfferToStop(mail, member, head);

        var doubts = EmailChecks.PrivacyDoubts(mail, view, post).Concat(EmailChecks.ContentDoubts(mail, post)).ToList();
        if (doubts.Count == 0 && !mail.IsSenderVerified && PlainText.IsBlank(post.Words) && post.Attachments.IsEmpty)
            return await Refuse(mail, member, thread, string.Join('\n', post.Problems.Prepend(EmailChecks.NoText)), "");
        doubts.InsertRange(0, EmailChecks.SenderDoubts(mail));
        if (doubts.Count == 0)
            return await Post(mail, viewer!, view, post);
        // A reply that the dispatcher would refuse comes back at once, rather than after a question.
        if (view.Closing is not null || !ThreadRights.MayWrite(viewer!.Profile, head.Group))
        {
            var why = view.Closing is null ? ThreadRefusals.NoSeat : ThreadRefusals.NotOpen;
            return await Refuse(mail, member, thread, why.Sentence, post.Words);
        }

        var review = new EmailReview(thread, [.. doubts]) { Answers = Answered(mail, view)?.Id, Question = QuestionOf(mail, view) };
        return await waiting.Hold(mail.Id, member, post, review);
    }

    private async Task<MailOutcome> Post(IncomingMail mail, Viewer author, ThreadView view, EmailedPost post)
    {
        var member = author.Member;
        const string Repeated = "You sent these very words to this discussion within the last hour. Add something to post them again.";
        if (IsRepeated(view, member, post))
            return await Refuse(mail, member, view.Id, Repeated, post.Words);
        var command = post.AsCommand(mail.Id, Answered(mail, view), view.StanceForPostBy(author));
        var outcome = await dispatcher.Execute(Caller.InProcess(member), view.Id, new($"email-{mail.Id}"), command);
        if (MailOutcome.IsWorthRepeating(outcome))
            return new MailOutcome.Later();
        if (outcome is not Outcome.Refused { Refusal: var refusal })
            return await Finish(mail, author, view, post);
        var reason = refusal == ThreadRefusals.EmptyBody ? EmailChecks.NoText : refusal.Sentence;
        return await Refuse(mail, member, view.Id, string.Join('\n', post.Problems.Prepend(reason)), post.Words);
    }

    private async Task<MailOutcome> Finish(IncomingMail mail, Viewer author, ThreadView view, EmailedPost post)
    {
        await log.Save(mail.Id, author.Member, post);
        var answer = PostedMail.For(author, view, mail.Id, QuestionOf(mail, view));
        if (answer.IsOffering || post.Omissions().Any())
            await answers.Send(author.Member, answer, mail.Id);
        return new MailOutcome.Done();
    }

    private async Task<MailOutcome> OfferToStop(IncomingMail mail, MemberId member, ThreadHead head)
    {
        const string Reason = "Your reply was not posted, since it asks to stop emails. The button leads to the page that stops them.";
        var stop = new MailLink($"No more emails from {head.GroupName}", stopLinks.Of(new(member) { Group = head.Group }));
        await answers.Answer(mail, new(member, "How to stop these emails", Reason, "", stop) { Group = head.Group });
        return new MailOutcome.Done();
    }

    private async Task<MailOutcome> Refuse(IncomingMail mail, MemberId member, ThreadId thread, string reason, string words)
    {
        await answers.Answer(mail, new(member, NotPosted, reason, words, LinkTo(thread)));
        return new MailOutcome.Done();
    }

    /// <summary>Two programs that answer every email, and don't say that they are programs, would answer each other forever.</summary>
    private bool IsRepeated(ThreadView view, MemberId member, EmailedPost post) =>
        view.Posts.FindLast(one => one.Author == member) is { IsByEmail: true, State: PostState.Standing } last
        && last.Text?.Body == post.Words && last.Attachments.SequenceEqual(post.Attachments)
        && clock.GetUtcNow() - last.At < TimeSpan.FromHours(1);

    private static PostView? Answered(IncomingMail mail, ThreadView view) =>
        (from reference in mail.References
         let post = reference.Split('.') is [_, var id, ..] ? view.Find(new PostId(id)) : null
         where post is { State: PostState.Standing } && reference == ThreadEmails.ReferenceTo(view.Id, post.Id)
         select post).LastOrDefault();

    private static string? QuestionOf(IncomingMail mail, ThreadView view) =>
        (from placed in view.Cards
         where mail.References.Contains(ThreadEmails.ReferenceTo(view.Id, placed.Question), StringComparer.Ordinal)
         select placed.Question.ToString()).LastOrDefault();

    private static MailLink LinkTo(ThreadId thread) => new("Open the discussion", $"/threads/{thread}");
}
