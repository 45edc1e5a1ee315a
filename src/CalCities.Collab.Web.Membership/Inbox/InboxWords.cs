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
    public static string Of(InboxKind kind) => kind switch
    {
        InboxKind.Meetings => "Invitations, agendas and meeting changes",
        InboxKind.Results => "Results of votes in meetings",
        InboxKind.Mentions => "Mentions, announcements and bills assigned to you",
        InboxKind.Replies => "Replies to your posts",
        InboxKind.Threads => "Posts and discussions that you follow",
        InboxKind.Bills => "Bills that you follow",
        InboxKind.HearingResults => "Hearing results of bills that you follow",
        InboxKind.Alerts => "Action alerts",
        InboxKind.Applications => "Your applications",
        InboxKind.Outcomes => "Outcomes of bills you worked on",
        InboxKind.Reviews => "Reports and positions to review",
        InboxKind.Letters => "Letters that are due soon",
        InboxKind.Searches => "Bills that match your saved searches",
        _ => "Your seats",
    };
}
