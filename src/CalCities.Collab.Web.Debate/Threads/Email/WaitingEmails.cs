using System.Security.Cryptography;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Threads.Email;

/// <summary>An email that its author was asked to check, with its discussion as she may see it now.</summary>
/// <param name="View">Null while the discussion isn't started.</param>
internal sealed record WaitingEmail(string Id, Viewer Author, EmailedPost Post, EmailReview Review, GroupFact Group, ThreadView? View)
{
    public PostView? Posted => View?.Find(EmailedPost.IdOf(Id));

    public bool IsOpen => Review.State == ReviewState.Waiting && Posted is null;

    public string Title => View?.Head?.Title ?? Review.Starts!.Title;

    public string WhoReads => ReadersSentence.Of(Group, View?.Head?.Readers == Readers.AllMembers);

    /// <summary>The form sends this back, so that a change of readers since it was shown is noticed.</summary>
    public string Audience => View?.Head?.Readers == Readers.AllMembers ? "All members of the league" : $"{Group.Name} and league staff";
}

/// <summary>Holds an email until its author posts or discards it, by a link that serves that email only.</summary>
internal sealed class WaitingEmails(
    IncomingLog log, MailAnswers answers, LiveTopics topics, ICommandDispatcher dispatcher, IGrainFactory grains,
        IDataProtectionProvider protection,
    TimeProvider clock)
{
    public const string Path = "/email/confirm/";

    /// <summary>A long weekend.</summary>
    private static readonly TimeSpan WaitsFor = TimeSpan.FromDays(4);

    private static readonly TimeSpan RemindAfter = TimeSpan.FromDays(1);

    private readonly IDataProtector protector = protection.CreateProtector("emailed-discussions");

    /// <summary>An email that is read again stays as its author left it.</summary>
    public async Task<MailOutcome> Hold(string id, MemberId member, EmailedPost post, EmailReview review)
    {
        if (await log.Find<EmailedPost>(id, member) is not { Review: not null })
        {
            review = review with { Stamp = await StampOf(member), Until = clock.GetUtcNow() + WaitsFor };
            await log.Save(id, member, post with { Review = review });
        }

        return await Ask(id, member);
    }

    /// <summary>Queues the question and its reminder, once each. They go only if the email still waits then.</summary>
    public async Task<MailOutcome> Ask(string id, MemberId member)
    {
        await answers.Send(member, new ReviewMail(member, id, IsReminder: false), $"{id}/review");
        await answers.Send(member, new ReviewMail(member, id, IsReminder: true), $"{id}/reminder", clock.GetUtcNow() + RemindAfter);
        return new MailOutcome.Done();
    }

    public string LinkTo(WaitingEmail email) => Path + protector.Protect($"{email.Id} {email.Author.Member}");

    /// <summary>Null also for a link that the hub never wrote, or whose member has signed out everywhere since.</summary>
    public async Task<WaitingEmail?> FindByLink(string token) => Unprotect(token)?.Split(' ') is [var id, var member]
        && await Find(id, new(member)) is { } email && email.Review.Stamp == await StampOf(new(member))
        ? email
        : null;

    /// <summary>Null once it has expired, or its author may no longer read the discussion.</summary>
    public async Task<WaitingEmail?> Find(string id, MemberId member)
    {
        var post = await log.Find<EmailedPost>(id, member);
        if (post is { Starts: { } legacy })
            post = post with { Review = legacy.Upgrade(id), Parts = [new(PartKind.Own, post.Words)], Starts = null, Original = null };
        if (post?.Review is not { } review || review.Until < clock.GetUtcNow())
            return null;
        if (await Presence.ProfileOf(grains, member) is not { } profile)
            return null;
        var view = (await topics.Read(review.Thread, new(member, profile))).View;
        return (view?.Head?.Group ?? review.Starts?.Group) is { } group && await grains.FactOf(group) is { } fact
            ? new(id, new(member, profile), post, review, fact, view)
            : null;
    }

    /// <summary>Confirmed twice, it is posted once.</summary>
    public async Task<Outcome> Post(WaitingEmail email, string words, ImmutableArray<Attachment> files)
    {
        var (caller, review) = (Caller.InProcess(email.Author.Member), email.Review);
        if (review.Starts is { } starts)
        {
            var open = new ThreadCommand.Open(starts.Group, null, starts.Title, Readers.GroupOnly);
            if (await dispatcher.Execute(caller, review.Thread, new($"open-{email.Id}"), open) is var opened and not Outcome.Recorded)
                return opened;
        }

        var post = email.Post with { Words = words, Attachments = files, Review = review with { State = ReviewState.Posted } };
        var answered = review.Answers is { } id && email.View?.Find(id) is { State: PostState.Standing } standing ? standing : null;
        var command = post.AsCommand(email.Id, answered, email.View?.StanceForPostBy(email.Author) ?? Stance.None);
        var outcome = await dispatcher.Execute(caller, review.Thread, new($"email-{email.Id}"), command);
        if (outcome is not Outcome.Recorded)
            return outcome;
        await log.Save(email.Id, email.Author.Member, post);
        if (email.View is { } view && PostedMail.For(email.Author, view, email.Id, review.Question) is { IsOffering: true } mail)
            await answers.Send(email.Author.Member, mail, $"{email.Id}/posted");
        return outcome;
    }

    /// <summary>Its text is erased. Its files go like any that no post names.</summary>
    public Task Discard(WaitingEmail email) => log.Save(
        email.Id, email.Author.Member, new EmailedPost("", [], [], []) { Review = email.Review with { State = ReviewState.Discarded } });

    private Task<string> StampOf(MemberId member) => grains.GetGrain<IAccessGrain>(member.Value).LinkStamp();

    private string? Unprotect(string token)
    {
        try
        {
            return protector.Unprotect(token);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
