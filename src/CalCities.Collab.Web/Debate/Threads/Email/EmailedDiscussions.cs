using System.Security.Cryptography;
using System.Text.RegularExpressions;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Threads;

/// <summary>An email to a group's address that its sender can confirm.</summary>
internal sealed record WaitingDiscussion(string Id, MemberId Member, EmailedPost Post, ProposedDiscussion Starts)
{
    public ThreadId Thread => ThreadOf(Id);

    public static ThreadId ThreadOf(string mailId) => new(mailId[..16]);
}

/// <summary>
/// Takes a member's email that has no reply address. A sender's address is easy to forge, so one to a group starts its discussion only
/// when the member confirms it by a link.
/// </summary>
internal sealed partial class EmailedDiscussions(
    MailAnswers answers, IncomingLog log, FileStore files, IDoor door, IGrainFactory grains, IDataProtectionProvider protection,
    TimeProvider clock) : IMailHandler
{
    private const string NotStarted = "Your discussion was not started";

    /// <summary>A long weekend. Older email that names no group was in the mailbox before the hub read it, and gets no answer.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromDays(4);

    private static readonly MailLink StartInHub = new("Start a discussion in the hub", "/threads/new");

    private readonly IDataProtector protector = protection.CreateProtector("emailed-discussions");

    [GeneratedRegex(@"^(\s*((re|fw|fwd|external|ext):|\[(external|ext)( email)?\]:?))+",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Prefixes { get; }

    public async Task<MailOutcome?> Handle(IncomingMail mail)
    {
        if (mail.CalendarReply is not null || await answers.SenderOf(mail) is not { } member)
            return null;
        foreach (var id in mail.Tags.Select(tag => new GroupId(tag)).Where(id => id.Stream.IsWellFormed()))
        {
            if (await grains.FactOf(id) is { HasEnded: false } group)
                return answers.AgainstUnproven(member) ?? await Propose(mail, member, id, group.Name);
        }

        if (clock.GetUtcNow() - mail.Sent < Recent)
        {
            const string Reason = "It went to an address that belongs to no discussion or group. To post, reply to a discussion’s own "
                + "email. Digests and meeting emails can’t be answered.";
            await answers.AnswerOnceADay(new(member, "Nobody will read your email", Reason, "", new("Open your discussions", "/threads")));
        }

        return null;
    }

    /// <summary>Null for a link that the hub never wrote, that has expired, or whose member has signed out everywhere since.</summary>
    public async Task<WaitingDiscussion?> Find(string token)
    {
        if (Unprotect(token)?.Split(' ') is not [var id, var member])
            return null;
        if (await log.Find<EmailedPost>(id, new(member)) is not { Starts: { } starts } post || starts.Until < clock.GetUtcNow())
            return null;
        return starts.Stamp == await grains.GetGrain<IAccessGrain>(member).LinkStamp() ? new(id, new(member), post, starts) : null;
    }

    /// <summary>Confirmed twice, it is started once.</summary>
    public async Task<Outcome> Start(WaitingDiscussion waiting)
    {
        var caller = Caller.InProcess(waiting.Member);
        var open = new ThreadCommand.Open(waiting.Starts.Group, null, waiting.Starts.Title, Readers.GroupOnly);
        var opened = await door.Execute(caller, waiting.Thread, new($"open-{waiting.Id}"), open);
        return opened is Outcome.Recorded
            ? await door.Execute(caller, waiting.Thread, new($"email-{waiting.Id}"), waiting.Post.AsCommand(waiting.Id, answered: null))
            : opened;
    }

    private async Task<MailOutcome> Propose(IncomingMail mail, MemberId member, GroupId group, string name)
    {
        if (await Presence.StandingOf(grains, member) is not { } standing || !ThreadRights.MayWrite(standing, group))
            return await Refuse(ThreadRefusals.NoSeat.Sentence, ReplyText.Of(mail.Text, mail.FromName).Words);
        if (mail.IsTooLarge)
            return await Refuse(EmailedReplies.TooLarge, "");
        var title = PlainText.Line(Prefixes.Replace(mail.Subject, ""));
        var post = await EmailedPost.Of(mail, WaitingDiscussion.ThreadOf(mail.Id), member, files);
        if (!PlainText.Fits(title, ThreadDecider.MaxTitleLength))
            return await Refuse($"Send it again with a subject of up to {ThreadDecider.MaxTitleLength} characters.", post.Words);
        if (PlainText.IsBlank(post.Words))
            return await Refuse(EmailedReplies.NoText, "");
        if (post.Words.Length > ThreadDecider.MaxBodyLength)
            return await Refuse(ThreadRefusals.BodyTooLong.Sentence, post.Words);

        var stamp = await grains.GetGrain<IAccessGrain>(member.Value).LinkStamp();
        await log.Keep(mail.Id, member, post with { Starts = new(group, title, stamp, clock.GetUtcNow() + Recent) });
        var reason = $"Your email becomes a discussion in {name} once you confirm it. If you didn’t send it, do nothing.";
        var link = new MailLink("Check and confirm", $"/email/confirm/{protector.Protect($"{mail.Id} {member}")}");
        await answers.Answer(mail, new(member, "Confirm your new discussion", reason, "", link));
        return new MailOutcome.Done();

        async Task<MailOutcome> Refuse(string why, string words)
        {
            await answers.Answer(mail, new(member, NotStarted, why, words, StartInHub));
            return new MailOutcome.Done();
        }
    }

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
