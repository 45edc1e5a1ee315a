using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Feeds;
using CalCities.Collab.Kernel;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using Microsoft.Extensions.Options;
using MimeKit;

namespace CalCities.Collab.Briefings;

/// <summary>
/// A briefing's emails. Each is written when it goes, so it tells of the plan as it is then, and none goes that is no longer true.
/// </summary>
internal sealed class BriefingMails(
    Reception reception, GuestPasses passes, MailLinks links, IOptions<MailSettings> settings, TimeProvider clock) : IMailAuthor
{
    public const string Kind = "briefing";

    /// <summary>What the outbox holds until then.</summary>
    public static OutgoingMail Owed(BriefingNotice notice, string to) =>
        new(new(notice.Attendee.Value), Kind, to, "", $"{notice.Briefing} {notice.News}", DateTimeOffset.MaxValue)
        {
            Id = IdOf(notice.Attendee, notice.Position.ToString(CultureInfo.InvariantCulture)),
        };

    /// <summary>Asked for again within the same ten minutes, it is the same email.</summary>
    public static OutgoingMail WithLink(Pass pass, BriefingPlan plan, Uri link, DateTimeOffset now) => new(
        new(pass.Attendee.Value), MailKinds.BriefingLink, pass.Email, $"Your link: {plan.Title}",
        $"""
        Open this link to register for “{plan.Title}”, or to get back to your registration:

        {link}

        The link is yours alone, so please don’t forward it. If you did not ask for it, ignore this email.
        """, now.AddDays(1))
    {
        Id = IdOf(pass.Attendee, FormattableString.Invariant($"{pass.Guest.Of}/{pass.Stamp}/{now.ToUnixTimeSeconds() / 600}")),
    };

    public async Task<OutgoingMail?> Write(MemberId member, string kind, string about)
    {
        var (id, news) = (new BriefingId(about.Split(' ')[0]), Enum.Parse<BriefingNews>(about.Split(' ')[1]));
        var reader = new Actor.Guest(member.Value, id.Stream);
        var briefing = await reception.LookSettled(id, reader);
        if (briefing.Of(reader) is not { } own || await reception.RecipientOf(own.Attendee) is not { } to)
            return null;
        var (plan, now) = (briefing.Plan!, clock.GetUtcNow());
        var phase = briefing.CalledOffFor is null && Registering.IsTooLate(briefing, now) ? BriefingPhase.Over : briefing.PhaseAt(now);
        if (Told(news, phase, briefing, own) is not var (subject, lead))
            return null;

        var origin = links.Origin ?? throw new InvalidOperationException(MailLinks.Missing);
        var link = origin + passes.Link(id, own.Attendee, to, await reception.StampOf(own.Attendee));
        var isAhead = phase < BriefingPhase.Over && own.Booking != Booking.Canceled;
        var text = $"""
            {lead}

            {plan.Title}
            {BriefingWords.When(plan)}
            Online

            Your page{(isAhead && own.HasPlace ? ", where you ask questions and join" : "")}: {link}
            {(isAhead ? $"\nI can’t come: {link}?to=cancel\n" : "")}
            Please don’t forward this email: its links act as you.
            Event policies: {origin}{BriefingWords.Policies}
            About registration: {plan.Admission.Contact}
            Other questions: {plan.Contact}
            """;
        var changesCalendar = news < BriefingNews.DayBefore && own.Booking != Booking.Waiting;
        var (entry, from) = (BriefingWords.EntryOf(id, briefing, own, origin), MailboxAddress.Parse(settings.Value.From).Address);
        return new(member, Kind, to, $"{subject}: {plan.Title}", text, DateTimeOffset.MaxValue)
        {
            Calendar = changesCalendar ? CalendarText.Invitation(entry, origin, from, to) : null,
        };
    }

    private static (string Subject, string Lead)? Told(BriefingNews news, BriefingPhase phase, BriefingView briefing, Registration own) =>
        (news, own.Booking, phase) switch
        {
            (BriefingNews.Canceled, Booking.Canceled, _) => ("Registration canceled", "Your registration is canceled."),
            (_, Booking.Canceled, _) => null,
            (BriefingNews.CalledOff, _, _) => ("Canceled", $"This briefing is canceled. {briefing.CalledOffFor}"),
            (BriefingNews.Recap, _, _) => ("Recap", $"The recap is ready{(own.Minutes > 0 ? ", and so is your certificate" : "")}."),
            (_, _, BriefingPhase.Over or BriefingPhase.CalledOff) => null,
            (BriefingNews.Moved, _, _) => ("Changed", "The time or title of this briefing has changed. It is now:"),
            (BriefingNews.Waiting, Booking.Waiting, _) => ("Waiting list", FormattableString.Invariant(
                $"All places are taken. You are number {briefing.PlaceInLine(own)} in line, and we will write if you get one.")),
            (BriefingNews.Confirmed, Booking.Confirmed, _) => ("Registered", "You have a place."),
            (BriefingNews.MovedUp, Booking.Confirmed, _) => ("You have a place", "A place has opened up, and it is yours."),
            (BriefingNews.DayBefore, Booking.Confirmed, BriefingPhase.Coming) => ("Reminder", "Your briefing is coming up."),
            (BriefingNews.HourBefore, Booking.Confirmed, not BriefingPhase.Coming) => ("Starting soon", "You can join from your page now."),
            _ => null,
        };

    private static string IdOf(AttendeeId attendee, string what) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Kind}/{attendee}/{what}")))[..32];
}
