using System.Globalization;
using System.ServiceModel.Syndication;
using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;
using CalCities.Collab.Settings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Feeds;

/// <summary>One thing that a bill's feed tells. Id: the same for the same thing for ever.</summary>
internal sealed record BillFeedEntry(string Id, string Title, string Words, DateTimeOffset At)
{
    /// <summary>Where it stands among a feed's entries, in the order of these; it says so also when the entry is there no more.</summary>
    [JsonIgnore]
    public string Place => string.Create(CultureInfo.InvariantCulture, $"{At.UtcTicks:D19}-{Id}");
}

/// <summary>What is told of a bill outside the hub: what the Legislature did, and the league's position while it is in force. A recommendation or a failed motion never is.</summary>
internal static class BillFeed
{
    /// <summary>The newest; a bill has some twenty in its life.</summary>
    private const int MaxEntries = 100;

    /// <summary>Oldest first. Told: the bill's events from its first on; hearings: the bill's, as lists and staff have them; position: as the reader may see it now.</summary>
    public static ImmutableArray<BillFeedEntry> Of(BillView bill, ImmutableArray<Recorded<BillEvent>> told, HearingList hearings, PositionView? position)
    {
        // That it had ended before was a mistake, which staff took back.
        var underWay = told.LastOrDefault(recorded => recorded.Event is BillEvent.Placed { Place.Status: Measures.UnderWay })?.Version;
        var retractedAt = (from recorded in told
                           from news in recorded.Event is BillEvent.NewsRetracted e ? e.Retracted : []
                           select (news.Key, recorded.Version)).ToLookup(one => one.Key, one => one.Version, StringComparer.Ordinal);
        var entries = (from recorded in told
                       from news in recorded.Event.News.Index()
                       where !(recorded.Version < underWay && news.Item.Kind is BillNewsKind.Adopted or BillNewsKind.NotAdopted)
                       where retractedAt[news.Item.Key].All(version => version < recorded.Version)
                       select (recorded, news.Index, News: news.Item)).DistinctBy(one => one.News.Key, StringComparer.Ordinal)
            .Select(one => new BillFeedEntry(IdOf(one.recorded.Version, one.Index), $"{bill.Number}: {What(one.recorded.Event, one.News.Kind)}", one.News.Words, one.recorded.Time));
        // The Assembly's histories announce no hearing, and staff know of some before the Legislature's records do.
        var inHistory = new Dictionary<(DateOnly, string?), bool>();
        foreach (var news in told.SelectMany(recorded => recorded.Event.News))
        {
            if (news.Hearing is { } day)
                inHistory[(day, news.Committee)] = news.Kind == BillNewsKind.HearingSet;
        }

        entries = entries.Concat(from row in hearings.Rows
                                 from heard in row.Bills
                                 where heard.Told is not null && !row.Hearing.IsFloor && !IsInHistory(row.Hearing, heard.Standing == HearingStatus.Set)
                                 select new BillFeedEntry($"hearing-{row.Hearing}-{heard.Told!.Value.ToUnixTimeMilliseconds()}", $"{bill.Number}: {HearingWords.Said(heard)}",
                                     string.Join(", ", new[] { HearingWords.Day(row.Hearing.Day), row.Committee, row.Clock is null ? "" : HearingWords.Time(row.Clock), row.Room }.Where(part => part.Length > 0)), heard.Told.Value));
        if (position is { InForce: { Words.Position: { } taken } word } && !IsOnlyImported(position, word))
        {
            // Each of these is news, so each has an id and a time of its own: when the hub heard of it.
            var (declined, confirmed) = (position.Declined, position.Confirmed);
            var stale = declined is not null || position.FreshnessOn(bill.Prints) == Freshness.Fresh ? null : bill.Prints[0];
            var since = declined?.Heard ?? declined?.At ?? confirmed?.At ?? word.Heard ?? word.At;
            var (mark, what) = declined is not null ? ("-declined", "The Board has since voted No on whether it still stands.")
                : stale is not null ? ($"-{stale.Id}", "The bill has since been amended, and the position has not yet been confirmed.")
                : ("", confirmed is null ? "" : "It still applies to the bill as amended.");
            var again = declined is null && confirmed is not null ? $"-{since.ToUnixTimeMilliseconds()}" : "";
            entries = entries.Append(new BillFeedEntry($"position-{word.Said.ToString("D9", CultureInfo.InvariantCulture)}{again}{mark}",
                $"{bill.Number}: the league’s position {(declined is null ? "is" : "was")} {MotionText.Of(taken)}",
                $"{PositionWords.Who(word)}. {MotionText.Of(word.Words)}. {what}".TrimEnd(),
                stale is { } print && print.Since > since ? print.Since : since));
        }

        return [.. entries.OrderBy(entry => entry.Place, StringComparer.Ordinal).TakeLast(MaxEntries)];

        bool IsOnlyImported(PositionView view, PositionEntry inForce) =>
            inForce.Import is not null && view is { Declined: null, Confirmed: null }
            && (view.FreshnessOn(bill.Prints) == Freshness.Fresh || bill.Prints.All(inForce.IsImportedAfter));

        // Two committees may hear a bill on one day; of one that it waits to be sent to, the history doesn't say the code.
        bool IsInHistory(HearingId hearing, bool isSet) =>
            (inHistory.TryGetValue((hearing.Day, hearing.Committee), out var wasSet) || inHistory.TryGetValue((hearing.Day, null), out wasSet)) && wasSet == isSet;

        // Also of prints that came before the log said so of them.
        string What(BillEvent happened, BillNewsKind kind) =>
            InWords(happened is BillEvent.Printed e && bill.IsAnotherSince(e.Version.Id) ? BillNewsKind.Replaced : kind);
    }

    private static string InWords(BillNewsKind kind) => kind switch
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
    };

    /// <summary>As Atom (RFC 4287), newest first.</summary>
    public static byte[] Atom(BillView bill, IReadOnlyList<BillFeedEntry> entries, Uri self, string origin, Demonstration demo)
    {
        var page = new Uri($"{origin}/bills/{bill.Number!.Id}");
        var feed = new SyndicationFeed($"{bill.Number} · CalCities Collab", bill.Subject, page, UuidOf(bill, ""), entries.Count > 0 ? entries[^1].At : DateTimeOffset.UnixEpoch)
        {
            Items = [.. entries.Reverse().Select(entry => new SyndicationItem(entry.Title, entry.Words, page, UuidOf(bill, entry.Id), entry.At))],
        };
        return Files.Atom.Write(feed, self, demo);
    }

    private static string IdOf(long version, int item) => string.Create(CultureInfo.InvariantCulture, $"{version:D9}-{item:D3}");

    private static string UuidOf(BillView bill, string entry) => Files.Atom.IdOf($"{bill.Number!.Id}/{entry}");
}
