using CalCities.Collab.Positions;

namespace CalCities.Collab.Bills;

/// <summary>The Legislative Counsel's digest as a summary: from where it turns from existing law to the bill.</summary>
internal static class ShortDigest
{
    private static readonly string[] Openings = ["This bill", "This measure"];

    public static string Of(IReadOnlyList<string> digest)
    {
        var changes = from paragraph in digest
                      from opening in Openings
                      let start = paragraph.IndexOf(opening, StringComparison.Ordinal)
                      where start >= 0
                      select paragraph[start..];
        var text = changes.Concat(digest).FirstOrDefault("");
        if (text.Length <= PositionDecider.MaxSummaryLength)
            return text;
        var end = text.LastIndexOf(' ', PositionDecider.MaxSummaryLength);
        return $"{text[..Math.Max(end, 0)].TrimEnd(',', ';')} …";
    }
}
