using System.Text.RegularExpressions;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Counts;

/// <summary>Reads which committees a bill was sent to, from its history and from a reporter's words.</summary>
internal static partial class ReferralText
{
    /// <summary>The longest name of a committee has seven words.</summary>
    private const int MaxNameWords = 8;

    private const RegexOptions Options = RegexOptions.CultureInvariant | RegexOptions.IgnoreCase;

    private static readonly Regex Abbreviation = new($@"\b(?:{StandingCommittees.AnyAbbreviation})\b", Options, Regex.InfiniteMatchTimeout);

    public static bool Refers(string motion) => motion.Contains("refer", StringComparison.OrdinalIgnoreCase);

    /// <summary>The committees of the last double referral in this house that haven't had the bill. Rules only assigns bills.</summary>
    public static IEnumerable<Committee> StillAhead(BillView bill, string house)
    {
        var inHouse = bill.History.Reverse().TakeWhile(action => action.House == house).Reverse().ToList();
        var last = inHouse.FindLastIndex(action => DoubleReferral().IsMatch(action.Comparable()));
        if (last < 0)
            return [];
        var since = inHouse[last..];
        var visited = since.Where(action => action.Secondary == "Committee").Select(action => action.Location).ToList();
        if (visited.Contains(StandingCommittees.Named(house, "Appropriations")!.Code, StringComparer.Ordinal))
            return [];
        var rescinded = since.Where(action => action.Text.Contains("rescinded", StringComparison.OrdinalIgnoreCase))
            .SelectMany(action => Abbreviated(action.Comparable(), house));
        return Abbreviated(DoubleReferral().Match(since[0].Comparable()).Groups["list"].Value, house).Except(rescinded)
            .Where(committee => committee.Name != "Rules" && !visited.Contains(committee.Code, StringComparer.Ordinal));
    }

    /// <summary>The committee in words such as "Do pass and re-refer to L. GOV." Null if they name none of this house.</summary>
    public static Committee? InReport(string details, string house)
    {
        if (SentTo().Match(PlainText.Line(details)) is not { Success: true } match)
            return null;
        var rest = match.Groups["rest"].Value;
        if (rest.StartsWith("approp", StringComparison.OrdinalIgnoreCase))
            return StandingCommittees.Named(house, "Appropriations");
        var words = rest.Split(' ');
        for (var count = Math.Min(words.Length, MaxNameWords); count > 0; count--)
        {
            if (StandingCommittees.Named(house, string.Join(' ', words[..count])) is { } named)
                return named;
        }

        return Abbreviation.Match(rest) is { Success: true, Index: 0 } first ? Abbreviated(first.Value, house).FirstOrDefault() : null;
    }

    private static IEnumerable<Committee> Abbreviated(string text, string house) => Abbreviation.Matches(text)
        .Select(match => StandingCommittees.Named(house, StandingCommittees.NameOf(match.Value))).OfType<Committee>();

    [GeneratedRegex(@"\breferred to Coms\. on (?<list>.+)", Options, Timeout.Infinite)]
    private static partial Regex DoubleReferral();

    [GeneratedRegex(
        @"(?:refer|referred|pass|passed|amended|goes),? to (?:the )?(?:Assembly |Senate )?(?:Com(?:s?\.|mittees?) on )?(?<rest>.+)",
        Options, Timeout.Infinite)]
    private static partial Regex SentTo();
}
