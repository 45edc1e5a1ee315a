using System.Threading.RateLimiting;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Inbox;

/// <summary>The hub's answer to a member's email.</summary>
/// <param name="Reason">What happened, and what would work.</param>
/// <param name="Text">What they wrote, if it is given back; otherwise empty.</param>
/// <param name="Button">Its address is a path in the hub.</param>
[MailType("inbox.answer.v1")]
public sealed record AnswerMail(MemberId Member, string Subject, string Reason, string Text, MailLink Button) : IMailMessage
{
    public const string MailKind = "answer";

    /// <summary>The subject of the email that it answers, or empty.</summary>
    public string About { get; init; } = "";

    /// <summary>The group that it would name, which may be one that hides her seat.</summary>
    public GroupId? Group { get; init; }
}

/// <summary>Finds who sent an email, and answers them. An answer goes only to an account's own address, whatever the email names.</summary>
public sealed class MailAnswers(IAccountBook book, IOutbox outbox, TimeProvider clock) : IDisposable
{
    /// <summary>Each gets an answer, so without the daily cap a few forged addresses could use up the day's emails.</summary>
    public const int UnprovenPerHour = 10, UnprovenPerDay = 20;

    private readonly PartitionedRateLimiter<MemberId> hourly = Limiter(UnprovenPerHour, TimeSpan.FromHours(1));
    private readonly PartitionedRateLimiter<MemberId> daily = Limiter(UnprovenPerDay, TimeSpan.FromDays(1));

    public void Dispose()
    {
        hourly.Dispose();
        daily.Dispose();
    }

    /// <summary>An email without a key may be forged, and must not let a stranger flood a member. Null while it may be answered.</summary>
    public MailOutcome? ValidateUnproven(MemberId member)
    {
        using var ofHour = hourly.AttemptAcquire(member);
        if (!ofHour.IsAcquired)
            return new MailOutcome.SetAside($"More than {UnprovenPerHour} emails without a valid reply address came from it in an hour.");
        using var ofDay = daily.AttemptAcquire(member);
        if (!ofDay.IsAcquired)
            return new MailOutcome.SetAside($"More than {UnprovenPerDay} emails without a valid reply address came from it in a day.");
        return null;
    }

    /// <summary>Null unless it is from an account's address and its sender is not known to be forged.</summary>
    public async Task<MemberId?> SenderOf(IncomingMail mail) =>
        mail is { FailsDmarc: false, From.Length: > 0 } && (await book.MembersOf([mail.From])).Values.ToList() is [var member]
            ? member
            : null;

    /// <summary>One answer for each email, however often that is read.</summary>
    public Task Answer(IncomingMail mail, AnswerMail answer) => Send(answer.Member, answer with { About = mail.Subject }, mail.Id);

    /// <summary>For what others can cause at will, or a program that answers every answer.</summary>
    public Task AnswerOnceADay(AnswerMail answer) => Send(
        answer.Member, answer, FormattableString.Invariant($"{answer.Member}/{answer.Subject}/{California.Day(clock.GetUtcNow()):o}"));

    /// <summary>Once for each key.</summary>
    public async Task Send(MemberId member, IMailMessage answer, string key, DateTimeOffset? notBefore = null)
    {
        var id = OutgoingMail.IdOf($"answer/{key}");
        if ((await book.EmailsOf([member])).TryGetValue(member, out var to))
            await outbox.Send(new(member, AnswerMail.MailKind, to, answer, DateTimeOffset.MaxValue) { Id = id, NotBefore = notBefore });
    }

    private static PartitionedRateLimiter<MemberId> Limiter(int most, TimeSpan window) => PartitionedRateLimiter.Create<MemberId, MemberId>(
        member => RateLimitPartition.GetFixedWindowLimiter(member, _ => new() { PermitLimit = most, Window = window }));
}

public sealed class AnswerMailWriter(IAccountBook book, MailLinks links, DiscreetNotices discreet) : MailWriter<AnswerMail>
{
    public override Task<WrittenMail?> Write(AnswerMail message) =>
        Write(message, message.Text.Length > 0 ? [MailBlock.Quote("You wrote", "by email", message.Text)] : []);

    /// <param name="returned">What stands below the button, or in place of an empty reason.</param>
    public async Task<WrittenMail?> Write(AnswerMail message, IEnumerable<MailBlock> returned)
    {
        if (!(await book.EmailsOf([message.Member])).TryGetValue(message.Member, out var to))
            return null;
        if (!await discreet.MayEmail(message.Member, to, message.Group))
            (message, returned) = (discreet.InPlaceOf(message), []);
        var button = MailBlock.Button(message.Button with { Address = links.RequiredOrigin + message.Button.Address });
        MailBlock[] blocks = message.Reason == "" ? [.. returned, button] : [MailBlock.Paragraph(message.Reason), button, .. returned];
        return MailLayout.Of(to, message.Subject, message.About, message.Subject, [.. blocks],
            MailBlock.Note("Nobody reads replies to this email."));
    }
}
