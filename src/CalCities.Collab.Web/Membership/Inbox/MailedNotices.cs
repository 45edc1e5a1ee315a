using System.Collections.Immutable;
using CalCities.Collab.Accounts;
using CalCities.Collab.Following;
using CalCities.Collab.Kernel;
using CalCities.Collab.Ledger;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.Notices;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Inbox;

/// <summary>A member as they are when an email is about to go, and those of its notices that still hold for them, oldest first.</summary>
internal sealed record Addressee(MailReader Reader, MailChoices Choices, Subscriptions Subscriptions, ImmutableArray<InboxRow> Rows)
{
    public MemberId Member => Reader.Viewer.Member;

    public bool HasSeat(InboxRow row) => row.IsForSeatOf(Reader.Viewer.Standing);

    public MailWay WayOf(InboxRow row) => Choices.WayOf(row, HasSeat(row), Subscriptions.For(row.Group));

    /// <summary>Whether it comes by the member's choice for its group, rather than for its kind.</summary>
    public bool IsBySeat(InboxRow row) => HasSeat(row) && Choices.WayBySeat(row.Type, Subscriptions.For(row.Group)) is not null;
}

/// <summary>Reads the notices of an email that is about to be sent, and has their slices write them.</summary>
internal sealed class MailedNotices(
    InboxQueries queries, IAccountBook book, IGrainFactory grains, IEnumerable<INoticeEmails> slices, LedgerReader ledger, MailLinks links,
    TimeProvider clock)
{
    /// <summary>Null if the member can't be emailed, or may read none of the notices that are not past due.</summary>
    public async Task<Addressee?> Read(MemberId member, IReadOnlyCollection<NoticeKey> notices, MailPurpose purpose)
    {
        var list = await queries.Within(member, notices.Min(key => key.Position), notices.Max(key => key.Position))
            ?? throw new InvalidOperationException("The inbox is being rebuilt.");
        if (await Presence.StandingOf(grains, member) is not { } standing)
            return null;
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return null;
        var (viewer, keys, now) = (new Viewer(member, standing), notices.ToHashSet(), clock.GetUtcNow());
        var rows = InboxList.For(viewer, list).Rows.RemoveAll(row => !keys.Contains(NoticeKey.Of(row)) || row.Due <= now);
        if (rows.IsEmpty)
            return null;
        var choices = await grains.GetGrain<IInboxGrain>(member.Value).Choices();
        var subscriptions = await grains.FactOf(FollowingId.Of(member)) ?? Subscriptions.None;
        return new(new(viewer, to, links.RequiredOrigin, purpose), choices, subscriptions, rows);
    }

    /// <summary>Rows are of one subject, oldest first.</summary>
    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows) =>
        slices.FirstOrDefault(slice => slice.SubjectType == rows[0].Notice.Subject.Type) is { } own
            ? await own.Write(reader, rows)
            : NoticeEmail.Of(reader, rows);

    /// <summary>An email that tells of a result carries the ledger's head, so that members hold heads outside the hub.</summary>
    public async Task<MailedFile?> LedgerHead(IEnumerable<InboxRow> rows) =>
        rows.Any(row => row.Kind == InboxKind.Results) && (await ledger.Public(CancellationToken.None)).Head is { } head
            ? new("ledger-head.txt", head.Checkpoint)
            : null;

    /// <summary>The end of a member's email.</summary>
    public static MailBlock[] Footer(MailReader reader, string why, MailLink stop, MailedFile? ledgerHead) =>
    [
        MailBlock.Note(ledgerHead is null ? why : $"{why} Keep the attached file: the record of results can be checked against it."),
        MailBlock.Links(stop, reader.Link("Email settings", "/me/notices")),
    ];
}
