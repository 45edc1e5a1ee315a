using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Inbox;

/// <summary>Entries in plain words, the same on the page and in a mail.</summary>
internal static class InboxWords
{
    /// <summary>What happened: "Agenda posted: June meeting", "3 new posts in Rates".</summary>
    public static string Title(InboxEntry entry)
    {
        var (row, count) = (entry.Newest, entry.Rows.Length);
        return row.News switch
        {
            InboxNews.Posted when count > 1 => $"{Number(count)} new posts in {row.Title}",
            InboxNews.ApplicationWaits when count > 1 => $"{Number(count)} new applications: {row.Title}",
            InboxNews.Result when count > 1 => $"{Number(count)} results: {row.Title}",
            // That it is another bill now is not to be lost among hearings.
            InboxNews.Bill when count > 1 => entry.Rows.FirstOrDefault(change => change.Part == nameof(BillNewsKind.Replaced)) is { } replaced
                ? $"{Title(replaced)}; {Number(count)} changes in all" : $"{Number(count)} changes of {row.Title}",
            _ => Title(row),
        };
    }

    public static string Title(InboxRow row) => row.News switch
    {
        InboxNews.AgendaPosted => $"Agenda posted: {row.Title}",
        InboxNews.AgendaRevised => $"Agenda revised: {row.Title}",
        InboxNews.MeetingRearranged => $"Meeting changed: {row.Title}",
        InboxNews.MeetingCancelled => $"Meeting canceled: {row.Title}",
        InboxNews.Result => $"Result: {row.Title}",
        InboxNews.Mentioned => $"{row.By} mentions you in {row.Title}",
        InboxNews.Replied => $"{row.By} replied to you in {row.Title}",
        InboxNews.Posted => $"New post in {row.Title}",
        InboxNews.ThreadOpened => $"New thread: {row.Title}",
        InboxNews.Bill => $"{row.Title}: {OfBill(row.Part)}",
        InboxNews.ApplicationWaits => $"New application: {row.Title}",
        InboxNews.Application => $"Your application: {row.Title}",
        InboxNews.Alert => $"Please act: {row.Title}",
        InboxNews.Outcome => $"Outcome of {row.Title}: {OfBill(row.Part?.Split(':')[0])}",
        InboxNews.SeatGiven => $"You joined {row.Title} as {OfRole(row.Words)}",
        _ => $"Your seat in {row.Title} has ended",
    };

    /// <summary>More of it in a line: who said what, when a meeting is; empty where the title says all.</summary>
    public static string Line(InboxRow row) => row.News switch
    {
        InboxNews.AgendaPosted or InboxNews.AgendaRevised => $"{row.GroupName}, {Day(row.Starts)}: {row.Words}",
        InboxNews.MeetingRearranged => $"{row.GroupName}, now {Day(row.Starts)}",
        InboxNews.MeetingCancelled => $"{row.GroupName}, {Day(row.Starts)}: {row.Words}",
        InboxNews.Result => row.Words,
        InboxNews.Posted => $"{row.By}: {row.Words}",
        InboxNews.Mentioned or InboxNews.Replied => row.Words,
        InboxNews.ThreadOpened => $"{row.By}, {row.GroupName}",
        InboxNews.Bill => row.Words,
        InboxNews.Alert or InboxNews.Application or InboxNews.ApplicationWaits => row.Words,
        InboxNews.Outcome => $"{Asked(row)} {row.Words}",
        _ => "",
    };

    /// <summary>Where it happened: a page's address, the first post that is new.</summary>
    public static string Address(InboxEntry entry) => entry.Oldest switch
    {
        { Subject: { Type: SubjectId.Thread, Key: var thread }, Post: { } post } => $"/threads/{thread}#post-{post}",
        { Subject: { Type: SubjectId.Thread, Key: var thread } } => $"/threads/{thread}",
        { Subject: { Type: SubjectId.Meeting, Key: var meeting } } => $"/meetings/{meeting}",
        { News: InboxNews.Application, Subject.Key: var round } => $"/apply/{round}",
        { News: InboxNews.ApplicationWaits } => "/appointments",
        { News: InboxNews.Alert, Subject.Key: var asked } => $"/alerts/{asked}",
        { Subject: { Type: SubjectId.Bill, Key: var bill } } => $"/bills/{bill}",
        var row => $"/groups/{row.Subject.Key}",
    };

