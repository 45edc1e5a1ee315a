using CalCities.Collab.Calendars;
using Ical.Net;
using Ical.Net.CalendarComponents;

namespace CalCities.Collab.Meetings.Preparing.Invitations;

/// <summary>What a calendar's reply says (RFC 5546).</summary>
/// <param name="Meeting">Null for another kind of entry, such as a briefing.</param>
/// <param name="Attendee">The address in whose name it answers, or empty.</param>
/// <param name="Answer">Null unless it is Accept, Decline or Tentative.</param>
internal sealed record CalendarAnswer(MeetingId? Meeting, string Attendee, Rsvp? Answer, int Sequence, DateTimeOffset? Starts)
{
    public bool ProposesTime { get; init; }

    public bool HasNote { get; init; }

    /// <summary>Null if it can't be read.</summary>
    /// <param name="body">The text of the email that brought it.</param>
    public static CalendarAnswer? Read(string text, string sender, string body)
    {
        if (Load(text) is not { } calendar || calendar.Events.FirstOrDefault() is not { } entry)
            return null;
        // A reply names one attendee, perhaps by an alias. Of several, only the sender counts.
        var attendee = entry.Attendees is [var only]
            ? only
            : entry.Attendees.FirstOrDefault(one => sender.Equals(AddressOf(one.Value), StringComparison.OrdinalIgnoreCase));
        Rsvp? answer = attendee?.ParticipationStatus?.ToUpperInvariant() switch
        {
            "ACCEPTED" => Rsvp.Coming,
            "DECLINED" => Rsvp.NotComing,
            "TENTATIVE" => Rsvp.Undecided,
            _ => null,
        };
        // Google writes the body itself, and a city may add a footer to every acceptance.
        var mayBeNote = answer == Rsvp.NotComing && !text.Contains("PRODID:-//Google", StringComparison.Ordinal);
        string?[] notes = [.. entry.Comments, attendee?.Parameters.Get("X-RESPONSE-COMMENT"), mayBeNote ? body : null];
        return new(CalendarText.MeetingOf(entry.Uid), AddressOf(attendee?.Value), answer, entry.Sequence, StartOf(entry))
        {
            ProposesTime = "COUNTER".Equals(calendar.Method, StringComparison.OrdinalIgnoreCase),
            HasNote = !notes.All(string.IsNullOrWhiteSpace),
        };
    }

    /// <summary>Why it can't count, whoever sent it. An answer to an earlier invitation counts if the time is still the same.</summary>
    /// <param name="currentSequence">That of the member's newest invitation.</param>
    public string? Validate(MeetingRow meeting, int currentSequence)
    {
        if (meeting.Stage == MeetingStage.Cancelled)
            return "The meeting is canceled, so you don’t need to answer.";
        if (ProposesTime)
            return "The hub can’t pass on another time. Write to the chair.";
        if (Answer is null)
            return "It neither accepts nor declines. Answer the invitation with Accept or Decline.";
        if (Sequence < currentSequence && Starts?.ToUnixTimeSeconds() != meeting.Starts.ToUnixTimeSeconds())
            return "The meeting has changed since that invitation. Check the time, and answer again.";
        return null;
    }

    private static string AddressOf(Uri? attendee) => attendee?.OriginalString.Split(':')[^1] ?? "";

    private static Calendar? Load(string text)
    {
        try
        {
            return Calendar.Load(text);
        }
        catch (Exception) // The parser has no exception type of its own.
        {
            return null;
        }
    }

    private static DateTimeOffset? StartOf(CalendarEvent entry)
    {
        try
        {
            return entry.Start is { } start ? new DateTimeOffset(start.AsUtc, TimeSpan.Zero) : null;
        }
        catch (ArgumentException) // A time zone that only the sender's calendar knows.
        {
            return null;
        }
    }
}
