using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Briefings.Attendees;

/// <summary>
/// Passes to one briefing: a secret in an emailed link, then in a cookie for that briefing's pages. A member's emails hold one too, so
/// that "I can't come" needs no sign-in.
/// </summary>
public sealed class GuestPasses(IDataProtectionProvider protection)
{
    public const string Cookie = "collab-pass";

    private readonly IDataProtector protector = protection.CreateProtector("briefing-pass");

    /// <summary>Stamp: a member's <see cref="Sessions.IAccessGrain.LinkStamp"/>; a guest has none.</summary>
    public string Link(BriefingId briefing, AttendeeId attendee, string email, string stamp = "") =>
        $"/briefings/{briefing}/pass/{protector.Protect($"{briefing} {attendee} {email} {stamp}".TrimEnd())}";

    /// <summary>Null for what this hub never wrote, or wrote for another briefing.</summary>
    public Pass? Read(BriefingId briefing, string? secret)
    {
        try
        {
            var parts = secret is null ? [] : protector.Unprotect(secret).Split(' ');
            return parts is [var of, var attendee, var email, ..] && of == briefing.Value
                ? new(new(attendee, briefing.Stream), email, parts.ElementAtOrDefault(3) ?? "")
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    internal static CookieOptions For(HttpRequest request, BriefingId briefing) =>
        new() { Path = $"/briefings/{briefing}", HttpOnly = true, Secure = request.IsHttps, SameSite = SameSiteMode.Lax };
}

public sealed record Pass(Actor.Guest Guest, string Email, string Stamp)
{
    public AttendeeId Attendee => new(Guest.Id);
}
