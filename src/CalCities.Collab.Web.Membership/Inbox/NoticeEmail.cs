using CalCities.Collab.Mail;

namespace CalCities.Collab.Inbox;

/// <summary>What kind of email some notices are written for.</summary>
public enum MailPurpose
{
    Single,
    Digest,
    /// <summary>It goes to the member's assistant, and may hold only what is public or in a calendar.</summary>
    Assistant,
}

/// <summary>The member whose rights an email is written by, and the address that it goes to.</summary>
public sealed record MailReader(Viewer Viewer, string Address, string Origin, MailPurpose Purpose)
{
    public NoticeChannel Channel =>
        Purpose == MailPurpose.Assistant ? NoticeChannel.Assistant(OutgoingMail.IdOf(Address)) : NoticeChannel.Email;

    /// <summary>A browser doesn't send an address's anchor, so a sign-in would lose it. /go carries it along.</summary>
    public MailLink Link(string label, string path) => new(label, path.Contains('#', StringComparison.Ordinal)
        ? $"{Origin}/go?to={Uri.EscapeDataString(path).Replace("%2F", "/", StringComparison.Ordinal)}"
        : Origin + path);
}

/// <summary>What an email says of some notices on one subject. A digest shows its heading and blocks.</summary>
public sealed record NoticeEmail(string Heading, ImmutableArray<MailBlock> Blocks, MailLink Button)
{
    /// <summary>Null takes the heading.</summary>
    public string? Subject { get; init; }

    /// <summary>The group or bill that it is about.</summary>
    public string Context { get; init; } = "";

    /// <summary>The notices that it tells. <see cref="MailedNotices"/> sets them.</summary>
    public ImmutableArray<InboxRow> Rows { get; init; } = [];

    /// <summary>Adds what only some emails have: a reply address, a calendar entry.</summary>
    public Func<WrittenMail, WrittenMail> Finish { get; init; } = mail => mail;

    /// <summary>Only what the notices say themselves. Rows are oldest first.</summary>
    public static NoticeEmail Of(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        var entry = new InboxEntry([.. rows.Reverse()], IsUnread: true);
        var button = reader.Link("Open it in the hub", InboxWords.Address(entry));
        if (entry.IsList)
            return new(InboxWords.Title(entry), [MailBlock.Bullets([.. rows.Select(WithExcerpt)])], button);
        return new(InboxWords.Title(entry), rows[^1].Excerpt.Length > 0 ? [MailBlock.Paragraph(rows[^1].Excerpt)] : [], button);
    }

    private static string WithExcerpt(InboxRow row) => $"{row.Notice.Sentence}\n{row.Excerpt}".TrimEnd();
}

/// <summary>A slice that says more of its subjects in an email than their notices do. It reads them anew, as the reader.</summary>
public interface INoticeEmails
{
    /// <summary>As in <see cref="Following.SubjectId.Type"/>.</summary>
    string SubjectType { get; }

    /// <summary>Rows are oldest first, and none is a withdrawal. Null if nothing of them holds any more.</summary>
    Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows);
}
