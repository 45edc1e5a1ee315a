using CalCities.Collab.Calendars;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Settings;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Meetings.Preparing.Invitations;

/// <summary>Writes a meeting's notices as an invitation with its agenda and packet, or as its decisions.</summary>
public sealed class MeetingEmails(
    LiveTopics topics, MeetingQueries meetings, RsvpLinks rsvpLinks, IGrainFactory grains, IOptions<MailSettings> settings,
    InvitationSequence sequence, StanceEmails stances, Demonstration demo) : INoticeEmails
{
    public string SubjectType => SubjectId.Meeting;

    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        var (id, email) = (new MeetingId(rows[0].Notice.Subject.Key), NoticeEmail.Of(reader, rows));

        // Whoever has left a private caucus can't read its meeting any more.
        if (rows[0].Type == InvitationNotices.Uninvited)
            return await Withdrawal(email with { Context = (await Listed(id, rows[0].Position)).GroupName }, reader, id, rows[0]);
        if ((await topics.Read(id, reader.Viewer)).View is not { Plan: { } plan } view)
            return null;
        email = email with { Context = plan.GroupName };
        if (rows[0].Type == MeetingNotices.Decided)
        {
            var decisions = MeetingNotices.DecisionsOf(view).ToList();
            var minutes = reader.Link("Read the minutes", $"/meetings/{view.Meeting}/record");
            var blocks = decisions.Count > 0 ? email.Blocks.Add(MailBlock.Bullets(decisions)) : email.Blocks;
            return blocks.IsEmpty ? null : email with { Blocks = blocks, Button = minutes };
        }

        if (rows[0].Type == AgendaNotices.StancesAsked || rows[0].Type == AgendaNotices.StancesReminder)
            return await stances.Write(email, reader, view);
        if (rows[0].Type == StatementNotices.Statement)
            return Statement(email, view.StatementOf(reader.Viewer.Member));
        if (rows[0].Type == MeetingNotices.MinutesFinal)
            return email with { Button = email.Button with { Label = "Read the minutes" } };
        var answer = plan.AnswerOf(reader.Viewer.Member);
        if (rows.All(row => row.Type == InvitationNotices.AskedToAnswer && answer != Rsvp.Undecided)
            || (rows[0].Type == InvitationNotices.Reminded && answer == Rsvp.NotComing))
            return null;
        return rows is [{ Type.IsForCalendar: true } only] ? await Invitation(email, reader, view, only) : email;
    }

    private static NoticeEmail? Statement(NoticeEmail email, ImmutableList<StatementEntry> entries) => entries.IsEmpty ? null : email with
    {
        Blocks =
        [
            MailBlock.Bullets([.. entries.Select(entry => entry.Text)]),
            MailBlock.Paragraph("If they are right, you don’t need to do anything."),
        ],
        Button = email.Button with { Label = "That’s not right" },
    };

    private async Task<NoticeEmail> Invitation(NoticeEmail email, MailReader reader, MeetingView view, InboxRow row)
    {
        var (plan, (member, profile)) = (view.Plan!, reader.Viewer);
        var (isCanceled, isAssistant) = (view.State is Meeting.Cancelled, reader.Purpose == MailPurpose.Assistant);
        var mayAnswer = AbsenceRights.MaySendRegrets(profile, view.State);
        var answer = reader.Link("Answer the invitation", await rsvpLinks.Of(member, view.Meeting, isAssistant ? reader.Address : null));
        var asks = mayAnswer && plan.AnswerOf(member) == Rsvp.Undecided;
        var heading = isCanceled ? $"“{plan.Title}” is canceled." : email.Heading;
        email = email with
        {
            Heading = heading,
            Subject = heading.Contains(plan.GroupName, StringComparison.OrdinalIgnoreCase) ? heading : $"[{plan.GroupName}] {heading}",
            Blocks = isCanceled && !isAssistant
                ? email.Blocks
                : [.. Details(reader, view), .. Status(reader, view, hasAnswered: mayAnswer && !asks, answer)],
            Button = (asks && reader.Purpose == MailPurpose.Single) || isAssistant
                ? answer with { Label = mayAnswer ? answer.Label : "Open the invitation" }
                : email.Button with { Label = "Open the meeting" },
        };

        if (asks && row.Type == MeetingNotices.Changed)
            email = email with { Blocks = email.Blocks.Add(MailBlock.Paragraph("An answer for an earlier time no longer counts.")) };

        // Whoever has not answered gets the invitation again with the agenda or a reminder.
        var changesCalendar = asks || row.Type.CalendarEffect != CalendarEffect.None || isCanceled;
        if (!changesCalendar || reader.Purpose == MailPurpose.Digest || profile.RoleIn(plan.Group) is null)
            return email;
        var entry = await EntryOf(await Listed(view.Meeting, row.Position), reader, row);
        return WithEntry(email, reader, entry, plan.AnswerOf(member), mayAnswer);
    }

    /// <summary>It names the meeting as it was when the seat ended, without its place, agenda or later changes.</summary>
    private async Task<NoticeEmail> Withdrawal(NoticeEmail email, MailReader reader, MeetingId meeting, InboxRow row)
    {
        var known = await Listed(meeting, row.Position) with { Title = row.Notice.Title, Starts = row.Due!.Value };
        email = email with
        {
            Blocks = email.Blocks.Add(MailBlock.Paragraph("The seat in this group has ended, so the meeting is taken off your calendar.")),
            Button = reader.Link("Open the hub", "/"),
        };
        var entry = await EntryOf(known, reader, row) with { IsCancelled = true, Place = "", Words = "" };
        return WithEntry(email, reader, entry, Rsvp.Undecided, mayAnswer: false);
    }

    /// <summary>Between two entries with the same sequence, the later stamp decides (RFC 5546, 2.1.5).</summary>
    private async Task<CalendarItem> EntryOf(MeetingRow meeting, MailReader reader, InboxRow row) =>
        CalendarItem.Of(meeting, reader.Origin) with
        {
            Changes = await sequence.Of(meeting, reader.Viewer.Member, row),
            Changed = row.At > meeting.Changes.Last ? row.At : meeting.Changes.Last,
        };

    private NoticeEmail WithEntry(NoticeEmail email, MailReader reader, CalendarItem entry, Rsvp answer, bool mayAnswer)
    {
        var mailbox = settings.Value.ReplyAddress;
        var calendar = CalendarText.Invitation(entry.Labeled(demo), reader.Origin, mailbox ?? settings.Value.Sender!, reader.Address,
            answer, asksForAnswer: mayAnswer && mailbox is not null);
        return email with { Finish = mail => mail with { Calendar = calendar } };
    }

    /// <summary>The list counts a meeting's changes, for the feeds too. An entry with an old count would be ignored by calendars.</summary>
    private async Task<MeetingRow> Listed(MeetingId meeting, long position)
    {
        var reached = await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitForIndex(MeetingQueries.Index, position);
        return (reached.Of(MeetingQueries.Index) >= position ? await meetings.Find(meeting) : null)
            ?? throw new InvalidOperationException("The list of meetings is being rebuilt.");
    }

    /// <summary>Only what is public, or in the calendar entry: an assistant reads it too.</summary>
    private static IEnumerable<MailBlock> Details(MailReader reader, MeetingView view)
    {
        var (plan, place) = (view.Plan!, view.Plan!.Place);
        var telephone = place.Telephone.Length > 0 ? $"Telephone: {place.Telephone}" : "";
        string[] lines = [California.Appointment(plan.Starts), place.Room, place.Address, telephone];
        yield return MailBlock.Paragraph(string.Join('\n', lines.Where(line => line.Length > 0)));
        if (view.State is Meeting.Cancelled)
            yield break;
        if (place.Video.Length > 0)
            yield return MailBlock.Links(new MailLink("Join by video", place.Video));
        if (plan.Revision == 0)
        {
            yield return MailBlock.Note("The agenda is not posted yet.");
            yield break;
        }

        yield return MailBlock.Paragraph(string.Join('\n', plan.Published.Select(item => LineOf(plan, item)).Prepend("Agenda")));
        var packet = PacketEndpoints.AddressOf(view.Meeting, isPublic: reader.Purpose == MailPurpose.Assistant);
        yield return MailBlock.Links(reader.Link("Agenda packet (PDF)", packet));
    }

    private static IEnumerable<MailBlock> Status(MailReader reader, MeetingView view, bool hasAnswered, MailLink answer)
    {
        if (!hasAnswered || reader.Purpose != MailPurpose.Single)
            return [];
        var isComing = view.Plan!.AnswerOf(reader.Viewer.Member) == Rsvp.Coming;
        return [MailBlock.Links(answer with { Label = $"You are {(isComing ? "coming" : "not coming")}. Change your answer" })];
    }

    private static string LineOf(MeetingPlan plan, AgendaItem item)
    {
        var title = item.Text.Title;
        var bill = item.BillNumber is { } number && !title.Contains(number, StringComparison.OrdinalIgnoreCase) ? $"{number}: " : "";
        return FormattableString.Invariant($"{plan.NumberOf(item.Item)}. {bill}{title}");
    }
}
