using System.Globalization;
using System.Security.Claims;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Demo;

/// <summary>A guided way into the demonstration, and who one is on it.</summary>
public sealed record Tour(string Id, string Persona)
{
    public static readonly Tour
        Story = new("story", "eq-member-12"),
        Vote = new("vote", "eq-member-12"),
        Hearing = new("hearing", "eq-member-12"),
        Chair = new("chair", "eq-vice-chair"),
        Staff = new("staff", "staff");

    public static ImmutableArray<Tour> All { get; } = [Story, Vote, Hearing, Chair, Staff];

    public static Tour? Find(string? id) => All.FirstOrDefault(tour => tour.Id == id);
}

/// <summary>A tour that someone is on. Only what happened since it began counts, so it can be taken again.</summary>
/// <param name="Meeting">The live meeting at that time; null without actors.</param>
/// <param name="Hearing">The story's hearing at that time; null without actors.</param>
public sealed record TourTaken(Tour Tour, DateTimeOffset Since, MeetingId? Meeting, HearingId? Hearing)
{
    private const string ClaimType = "tour";

    public string MeetingPage => Meeting is { } live ? $"/meetings/{live}" : "/meetings";

    public static TourTaken? Of(ClaimsPrincipal user)
    {
        if (user.FindFirstValue(ClaimType)?.Split(' ') is not [var id, var ticks, var meeting, var hearing]
            || Tour.Find(id) is not { } tour)
            return null;
        var since = new DateTimeOffset(long.Parse(ticks, CultureInfo.InvariantCulture), TimeSpan.Zero);
        return new(tour, since, meeting == "" ? null : new MeetingId(meeting), hearing == "" ? null : new HearingId(hearing));
    }

    public Claim ToClaim() => new(ClaimType, FormattableString.Invariant($"{Tour.Id} {Since.UtcTicks} {Meeting} {Hearing}"));
}

/// <summary>What the guide says now.</summary>
/// <param name="Number">It never falls during a tour.</param>
/// <param name="Lead">Where the visitor is in the tour: "Step 2 of 4".</param>
public sealed record TourStep(int Number, string Lead, string Words)
{
    /// <summary>The number of a tour that is done.</summary>
    public const int End = int.MaxValue;

    /// <summary>Null if the step is on this page.</summary>
    public (string Page, string Name)? Link { get; init; }

    /// <summary>The address of a form that she has begun, to lead her back to it.</summary>
    public string? Form { get; init; }

    /// <summary>The tour can't go on, so the guide offers to begin it again.</summary>
    public bool StartsOver { get; init; }

    /// <summary>It ends while she watches a hearing. That page has no circuit, so the browser asks for the step again.</summary>
    public bool IsWaiting { get; init; }
}
