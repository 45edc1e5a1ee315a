using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Calendars;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Settings;
using Microsoft.Extensions.Options;
using MimeKit;

namespace CalCities.Collab.Briefings.Emails;

/// <summary>Writes from the briefing as it is at the time of sending, and drops an email that is no longer true.</summary>
internal sealed class BriefingMailWriter(
    Reception reception, GuestPasses passes, MailLinks links, IOptions<MailSettings> settings, TimeProvider clock, Demonstration demo)
    : MailWriter<BriefingMail>
{
    public override async Task<WrittenMail?> Write(BriefingMail message)
    {
        var (id, attendee, news) = message;
        // A member, too, is told only what the holder of a pass may see.
        var reader = new Actor.Guest(attendee.Value, id.Stream);
        var briefing = await reception.LookSettled(id, reader);
        if (briefing.Of(reader) is not { } own || await reception.RecipientOf(own.Attendee) is not { } to)
            return null;
        var (plan, now) = (briefing.Plan!, clock.GetUtcNow());
        var phase = briefing.CalledOffFor is null && Registering.IsTooLate(briefing, now) ? BriefingPhase.Over : briefing.PhaseAt(now);
        if (Opening(news, phase, briefing, own) is not var (subject, lead))
            return null;

        var origin = links.RequiredOrigin;
        var link = origin + passes.Link(id, own.Attendee, to, await reception.StampOf(own.Attendee));
        var isAhead = phase < BriefingPhase.Over && own.Booking != Booking.Canceled;
        var text = $"""
            {lead}

            {plan.Title}
            {BriefingWords.When(plan)}
            Online{(plan.Price is null ? "" : $"\nPrice: {plan.Price}")}

            Your page{(isAhead && own.HasPlace ? ", where you ask questions and join" : "")}: {link}
            {(isAhead ? $"\nI can’t come: {link}?to=cancel\n" : "")}
            Please don’t forward this email. Anyone with these links can use or cancel your registration.
            Event policies: {origin}{BriefingWords.Policies}
            About registration: {plan.Admission.Contact}
            Other questions: {plan.Contact}
            """;
        var changesCalendar = news < BriefingNews.DayBefore && own.Booking != Booking.Waiting;
        var entry = BriefingWords.EntryOf(id, briefing, own, origin).Labeled(demo);
        var from = MailboxAddress.Parse(settings.Value.From).Address;
        return MailLayout.OfText(to, $"{subject}: {plan.Title}", text, new("Open your page", link)) with
        {
            Calendar = changesCalendar ? CalendarText.Invitation(entry, origin, from, to, Rsvp.Coming, asksForAnswer: false) : null,
        };
    }

    public override IMailMessage? Upgrade(LegacyMail mail) => mail is { Kind: MailKinds.Briefing, Arguments: [var briefing, var news] }
        ? new BriefingMail(new(briefing), new(mail.RecipientId), Enum.Parse<BriefingNews>(news))
        : null;

    private static (string Subject, string Lead)? Opening(
        BriefingNews news, BriefingPhase phase, BriefingView briefing, Registration own) =>
        (news, own.Booking, phase) switch
        {
            (BriefingNews.Canceled, Booking.Canceled, _) => ("Registration canceled", "Your registration is canceled."),
            (_, Booking.Canceled, _) => null,
            (BriefingNews.CalledOff, _, _) => ("Canceled", $"This briefing is canceled. {briefing.CalledOffFor}"),
            (BriefingNews.Recap, _, _) => ("Recap", $"The recap is ready{(own.Minutes > 0 ? ", and so is your certificate" : "")}."),
            (_, _, BriefingPhase.Over or BriefingPhase.CalledOff) => null,
            (BriefingNews.Moved, _, _) => ("Changed", "The time or title of this briefing has changed. It is now:"),
            (BriefingNews.Waiting, Booking.Waiting, _) => ("Waiting list", FormattableString.Invariant(
                $"All places are taken. You are number {briefing.PlaceInLine(own)} in line, and we will email you if a place opens up.")),
            (BriefingNews.Confirmed, Booking.Confirmed, _) => ("Registered", "You have a place."),
            (BriefingNews.MovedUp, Booking.Confirmed, _) => ("You have a place", "A place has opened up, and it is yours."),
            (BriefingNews.DayBefore, Booking.Confirmed, BriefingPhase.Coming) => ("Reminder", "Your briefing is coming up."),
            (BriefingNews.HourBefore, Booking.Confirmed, not BriefingPhase.Coming) => ("Starting soon", "You can join from your page now."),
            _ => null,
        };
}