    /// <summary>What a kind is called where one chooses: "Mentions of you".</summary>
    public static string Of(InboxKind kind) => kind switch
    {
        InboxKind.Meetings => "Agendas and meeting changes",
        InboxKind.Results => "Results of votes in meetings",
        InboxKind.Mentions => "Mentions of you",
        InboxKind.Replies => "Replies to your posts",
        InboxKind.Threads => "Posts and threads that you follow",
        InboxKind.Bills => "Bills that you follow",
        InboxKind.Alerts => "Action alerts",
        InboxKind.Applications => "Your applications",
        InboxKind.Outcomes => "Outcomes of bills you worked on",
        _ => "Your seats",
    };

    /// <summary>A word for its chip.</summary>
    public static string Chip(InboxKind kind) => kind switch
    {
        InboxKind.Meetings => "Meeting",
        InboxKind.Results => "Result",
        InboxKind.Mentions => "Mention",
        InboxKind.Replies => "Answer",
        InboxKind.Threads => "Thread",
        InboxKind.Bills => "Bill",
        InboxKind.Alerts => "Action alert",
        InboxKind.Applications => "Application",
        InboxKind.Outcomes => "Outcome",
        _ => "Seat",
    };

    /// <summary>What the league had asked, by the row's part, and what the member's city had.</summary>
    private static string Asked(InboxRow row) => (Enum.TryParse<Position>(row.Part?.Split(':') is [_, var asked] ? asked : "", out var position)
        ? $"The league’s position was {MotionText.Of(position)} ({(row.By.Length > 0 ? row.By : "under existing policy")})."
        : "The league had taken no position on its final text.") + (row.CityAsked is { } city ? $" Your city’s was {MotionText.Of(city)}." : "");

    /// <summary>What became of a bill, by the name of its kind: "amended".</summary>
    public static string OfBill(string? kind) => Enum.TryParse<BillNewsKind>(kind, out var news)
        ? news switch
        {
            BillNewsKind.Amended => "amended",
            BillNewsKind.Replaced => "amended into a different bill (a “gut and amend”)",
            BillNewsKind.HearingSet => "hearing set",
            BillNewsKind.HearingPostponed => "hearing postponed",
            BillNewsKind.HearingCanceled => "hearing canceled",
            BillNewsKind.HearingMoved => "hearing moved",
            BillNewsKind.HearingGone => "hearing no longer scheduled",
            BillNewsKind.HearingRearranged => "hearing time or place changed",
            BillNewsKind.PositionTaken => "the league’s position",
            BillNewsKind.OnSuspense => "on the suspense file",
            BillNewsKind.PassedHouse => "passed",
            BillNewsKind.PassedCommittee => "passed in committee",
            BillNewsKind.FailedInCommittee => "failed in committee",
            BillNewsKind.HeldInCommittee => "held in committee",
            BillNewsKind.Enrolled => "enrolled",
            BillNewsKind.Chaptered => "chaptered",
            BillNewsKind.Vetoed => "vetoed",
            BillNewsKind.Adopted => "adopted",
            BillNewsKind.NotAdopted => "not adopted",
            _ => "died",
        }
        : "changed";

    private static string OfRole(string role) => Enum.TryParse<Role>(role, out var held)
        ? held switch
        {
            Role.Chair => "chair",
            Role.ViceChair => "vice chair",
            Role.Alternate => "alternate",
            Role.SeatedAlternate => "alternate, seated",
            Role.Partner => "partner",
            Role.Clerk => "clerk",
            Role.Guest => "guest",
            Role.Delegate => "voting delegate",
            _ => "member",
        }
        : "member";

    private static string Day(DateTimeOffset? starts) => starts is { } at ? Pacific.Appointment(at) : "";

    private static string Number(int count) => count.ToString("N0", CultureInfo.InvariantCulture);
}
