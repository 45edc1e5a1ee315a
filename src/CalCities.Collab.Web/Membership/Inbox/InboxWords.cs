using System.Globalization;

namespace CalCities.Collab.Inbox;

/// <summary>What the inbox page and its emails say beyond the notices' own sentences.</summary>
internal static class InboxWords
{
    /// <summary>The sentence of an entry's only notice, or one for all of them.</summary>
    public static string Title(InboxEntry entry)
    {
        var notice = entry.Newest.Notice;
        if (entry.Rows.Length == 1)
            return notice.Sentence;
        var count = string.Create(CultureInfo.InvariantCulture, $"{entry.Rows.Length:N0}{(entry.Oldest.HasEarlier ? "+" : "")}");
        return entry.IsList ? $"{notice.Title}: {count} updates" : notice.Type.Counted!(count, notice.Title);
    }

    /// <summary>Where to go on reading: the first post that is new.</summary>
    public static string Address(InboxEntry entry) => entry.Oldest.Notice.Address;

    /// <summary>A kind's name in the email settings.</summary>
    public static string Of(InboxKind kind) => NamesOf(kind).Setting;

    /// <summary>A kind's label under a notice.</summary>
    public static string Chip(InboxKind kind) => NamesOf(kind).Label;

    private static (string Setting, string Label) NamesOf(InboxKind kind) => kind switch
    {
        InboxKind.Meetings => ("Invitations, agendas and meeting changes", "Meeting"),
        InboxKind.Results => ("Results of votes in meetings", "Result"),
        InboxKind.Mentions => ("Mentions, announcements and bills assigned to you", "For you"),
        InboxKind.Replies => ("Replies to your posts", "Reply"),
        InboxKind.Threads => ("Posts and discussions that you follow", "Discussion"),
        InboxKind.Bills => ("Bills that you follow", "Bill"),
        InboxKind.HearingResults => ("Hearing results of bills that you follow", "Hearing result"),
        InboxKind.Alerts => ("Action alerts", "Action alert"),
        InboxKind.Applications => ("Your applications", "Application"),
        InboxKind.Outcomes => ("Outcomes of bills you worked on", "Outcome"),
        InboxKind.Reviews => ("Reports and positions to review", "To review"),
        InboxKind.Letters => ("Letters that are due soon", "Letter"),
        InboxKind.Searches => ("Bills that match your saved searches", "Saved search"),
        _ => ("Your seats", "Seat"),
    };
}
