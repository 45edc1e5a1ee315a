using System.Text.RegularExpressions;

namespace CalCities.Collab.Design;

/// <summary>Finds the ways to reach someone in a line such as "Member Services, events@example.org, (916) 555-0100".</summary>
internal static partial class ContactLinks
{
    /// <summary>The whole line in pieces. Address is null for plain words.</summary>
    public static IEnumerable<(string Words, string? Address)> In(string line)
    {
        var end = 0;
        foreach (Match found in Reachable().Matches(line))
        {
            yield return (line[end..found.Index], null);
            yield return (found.Value, AddressOf(found));
            end = found.Index + found.Length;
        }
        yield return (line[end..], null);
    }

    private static string AddressOf(Match found)
    {
        if (found.Groups["email"].Success)
            return $"mailto:{found.Value}";
        return found.Groups["phone"].Success ? $"tel:+1{string.Concat(found.Value.Where(char.IsAsciiDigit))}" : found.Value;
    }

    [GeneratedRegex(@"https://[^\s<>]*[\w/]|(?<email>\w[\w.+'-]*@[\w-]+(\.[\w-]+)+)"
        + @"|(?<![0-9])(?<phone>(\([0-9]{3}\) ?|[0-9]{3}[-. ])[0-9]{3}[-. ][0-9]{4})(?![0-9])",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Reachable();
}
