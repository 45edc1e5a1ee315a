using CalCities.Collab.Mail;
using CalCities.Collab.Notices;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Inbox;

internal sealed class NoticeMailWriter(NoticeBatchWriter batches) : MailWriter<NoticeMail>
{
    public override Task<WrittenMail?> Write(NoticeMail message) => batches.Write(new NoticeBatch([message]));

    public override IMailMessage? Upgrade(LegacyMail mail) =>
        Enum.GetValues<InboxKind>().Where(kind => NoticeMail.MailKindOf(kind) == mail.Kind)
            .Select(kind => new NoticeMail(new(mail.RecipientId), NoticeKey.Parse(mail.Arguments[0]), kind)).FirstOrDefault();
}

internal sealed class NoticeBatchWriter(MailedNotices notices, StopLinks stopLinks, DiscreetNotices discreet, IGrainFactory grains)
    : MailWriter<NoticeBatch>
{
    public override async Task<WrittenMail?> Write(NoticeBatch message)
    {
        var queued = message.Notices.DistinctBy(one => one.Notice).ToDictionary(one => one.Notice);
        if (await notices.Read(message.Notices[0].Member, queued.Keys, MailPurpose.Single) is not { } to)
            return null;
        // When a mention is edited out, its notice may become a post, which the member may not want right away.
        var rows = to.Rows.RemoveAll(row =>
            to.WayOf(row) == MailWay.Never || (row.Kind != queued[NoticeKey.Of(row)].Kind && to.WayOf(row) != MailWay.AtOnce));
        // Whoever has the discussion open reads its posts while their emails wait.
        if (message.Notices[0].Batch is not null)
            rows = rows.RemoveRange(await notices.AlreadyRead(to.Member, rows.RemoveAll(row => row.IsFollowUp)));
        if (rows.IsEmpty || await notices.Write(to.Reader, rows) is not { } email)
            return null;
        if (await notices.Discreet(to.Reader, rows) is [_, ..] hidden)
            return Discreet(to, hidden[0]);
        var (head, (why, stop)) = (await notices.LedgerHead(to.Reader, rows), await Reason(to, rows));
        var mail = MailLayout.Of(to.Reader.Address, email.Subject ?? email.Heading, email.Context, email.Heading,
            [.. email.Blocks, MailBlock.Button(email.Button), .. MailedNotices.CheckLink(to.Reader, rows)],
            MailedNotices.Footer(to.Reader, why, stop, head));
        return email.Finish(mail with { Unsubscribe = stop.Address, Attachment = head, OnSent = notices.Recorder(to.Reader, email) });
    }

    /// <summary>It has no calendar entry, reply address, list header or attachment, since each would tell something.</summary>
    private WrittenMail? Discreet(Addressee to, InboxRow row)
    {
        // It only takes a meeting off her calendar, so nothing waits for her.
        if (row.Type.CalendarEffect == CalendarEffect.Uninvites)
            return null;
        var target = to.IsBySeat(row) ? new StopTarget(to.Member) { Group = row.Group } : new StopTarget(to.Member) { Kind = row.Kind };
        var stop = to.Reader.Link("No more emails like this", stopLinks.Of(target));
        var email = discreet.Email(to.Reader, row.Notice.Address);
        var mail = MailLayout.Of(to.Reader.Address, email.Heading, "", email.Heading, [MailBlock.Button(email.Button)],
            MailedNotices.Footer(to.Reader, "You get this because of your email settings.", stop, ledgerHead: null));
        return mail with { Unsubscribe = stop.Address };
    }

    /// <summary>The link stops whichever setting brought the email.</summary>
    private async Task<(string Why, MailLink Stop)> Reason(Addressee to, ImmutableArray<InboxRow> rows)
    {
        var bySeat = rows.FirstOrDefault(to.IsBySeat);
        if (bySeat is null && rows.Any(row => row.Type.IsBatched))
        {
            var unfollow = stopLinks.Of(new(to.Member) { Thread = new(rows[0].Notice.Subject.Key) });
            return ("You get this because you wrote in this discussion by email.",
                to.Reader.Link("No more posts from this discussion", unfollow));
        }

        var group = (bySeat ?? rows.FirstOrDefault(row => row.Type.IsForCalendar && to.HasSeat(row)))?.Group;
        var name = group is { } id ? (await grains.FactOf(id))?.Name : null;
        var have = rows[0].Type.CalendarEffect == CalendarEffect.Uninvites ? "had" : "have";
        var why = name is null ? "You get this because of your email settings." : $"You get this because you {have} a seat in {name}.";
        if (bySeat is not null)
            return (why, to.Reader.Link($"No more emails from {name}", stopLinks.Of(new(to.Member) { Group = group })));
        var stop = stopLinks.Of(new(to.Member) { Kind = rows[0].Kind });
        return (why, to.Reader.Link($"No more emails about “{InboxWords.Of(rows[0].Kind)}”", stop));
    }
}

