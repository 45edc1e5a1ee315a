using System.Text.RegularExpressions;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Threads.Email;

/// <summary>
/// Takes a member's email that has no reply address. A sender's address is easy to forge, so one to a group starts its discussion only
/// when the member confirms it by a link.
/// </summary>
internal sealed partial class EmailedDiscussions(
    MailAnswers answers, EmailedPostReader reader, WaitingEmails waiting, IGrainFactory grains, TimeProvider clock) : IMailHandler
{
    private const string NotStarted = "Your discussion was not started", Unread = "Nobody will read your email";

    /// <summary>A long weekend. Older email that names no group was in the mailbox before the hub read it, and gets no answer.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromDays(4);

    private static readonly MailLink StartInHub = new("Start a discussion in the hub", "/threads/new");

    [GeneratedRegex(@"^(\s*((re|fw|fwd|external|ext):|\[(external|ext)( email)?\]:?))+", MailWords.Linear)]
    private static partial Regex Prefixes { get; }

    public static string TitleOf(IncomingMail mail) => PlainText.Line(Prefixes.Replace(mail.Subject, ""));

    public async Task<MailOutcome?> Handle(IncomingMail mail)
    {
        if (mail.CalendarReply is not null || await answers.SenderOf(mail) is not { } member)
            return null;
        List<(GroupId Id, string Name)> groups = [];
        foreach (var id in mail.Tags.Select(tag => new GroupId(tag)).Where(id => id.Stream.IsWellFormed()))
        {
            if (await grains.FactOf(id) is { HasEnded: false } group)
                groups.Add((id, group.Name));
        }

        if (groups.Count > 0)
            return answers.ValidateUnproven(member) ?? await Propose(mail, member, groups);
        if (clock.GetUtcNow() - mail.Sent < Recent)
            await SayThatNobodyReads(mail, member);
        return null;
    }

    private async Task SayThatNobodyReads(IncomingMail mail, MemberId member)
    {
        const string Reason = "It went to an address that belongs to no discussion or group. To post, reply to a discussion’s own email. "
            + "To reach a meeting’s chair, write to their own address. If the hub asked you to check a reply, use that email’s button.";
        var answer = new AnswerMail(member, Unread, Reason, "", new("Open your discussions", "/threads"));
        // A program that answers every email would answer this one too.
        if (mail.Subject.Contains(Unread, StringComparison.Ordinal))
            await answers.AnswerOnceADay(answer);
        else if (answers.ValidateUnproven(member) is null)
            await answers.Answer(mail, answer);
    }

    /// <summary>Of several groups, it goes to the first in which she may write.</summary>
    private async Task<MailOutcome> Propose(IncomingMail mail, MemberId member, List<(GroupId Id, string Name)> groups)
    {
        if (await Presence.ProfileOf(grains, member) is not { } profile
            || groups.FindAll(one => ThreadRights.MayWrite(profile, one.Id)) is not [var chosen, ..])
            return await Refuse(ThreadRefusals.NoSeat.Sentence, await reader.WordsOf(mail, member));
        if (EmailChecks.RefusalOf(mail) is { } refusal)
            return await Refuse(refusal, "");
        var (title, thread) = (TitleOf(mail), ProposedDiscussion.ThreadOf(mail.Id));
        var post = await reader.Read(mail, new(member, profile), thread, view: null);
        var reasons = EmailChecks.ContentDoubts(mail, post).ToList();
        if (!PlainText.Fits(title, ThreadDecider.MaxTitleLength))
            return await Refuse($"Send it again with a subject of up to {ThreadDecider.MaxTitleLength} characters.", post.Words);
        if (PlainText.IsBlank(post.Words) && reasons.Count == 0)
            return await Refuse(EmailChecks.NoText, "");
        if (post.Words.Length > ThreadDecider.MaxBodyLength)
            return await Refuse(ThreadRefusals.BodyTooLong.Sentence, post.Words);

        reasons.AddRange(
            from tag in mail.Tags
            where tag != chosen.Id.Value
            let name = groups.Find(one => one.Id.Value == tag).Name ?? $"The address with “+{tag}”"
            select $"{name} doesn’t get it: a discussion belongs to one group. Write to each of your groups separately.");
        return await waiting.Hold(mail.Id, member, post, new(thread, [.. reasons]) { Starts = new(chosen.Id, title) });

        async Task<MailOutcome> Refuse(string why, string words)
        {
            await answers.Answer(mail, new(member, NotStarted, why, words, StartInHub));
            return new MailOutcome.Done();
        }
    }
}
