using System.Text.RegularExpressions;

namespace CalCities.Collab.Bills;

/// <summary>Which committee has a bill, where the Legislature's own rows give it another place.</summary>
internal static class BillPlaces
{
    private static readonly Regex SentOn = new(
        $@"\AFrom committee: .*\bre-refer to Coms?\. on (?<committee>(?:{StandingCommittees.AnyAbbreviation})\b)?",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase, Regex.InfiniteMatchTimeout);

    public static BillPlace? Now(BillView bill)
    {
        if (bill.Place is not { } place)
            return null;
        if (ReportThatSendsOn(bill) is { } report)
            return place with { Secondary = "Committee", Location = CommitteeIn(report, place)?.Code };
        if (!IsReprintedForAuthor(bill) && place is not { Secondary: "Committee", Location: null })
            return place;
        var last = bill.History.LastOrDefault(action => action is { Secondary: "Committee", Location: not null });
        return last is not null && last.House == place.House ? place with { Secondary = "Committee", Location = last.Location } : place;
    }

    /// <summary>The committee that the bill is on its way to. Its own rows don't have that committee's name yet.</summary>
    public static Committee? OnItsWayTo(BillView bill) => ReportThatSendsOn(bill) is { } report ? CommitteeIn(report, bill.Place!) : null;

    /// <summary>A bill that is amended and sent to another committee first passes the floor for a second reading, without a vote.</summary>
    private static Match? ReportThatSendsOn(BillView bill)
    {
        if (bill.Place is not ({ Secondary: "Floor", Location: "Second Reading" } or { Secondary: "E&E", Location: "Engrossing" }))
            return null;
        var last = bill.History.LastOrDefault(action => !action.IsAside() && action.Comparable() != "Read second time and amended.");
        return SentOn.Match(last?.Comparable() ?? "") is { Success: true } report ? report : null;
    }

    private static Committee? CommitteeIn(Match report, BillPlace place) =>
        report.Groups["committee"] is { Success: true, Value: var abbreviation } && place.House is { } house
            ? StandingCommittees.Named(house, StandingCommittees.NameOf(abbreviation))
            : null;

    private static bool IsReprintedForAuthor(BillView bill) => bill.Place is { Secondary: "E&E", Location: "Engrossing" }
        && bill.History.LastOrDefault(action => !action.IsAside()) is { } last
        && last.Text.StartsWith("From committee chair", StringComparison.Ordinal);
}
