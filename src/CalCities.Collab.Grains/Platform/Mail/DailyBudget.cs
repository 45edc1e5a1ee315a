using System.Globalization;

namespace CalCities.Collab.Mail;

/// <summary>Which emails still fit under the provider's daily limit, given what was sent in the last <see cref="Window"/>.</summary>
/// <param name="Limit">Null is no limit.</param>
internal sealed record DailyBudget(int? Limit, int Sent, int BriefingLinksSent)
{
    public static readonly TimeSpan Window = TimeSpan.FromHours(24);

    private const string Held = "Held by the daily limit";

    /// <summary>One in so many of a day's emails is reserved for sign-in links.</summary>
    private const int ReservedShare = 10;

    /// <summary>Anyone can have briefing links sent, so they get only one in so many, and members' emails still go.</summary>
    private const int BriefingLinkShare = 2;

    /// <summary>The weekly email stops when one in so many is used, so that it never takes the room of an alert or a notice.</summary>
    private const int WeeklyShare = 2;

    /// <summary>For an email that had nothing left to say when its turn came. Null if it was not this limit that held it.</summary>
    public static string? Outdated(string? whyItWaited) => whyItWaited?.StartsWith(Held, StringComparison.Ordinal) == true
        ? $"{Held} (Mail:PerDay) until it was out of date, or had been read in the hub."
        : null;

    /// <summary>Why an email of this kind must wait; null if it may go.</summary>
    public string? Validate(string kind)
    {
        if (Limit is not { } limit)
            return null;
        var (held, reserve) = ($"{Held} of {Number(limit)} emails in 24 hours (Mail:PerDay).", limit / ReservedShare);
        if (Sent >= limit)
            return $"{held} All of them are used.";
        if (kind != MailKinds.SignIn && Sent >= limit - reserve)
            return $"{held} The last {Number(reserve)} are kept for sign-in links.";
        if (kind == MailKinds.BriefingLink && BriefingLinksSent * BriefingLinkShare >= limit)
            return $"{held} Links to briefings, which anyone can request, may use only half.";
        if (kind == MailKinds.Weekly && Sent * WeeklyShare >= limit)
            return $"{held} The weekly email waits while half of them are used.";
        return null;
    }

    public DailyBudget After(string kind) =>
        this with { Sent = Sent + 1, BriefingLinksSent = BriefingLinksSent + (kind == MailKinds.BriefingLink ? 1 : 0) };

    private static string Number(int count) => count.ToString("N0", CultureInfo.InvariantCulture);
}
