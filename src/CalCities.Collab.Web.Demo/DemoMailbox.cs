using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Security;
using MimeKit;

namespace CalCities.Collab.Demo;

/// <summary>An email in a demonstration's mailbox. Key names it in addresses.</summary>
internal sealed record DemoEmail(string Key, WrittenMail Mail);

/// <summary>
/// Stands in for a mail server and for Outlook. It writes a persona's emails when they look, and hands what they send to the hub as the
/// mailbox reader would.
/// </summary>
internal sealed class DemoMailbox(
    InboxQueries inbox, MailedNotices notices, MailPreview preview, IMailDispatcher dispatcher, IAccountBook book,
    SentLog sent, TimeProvider clock) : IRights
{
    public const string HubAddress = "hub@league.example";

    private const int MaxShown = 20;

    public static ImmutableArray<Right> Rows { get; } =
        [new("one's own, in a demonstration", Relations.SignedIn, WebRefusals.SignInFirst, "page /demo/mailbox")];

    /// <summary>A persona gets an address when they first look.</summary>
    public async Task<string> AddressOf(MemberId member)
    {
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var address))
            await book.Save([(member, address = $"{member}@city.example")]);
        return address;
    }

    /// <summary>The hub's answers, the weekly email, a digest, and what would be emailed right away. Read notices are included.</summary>
    public async Task<List<DemoEmail>> Of(MemberId member, string address)
    {
        var messages = (await preview.WaitingFor(member)).Reverse().ToList();
        var answers = messages.Count;
        var rows = (await inbox.Latest(member, 10 * MaxShown)).Rows;
        if (!rows.IsEmpty && await notices.Read(member, [.. rows.Select(NoticeKey.Of)], MailPurpose.Single) is { } to)
        {
            var ways = to.Rows.ToLookup(to.WayOf);
            messages.AddRange(InboxList.Messages(ways[MailWay.AtOnce]).Reverse().Take(MaxShown).Select(one =>
                (FormattableString.Invariant($"{one[0].Position}-{one[0].Item}"), NoticeMail.Of(member, one))));
            if (ways.Contains(MailWay.InDigest))
                messages.Add(("digest", new DigestMail(member, [.. ways[MailWay.InDigest].TakeLast(MaxShown).Select(NoticeKey.Of)])));
            var last = to.Rows.LastOrDefault(row => row.Type.IsForCalendar && to.HasSeat(row));
            if (to.Choices.Assistant is { } assistant && last is not null)
                messages.Add(("assistant", new AssistantMail(member, NoticeKey.Of(last), assistant)));
        }

        messages.Insert(answers, ("week", new Weekly.WeeklyMail(member, California.MondayOf(California.Day(clock.GetUtcNow())))));

        List<DemoEmail> emails = [];
        foreach (var (key, message) in messages)
        {
            if (await preview.Write(address, message) is not { } written)
                continue;
            emails.Add(new(key, written));
            // What the persona has seen here counts as sent, so that its correction follows.
            await written.MarkSent();
        }

        return emails;
    }

    /// <summary>As Outlook writes it: the words, then the earlier email below its headers.</summary>
    public async Task<MailOutcome> Reply(WrittenMail earlier, string to, string id, string words)
    {
        var text = $"{words}\n\nFrom: CalCities Collab <{HubAddress}>\nSent: {California.DateAndTime(clock.GetUtcNow())}\n"
            + $"To: {earlier.To}\nSubject: {earlier.Subject}\n\n{earlier.Text}";
        var references = earlier.Conversation?.References ?? [];
        await sent.Record(earlier);
        return await Send(id, earlier.To, to, $"RE: {earlier.Subject}", new TextPart("plain") { Text = text }, references);
    }

    public Task<MailOutcome> AnswerInvitation(WrittenMail invitation, string id, bool accepts)
    {
        var calendar = Ical.Net.Calendar.Load(invitation.Calendar!.Text)!;
        (calendar.Method, calendar.Events.First().Attendees[0].ParticipationStatus) = ("REPLY", accepts ? "ACCEPTED" : "DECLINED");
        var reply = new TextPart("calendar") { Text = new Ical.Net.Serialization.CalendarSerializer().SerializeToString(calendar)! };
        reply.ContentType.Parameters["method"] = "REPLY";
        return Send(id, invitation.To, HubAddress, invitation.Subject, reply, references: []);
    }

    /// <param name="id">The same for a form that is sent twice.</param>
    public async Task<MailOutcome> Send(string id, string from, string to, string subject, MimeEntity body, IEnumerable<string> references)
    {
        // The date is part of what makes an email the same, so it is the day's.
        var date = California.At(California.Day(clock.GetUtcNow()), TimeOnly.MinValue);
        using var message = new MimeMessage { Subject = subject, Body = body, Date = date };
        message.MessageId = $"{OutgoingMail.IdOf(id)}@city.example";
        message.From.Add(MailboxAddress.Parse(from));
        message.To.Add(MailboxAddress.Parse(to));
        message.References.AddRange(references.Select(earlier => $"{earlier}@league.example"));
        return await dispatcher.ReceiveVerified(message);
    }
}
