using System.Globalization;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Briefings.Emails;

/// <summary>An email that tells one member or guest about a change in a briefing or in their registration.</summary>
[MailType("briefings.news.v1")]
internal sealed record BriefingMail(BriefingId Briefing, AttendeeId Attendee, BriefingNews News) : IMailMessage;

/// <summary>What briefings put into the outbox.</summary>
public static class BriefingMails
{
    public static OutgoingMail About(BriefingNotice notice, string to) =>
        new(MemberOf(notice.Attendee), MailKinds.Briefing, to, new BriefingMail(notice.Briefing, notice.Attendee, notice.News),
            DateTimeOffset.MaxValue)
        {
            Id = IdOf(notice.Attendee, notice.Position.ToString(CultureInfo.InvariantCulture)),
        };

    /// <summary>Asked for again within the same ten minutes, it is the same email.</summary>
    public static OutgoingMail WithLink(Pass pass, BriefingPlan plan, Uri link, DateTimeOffset now) => new(
        MemberOf(pass.Attendee), MailKinds.BriefingLink, pass.Email, $"Your link: {plan.Title}",
        $"""
        Open this link to register for “{plan.Title}”, or to get back to your registration:

        {link}

        The link is yours alone, so please don’t forward it. If you did not ask for it, ignore this email.
        """, now.AddDays(1), new("Open your registration", link.ToString()))
    {
        Id = IdOf(pass.Attendee, FormattableString.Invariant($"{pass.Guest.Of}/{pass.Stamp}/{now.ToUnixTimeSeconds() / 600}")),
    };

    private static MemberId? MemberOf(AttendeeId attendee) => attendee.IsGuest() ? null : new MemberId(attendee.Value);

    private static string IdOf(AttendeeId attendee, string what) => OutgoingMail.IdOf($"{MailKinds.Briefing}/{attendee}/{what}");
}
