using CalCities.Collab.Accounts;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Ledger;
using CalCities.Collab.Mail;
using CalCities.Collab.Notices;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Inbox;

/// <summary>A member as they are when an email is about to go, and those of its notices that still hold for them, oldest first.</summary>
public sealed record Addressee(MailReader Reader, MailChoices Choices, Subscriptions Subscriptions, ImmutableArray<InboxRow> Rows)
{
    public MemberId Member => Reader.Viewer.Member;

    public bool HasSeat(InboxRow row) => row.IsForSeatOf(Reader.Viewer.Profile);

    public MailWay WayOf(InboxRow row) => Choices.WayOf(row, HasSeat(row), Subscriptions.For(row.Group));

    /// <summary>Whether it comes by the member's choice for its group, rather than for its kind.</summary>
    public bool IsBySeat(InboxRow row) => HasSeat(row) && Choices.WayBySeat(row.Type, Subscriptions.For(row.Group)) is not null;
}

/// <summary>Reads the notices of an email that is about to be sent, and has their slices write them.</summary>
public sealed class MailedNotices(
    InboxQueries queries, IAccountBook book, IGrainFactory grains, IEnumerable<INoticeEmails> slices, LedgerReader ledger, MailLinks links,
    SentNotices sent, InboxReader inbox, DiscreetNotices discreet, TimeProvider clock)
{
    private const ActorKinds Officers = ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.Secretary | ActorKinds.CommitteeClerk;

    /// <summary>Null if the member can't be emailed, or none of the notices is readable, still due and news by email.</summary>
    public async Task<Addressee?> Read(
        MemberId member, IReadOnlyCollection<NoticeKey> notices, MailPurpose purpose, string? assistant = null)
    {
        var list = await queries.Within(member, notices.Min(key => key.Position), notices.Max(key => key.Position))
            ?? throw new InvalidOperationException("The inbox is being rebuilt.");
        if (await Presence.ProfileOf(grains, member) is not { } profile)
            return null;
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return null;
        var (viewer, keys, now) = (new Viewer(member, profile), notices.ToHashSet(), clock.GetUtcNow());
        var rows = InboxList.For(viewer, list).Rows.RemoveAll(row => !keys.Contains(NoticeKey.Of(row)) || row.Due <= now);
        var reader = new MailReader(viewer, assistant ?? to, links.RequiredOrigin, purpose);
        rows = await sent.ToSend(member, reader.Channel, rows);
        // The mailer queues every replacement, read or not.
        rows = rows.RemoveRange(await AlreadyRead(member, [.. rows.Where(row => row.IsReplacement && !row.IsEmailedEvenIfRead(profile))]));
        if (rows.IsEmpty)
            return null;
        var choices = await grains.GetGrain<IInboxGrain>(member.Value).Choices();
        var subscriptions = await grains.FactOf(FollowingId.Of(member)) ?? Subscriptions.None;
        return new(reader, choices, subscriptions, rows);
    }

    public async Task<IEnumerable<InboxRow>> AlreadyRead(MemberId member, ImmutableArray<InboxRow> rows) =>
        rows.IsEmpty ? [] : (await inbox.Read(member, new(rows))).Where(entry => !entry.IsUnread).SelectMany(entry => entry.Rows);

    /// <summary>The rows of which an email may say only that something waits.</summary>
    public async Task<ImmutableArray<InboxRow>> Discreet(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        List<InboxRow> hidden = [];
        foreach (var alike in rows.GroupBy(row => (row.Group, row.Type.IsForCalendar)))
        {
            if (!await discreet.MayEmail(reader, alike.First().Notice))
                hidden.AddRange(alike);
        }

        return [.. hidden];
    }

    /// <summary>Rows are of one subject, oldest first. Withdrawals are written here, since a slice writes only what holds.</summary>
    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        var (news, withdrawals) = (rows.RemoveAll(row => row.IsWithdrawal), rows.RemoveAll(row => !row.IsWithdrawal));
        if (news.IsEmpty || await WriteNews(reader, news) is not { } email)
            return withdrawals.IsEmpty ? null : NoticeEmail.Of(reader, withdrawals) with { Rows = withdrawals };
        var takenBack = withdrawals.Select(row => MailBlock.Paragraph(row.Notice.Sentence));
        return email with { Blocks = [.. email.Blocks, .. takenBack], Rows = rows };
    }

    /// <summary>For <see cref="WrittenMail.OnSent"/>: records what an email told, so that its corrections follow it.</summary>
    public Func<Task> Recorder(MailReader reader, params IEnumerable<NoticeEmail> parts) =>
        () => sent.Record(reader.Viewer.Member, reader.Channel, parts.SelectMany(part => part.Rows));

    private async Task<NoticeEmail?> WriteNews(MailReader reader, ImmutableArray<InboxRow> rows) =>
        slices.FirstOrDefault(slice => slice.SubjectType == rows[0].Notice.Subject.Type) is { } own
            ? await own.Write(reader, rows)
            : NoticeEmail.Of(reader, rows);

    /// <summary>Officers and clerks get the ledger's head, since only a head that is kept elsewhere shows tampering.</summary>
    public async Task<MailedFile?> LedgerHead(MailReader reader, IEnumerable<InboxRow> rows) =>
        rows.Any(row => row.Kind == InboxKind.Results && KeepsRecord(reader.Viewer.Profile, row.Group))
        && (await ledger.Public(CancellationToken.None)).Head is { } head
            ? new("ledger-head.txt", head.Checkpoint)
            : null;

    /// <summary>Leads to the signed results that these rows tell of; nothing if the ledger has none.</summary>
    public static MailBlock[] CheckLink(MailReader reader, IEnumerable<InboxRow> rows)
    {
        var subjects = rows.Where(row => row.Kind == InboxKind.Results).Select(row => row.Notice.Subject)
            .Where(subject => subject.Type is SubjectId.Meeting or "election").Distinct().ToList();
        var address = subjects is [var only] ? $"/ledger?of={only.Type}/{only.Key}" : "/ledger";
        return subjects.Count == 0 ? [] : [MailBlock.Links(reader.Link("Check this result", address))];
    }

    private static bool KeepsRecord(Profile profile, GroupId? group) =>
        ((group is { } body ? profile.To(body) : Relations.Of(profile)) & Officers) != ActorKinds.Nobody;

    /// <summary>The end of a member's email.</summary>
    public static MailBlock[] Footer(MailReader reader, string why, MailLink stop, MailedFile? ledgerHead) =>
    [
        MailBlock.Note(ledgerHead is null ? why : $"{why} Keep the attached file: the record of results can be checked against it."),
        MailBlock.Links(stop, reader.Link("Email settings", "/me/notices")),
    ];
}
