using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Settings;
using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;

namespace CalCities.Collab.Calendars;

/// <summary>
/// Something in a calendar. Id never changes, Changes counts how often the rest did and Changed says when last: so a later word takes the place of what a
/// calendar has. Length null: a moment, such as a deadline. Path: its page.
/// </summary>
public sealed record CalendarItem(string Id, int Changes, DateTimeOffset Changed, bool IsCancelled, string Title, DateTimeOffset Starts, TimeSpan? Length, string Place, string Words, string Path)
{
    /// <summary>No agenda tells when a meeting ends; policy committees sit about three hours (docs/domain/league.md).</summary>
    private static readonly TimeSpan Usual = TimeSpan.FromHours(3);

    /// <summary>It takes this whole day, for nobody knows its hour.</summary>
    public DateOnly? AllOf { get; init; }

    public static CalendarItem Of(MeetingRow meeting, string origin) => new(
        $"meeting-{meeting.Meeting}", meeting.Changes.Count, meeting.Changes.Last, meeting.Stage == MeetingStage.Cancelled,
        meeting.Title.Contains(meeting.GroupName, StringComparison.OrdinalIgnoreCase)
            ? meeting.Title
            : $"{meeting.GroupName}: {meeting.Title}",
        meeting.Starts, Usual, meeting.IsRemoteOnly ? string.Join(" · ", WaysToJoin(meeting)) : meeting.Place,
        string.Join('\n', WaysToJoin(meeting).Append(
            meeting.Revision > 0 ? $"Agenda: {origin}/agendas/{meeting.Meeting}" : "The agenda is not posted yet.")),
        $"/meetings/{meeting.Meeting}");

    private static IEnumerable<string> WaysToJoin(MeetingRow meeting)
    {
        if (meeting.Video.Length > 0)
            yield return $"Video: {meeting.Video}";
        if (meeting.Telephone.Length > 0)
            yield return $"Telephone: {meeting.Telephone}";
    }

    /// <summary>Until when one can comment on a measure that staff entered; null where there is no deadline.</summary>
    public static CalendarItem? Of(BillView measure, long version) => measure is { Number: { } number, Facts.CommentsDue: { } due }
        ? new($"comments-{number.Id}", (int)version, measure.FactsSince, BillStatus.Of(measure).HasEnded,
            $"{number}: {number.Rules.WhatIsDue.ToLowerInvariant()} due", due, null, "",
            $"{measure.Subject} {measure.Facts.From}", $"/bills/{number.Id}")
        : null;

    /// <summary>A hearing of bills that a member follows; when none of them is heard any more, it is cancelled for them.</summary>
    public static CalendarItem Of(HearingRow hearing, IReadOnlyList<HearingBillRow> followed, HearingView view, long version, DateTimeOffset changed)
    {
        var set = followed.Where(bill => bill.Standing == HearingStatus.Set).ToList();
        return new($"hearing-{hearing.Hearing}", (int)version, changed, hearing.IsCancelled || set.Count == 0,
            $"{string.Join(", ", (set.Count > 0 ? set : followed).Select(bill => bill.Number))}: {hearing.Committee}", California.At(hearing.Hearing.Day, hearing.Clock ?? default), hearing.Clock is null ? null : Usual,
            string.Join("; ", view.CorrectedSittings.Select(HearingWords.Of)), hearing.Hearing.IsFloor ? "" : HearingWords.LettersDue(hearing), $"/hearings/{hearing.Hearing}")
        { AllOf = hearing.Clock is null ? hearing.Hearing.Day : null };
    }

    /// <summary>As it leaves the hub. A demonstration's entry may land among someone's real appointments.</summary>
    public CalendarItem Labeled(Demonstration demo) => this with { Title = demo.LabeledBriefly(Title), Words = demo.Labeled(Words) };

    /// <summary>The deadline for letters to this hearing, as an entry of its own.</summary>
    public CalendarItem ForLettersTo(HearingRow hearing) => this with
    {
        Id = $"letters-{hearing.Hearing}",
        Title = $"Letters due{hearing.DueMark} on {Title}",
        Starts = hearing.LettersDue,
        Length = null,
        AllOf = null,
        Place = "",
        Words = $"For the hearing on {HearingWords.Day(hearing.Hearing.Day)}.{HearingWords.Caveat(hearing.IsDueKnown)}",
    };
}

/// <summary>Entries as calendars read them (RFC 5545).</summary>
public static class CalendarText
{
    private const string Product = "-//CalCities Collab//EN", Domain = "calcities-collab";

    /// <summary>Origin: what addresses begin with ("https://hub.example").</summary>
    public static string Of(string? name, IEnumerable<CalendarItem> entries, string origin)
    {
        var calendar = new Calendar { ProductId = Product, Method = "PUBLISH" };
        // A file with a name is opened as a calendar of its own.
        if (name is not null)
            calendar.AddProperty("X-WR-CALNAME", name);
        // Calendars ask once a day unless told otherwise; a room changes within hours.
        calendar.AddProperty("X-PUBLISHED-TTL", "PT1H");
        calendar.Events.AddRange(entries.Select(entry => EventOf(entry, origin)));
        // A calendar needs one component to be valid (RFC 5545, 3.6), and a time zone shows nothing.
        if (calendar.Events.Count == 0)
            calendar.AddTimeZone("America/Los_Angeles", new DateTime(2025, 1, 1), includeHistoricalData: false);
        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    /// <summary>For a mail. Mail programs replace or cancel an entry by themselves only if it names its organizer and its reader.</summary>
    public static MailedEntry Invitation(CalendarItem entry, string origin, string from, string to, Rsvp answer, bool asksForAnswer)
    {
        var (method, invited) = (entry.IsCancelled ? "CANCEL" : "REQUEST", EventOf(entry, origin));
        invited.Organizer = new($"mailto:{from}");
        var status = answer switch
        {
            Rsvp.Coming => EventParticipationStatus.Accepted,
            Rsvp.NotComing => EventParticipationStatus.Declined,
            _ => EventParticipationStatus.NeedsAction,
        };
        invited.Attendees.Add(new($"mailto:{to}") { Rsvp = asksForAnswer, ParticipationStatus = status });
        var calendar = new Calendar { ProductId = Product, Method = method, Events = { invited } };
        return new(method, new CalendarSerializer().SerializeToString(calendar)!);
    }

    /// <summary>The meeting that a calendar's id names; null for anything else.</summary>
    public static MeetingId? MeetingOf(string? uid) =>
        uid?.Split('@') is [var id, Domain] && id.Split('-', 2) is ["meeting", var meeting] ? new MeetingId(meeting) : null;

    private static CalendarEvent EventOf(CalendarItem entry, string origin) => new()
    {
        Uid = $"{entry.Id}@{Domain}",
        DtStamp = Utc(entry.Changed),
        LastModified = Utc(entry.Changed),
        Sequence = entry.Changes,
        Status = entry.IsCancelled ? EventStatus.Cancelled : EventStatus.Confirmed,
        // Outlook shows a subscribed entry alike whatever its status.
        Summary = entry.IsCancelled ? $"Canceled: {entry.Title}" : entry.Title,
        Start = entry.AllOf is { } day ? new CalDateTime(day) : Utc(entry.Starts),
        Duration = entry.Length is { } length ? Duration.FromTimeSpanExact(length) : null,
        Location = entry.Place,
        Description = entry.Words,
        Url = new Uri(origin + entry.Path),
    };

    private static CalDateTime Utc(DateTimeOffset at) => new(at.UtcDateTime);
}