internal sealed class DigestMailWriter(MailedNotices notices, StopLinks stopLinks, DiscreetNotices discreet) : MailWriter<DigestMail>
{
    /// <summary>As many as someone reads in one sitting; the inbox shows the rest.</summary>
    private const int MaxEntries = 40;

    public override async Task<WrittenMail?> Write(DigestMail message)
    {
        if (await notices.Read(message.Member, message.Notices, MailPurpose.Digest) is not { Reader: var reader } to)
            return null;
        var rows = to.Rows.RemoveAll(row => to.WayOf(row) == MailWay.Never);
        var hidden = await notices.Discreet(reader, rows);
        rows = rows.RemoveRange(hidden);
        var entries = InboxEntry.Of(new([.. rows.Reverse()]), InboxMarks.None, ImmutableDictionary<ThreadId, Versions>.Empty);
        List<NoticeEmail> parts = [];
        foreach (var entry in entries.OrderByDescending(entry => entry.Rows.Any(row => row.IsFollowUp)).Take(MaxEntries))
        {
            if (await notices.Write(reader, [.. entry.Rows.Reverse()]) is { } part)
                parts.Add(part);
        }

        if (!hidden.IsEmpty)
            parts.Add(discreet.Email(reader, hidden is [var one] ? one.Notice.Address : "/inbox"));
        if (parts.Count == 0)
            return null;
        var (blocks, more) = (parts.SelectMany(BlocksOf).ToList(), Math.Max(0, entries.Length - MaxEntries));
        if (more > 0)
            blocks.Add(MailBlock.Paragraph(FormattableString.Invariant($"And {more} more in your inbox.")));
        var subject = parts is [var only] ? only.Heading : $"{Plural.Of(parts.Count + more, "update")} in CalCities Collab";
        var (stop, head) = (reader.Link("No more digests", stopLinks.Of(new(message.Member))), await notices.LedgerHead(reader, rows));
        var mail = MailLayout.Of(reader.Address, subject, "", "Since your last digest",
            [.. blocks, MailBlock.Button(reader.Link("Open your inbox", "/inbox")), .. MailedNotices.CheckLink(reader, rows)],
            MailedNotices.Footer(reader, "This is your daily digest.", stop, head));
        return mail with { Unsubscribe = stop.Address, Attachment = head, OnSent = notices.Recorder(reader, parts) };
    }

    public override IMailMessage? Upgrade(LegacyMail mail) =>
        mail.Kind == DigestMail.MailKind ? new DigestMail(new(mail.RecipientId), [.. mail.Arguments.Select(NoticeKey.Parse)]) : null;

    private static IEnumerable<MailBlock> BlocksOf(NoticeEmail part) =>
    [
        MailBlock.Heading(part.Button with { Label = part.Heading }),
        .. part.Context.Length > 0 ? [MailBlock.Note(part.Context)] : Array.Empty<MailBlock>(),
        .. part.Blocks,
    ];
}

internal sealed class AssistantMailWriter(MailedNotices notices, StopLinks stopLinks, DiscreetNotices discreet) : MailWriter<AssistantMail>
{
    public override async Task<WrittenMail?> Write(AssistantMail message)
    {
        if (await notices.Read(message.Member, [message.Notice], MailPurpose.Assistant, message.Assistant) is not { Rows: [var row] } to)
            return null;
        if (to.Choices.Assistant != message.Assistant || !row.Type.IsForCalendar || !to.HasSeat(row))
            return null;
        if (!await discreet.MayTellOthers(to.Reader.Viewer, row.Group, namesOthers: false))
            return null;
        var (reader, name) = (to.Reader, to.Reader.Viewer.Profile.DisplayName);
        if (await notices.Write(reader, [row]) is not { } email)
            return null;
        var stop = reader.Link("No more of these emails", stopLinks.Of(new(message.Member) { Assistant = message.Assistant }));
        var mail = MailLayout.Of(reader.Address, email.Subject ?? email.Heading, $"For {name}", email.Heading,
            [.. email.Blocks, MailBlock.Button(email.Button)],
            MailBlock.Note($"You get this because {name} named you as their assistant."), MailBlock.Links(stop));
        return email.Finish(mail with { Unsubscribe = stop.Address, OnSent = notices.Recorder(reader, email) });
    }
}
