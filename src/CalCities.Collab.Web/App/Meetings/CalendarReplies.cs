using CalCities.Collab.Feeds;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using Ical.Net;
using Ical.Net.CalendarComponents;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Takes Accept, Decline and Tentative from a calendar as a member's answer. It goes by the entry's id and the email's sender: Exchange
/// may leave out the organizer, and a forwarded invitation is answered in a stranger's name.
/// </summary>
internal sealed class CalendarReplies(
    MeetingQueries meetings, GroupQueries groups, MailAnswers answers, IDoor door, IGrainFactory grains, IAudit audit) : IMailHandler
{
    public const string ByAssistant = "invitation answered by assistant";

    public async Task<MailOutcome?> Handle(IncomingMail mail)
    {
        if (mail.CalendarReply is not { } text)
            return null;
        if (mail.FailsDmarc)
            return new MailOutcome.SetAside(IncomingMail.MayBeForged);
        if (Calendar.Load(text) is not { } calendar || calendar.Events.FirstOrDefault() is not { } entry)
            return new MailOutcome.SetAside("Its calendar entry could not be read.");
        if (CalendarText.MeetingOf(entry.Uid) is not { } id || await meetings.Find(id) is not { } meeting)
            return new MailOutcome.Done();
        if (calendar.Method?.Equals("COUNTER", StringComparison.OrdinalIgnoreCase) == true)
            return await Tell(mail, await answers.SenderOf(mail), id, "The hub can’t pass on another time. Write to the chair.");
        if (entry.Sequence < meeting.Changes.Count || AnswerIn(entry, mail.From) is not { } answer)
            return new MailOutcome.Done();

        var (members, isAssistant) = await AnsweredFor(mail, meeting.Group);
        if (members.Count > 1)
            return new MailOutcome.SetAside("An assistant of several members answered by calendar, and must use each one’s link.");
        if (members is not [var member])
            return new MailOutcome.Done();
        var command = new MeetingCommand.AnswerInvitation(answer, meeting.Starts);
        var outcome = await door.Execute(Caller.InProcess(member), id, new($"email-{OutgoingMail.IdOf(mail.Id + text)}"), command);
        if (MailOutcome.IsWorthRepeating(outcome))
            return new MailOutcome.Later();
        if (outcome is Outcome.Refused { Refusal: var refusal } && refusal == AbsenceRefusals.TooLateForRegrets && answer == Rsvp.NotComing)
            return await Tell(mail, member, id, refusal.Sentence);
        if (outcome is Outcome.Recorded && isAssistant)
            await audit.Note(member.Value, ByAssistant, $"{id}: {answer}");
        return new MailOutcome.Done();
    }

    /// <summary>A reply names one attendee, perhaps by an alias. Of several, only the sender counts.</summary>
    private static Rsvp? AnswerIn(CalendarEvent entry, string sender)
    {
        var attendee = entry.Attendees is [var only]
            ? only
            : entry.Attendees.FirstOrDefault(one => $"mailto:{sender}".Equals(one.Value?.ToString(), StringComparison.OrdinalIgnoreCase));
        return attendee?.ParticipationStatus?.ToUpperInvariant() switch
        {
            "ACCEPTED" => Rsvp.Coming,
            "DECLINED" => Rsvp.NotComing,
            "TENTATIVE" => Rsvp.Undecided,
            _ => null,
        };
    }

    /// <summary>The sender if they have a vote in the group; otherwise the voting members whose assistant they are.</summary>
    private async Task<(List<MemberId> Members, bool IsAssistant)> AnsweredFor(IncomingMail mail, GroupId group)
    {
        var voters = (await groups.Roster(group)).Where(RosterPart.Counts).Select(row => row.Member).ToList();
        if (await answers.SenderOf(mail) is { } sender && voters.Contains(sender))
            return ([sender], false);
        var choices = await Task.WhenAll(voters.Select(voter => grains.GetGrain<IInboxGrain>(voter.Value).Choices()));
        return ([.. voters.Where((_, i) => mail.From.Equals(choices[i].Assistant, StringComparison.OrdinalIgnoreCase))], true);
    }

    private async Task<MailOutcome> Tell(IncomingMail mail, MemberId? member, MeetingId meeting, string reason)
    {
        if (member is { } known && answers.AgainstUnproven(known) is null)
            await answers.Answer(mail,
                new(known, "Your answer was not recorded", reason, "", new("Open the meeting", $"/meetings/{meeting}")));
        return new MailOutcome.Done();
    }
}
