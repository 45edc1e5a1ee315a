using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Meetings.Preparing.Invitations;

/// <summary>
/// Takes Accept, Decline and Tentative from a calendar as a member's answer, and tells the member whenever one doesn't count. It goes by
/// the entry's id and the email's sender: Exchange may leave out the organizer, and strangers answer forwarded invitations.
/// </summary>
public sealed class CalendarReplies(
    MeetingQueries meetings, GroupQueries groups, MailAnswers answers, IAccountBook book, RsvpLinks links, ICommandDispatcher dispatcher,
    InvitationSequence sequence, IGrainFactory grains, IAudit audit) : IMailHandler
{
    public const string ByAssistant = "invitation answered by assistant";

    private const string NotRecorded = "Your answer was not recorded", UseButton = "Answer with the button below.";

    private const string NoteUnread = "Nobody reads a note that is sent with an answer. Write to the chair directly.";

    private const string Unverified = "An answer came in your name, but the hub could not verify who sent it, so it doesn’t count yet. "
        + "Open the invitation, and press Accept or Decline. If neither you nor your assistant sent it, do nothing.";

    public async Task<MailOutcome?> Handle(IncomingMail mail)
    {
        if (mail.CalendarReply is not { } text)
            return null;
        var reply = CalendarAnswer.Read(text, mail.From, mail.Text);
        if (reply?.Meeting is not { } id || await meetings.Find(id) is not { } meeting)
            return await WithoutMeeting(mail, reply);

        var roster = await groups.Roster(meeting.Group);
        var (senders, named) = (await MembersAt(mail.From, roster), await MembersAt(reply.Attendee, roster));
        var members = named.Count > 0 ? [.. senders.Intersect(named)] : senders;
        if (mail.FailsDmarc)
        {
            await Refuse(named.Count > 0 ? named : senders, $"An answer came in your name. {IncomingMail.MayBeForged} {UseButton}");
            return new MailOutcome.SetAside(IncomingMail.MayBeForged);
        }

        if (members.Count > 1)
        {
            await Refuse(members, "Your assistant answered by calendar, but assists several members of this group. "
                + "They can use the link in your invitation, or you can use the button below.");
            return new MailOutcome.SetAside("An assistant of several members answered by calendar, and must use each one’s link.");
        }

        if (members is not [var member])
            return await Refuse(named, $"An answer came in your name, but not from your address or your assistant’s. {UseButton}");
        if (reply.Validate(meeting, await sequence.Current(meeting, member)) is { } reason)
            return await Refuse(members, reason);
        if (!mail.IsSenderVerified)
            return await Tell(mail, members, meeting, "Confirm your answer", WithNote(Unverified));

        var command = new MeetingCommand.AnswerInvitation(reply.Answer!.Value, meeting.Starts);
        var outcome = await dispatcher.Execute(Caller.InProcess(member), id, new($"email-{OutgoingMail.IdOf(mail.Id + text)}"), command);
        if (MailOutcome.IsWorthRepeating(outcome))
            return new MailOutcome.Later();
        if (outcome is Outcome.Refused { Refusal: var refusal })
            return await Refuse(members, refusal.Sentence);
        if (await answers.SenderOf(mail) != member)
            await audit.Note(member.Value, ByAssistant, $"{id}: {reply.Answer}");
        if (reply.Answer == Rsvp.Undecided)
            return await Tell(mail, members, meeting, "Tentative counts as no answer", WithNote("Accept or decline when you know."));
        if (reply.HasNote)
            return await Tell(mail, members, meeting, "Your answer was recorded, but not your note", NoteUnread);
        return new MailOutcome.Done();

        Task<MailOutcome> Refuse(List<MemberId> told, string why) => Tell(mail, told, meeting, NotRecorded, WithNote(why));

        string WithNote(string words) => reply.HasNote ? $"{words}\n{NoteUnread}" : words;
    }

    private async Task<MailOutcome> WithoutMeeting(IncomingMail mail, CalendarAnswer? reply)
    {
        // Whoever has a briefing's entry is registered, so accepting it changes nothing.
        if (reply is { Meeting: null, Answer: Rsvp.Coming, ProposesTime: false, HasNote: false })
            return new MailOutcome.Done();
        if (await answers.SenderOf(mail) is { } sender && answers.ValidateUnproven(sender) is null)
            await answers.Answer(mail, NoMeeting(sender));
        return reply is null ? new MailOutcome.SetAside("Its calendar entry could not be read.") : new MailOutcome.Done();
    }

    private static AnswerMail NoMeeting(MemberId member) => new(member, NotRecorded,
        "The hub can’t take this answer from a calendar. Answer on the page of the meeting or briefing.", "",
        new("Open your meetings", "/meetings"));

    /// <summary>For whom an address answers: its owner or those whose assistant it is, and voting members before others.</summary>
    private async Task<List<MemberId>> MembersAt(string address, IReadOnlyList<RosterRow> roster)
    {
        if (address.Length == 0)
            return [];
        var voters = roster.Where(RosterPart.Counts).Select(row => row.Member).ToHashSet();
        var owners = (await book.MembersOf([address])).Values.ToList();
        if (owners.Exists(voters.Contains))
            return owners;
        var choices = await Task.WhenAll(roster.Select(row => grains.GetGrain<IInboxGrain>(row.Member.Value).Choices()));
        var assisted = roster.Select(row => row.Member)
            .Where((_, i) => address.Equals(choices[i].Assistant, StringComparison.OrdinalIgnoreCase)).ToList();
        if (assisted.Exists(voters.Contains))
            return assisted.FindAll(voters.Contains);
        return owners.Count > 0 ? owners : assisted;
    }

    /// <summary>The email may be a stranger's, so the meeting's title takes the place of its subject.</summary>
    private async Task<MailOutcome> Tell(IncomingMail mail, List<MemberId> members, MeetingRow meeting, string subject, string reason)
    {
        MailOutcome outcome = new MailOutcome.Done();
        foreach (var member in members)
        {
            if (await grains.FactOf(member) is not { Profile: var profile })
                continue;
            if (answers.ValidateUnproven(member) is { } tooMany)
            {
                outcome = tooMany;
                continue;
            }

            var isPrivate = (await grains.FactOf(meeting.Group))?.Privacy.IsRosterPrivate == true;
            if (!SeatRights.MayKnowOfMeetings(profile, meeting.Group, isPrivate))
            {
                await answers.Answer(mail with { Id = $"{mail.Id}/{member}", Subject = "" }, NoMeeting(member));
                continue;
            }

            MailLink button = profile.RoleIn(meeting.Group) is null
                ? new("Open the meeting", $"/meetings/{meeting.Meeting}")
                : new("Open the invitation", await links.Of(member, meeting.Meeting, assistant: null));
            await answers.Answer(mail with { Id = $"{mail.Id}/{member}", Subject = meeting.Title },
                new(member, subject, reason, "", button) { Group = meeting.Group });
        }

        return outcome;
    }
}
