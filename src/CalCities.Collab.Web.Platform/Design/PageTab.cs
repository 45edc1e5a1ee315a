namespace CalCities.Collab.Design;

/// <summary>One tab of a page. Its address is the page's with ?tab= and its key.</summary>
/// <param name="Anchors">The ids of its parts, or their beginnings. A link to the page with such an anchor opens this tab.</param>
public sealed record PageTab(string Key, string Text, params string[] Anchors)
{
    /// <summary>The tab that the address names, else the one that has its anchor, else the first.</summary>
    public static PageTab Choose(IReadOnlyList<PageTab> tabs, string? key, string address)
    {
        var anchor = new Uri(address).Fragment.TrimStart('#');
        return tabs.FirstOrDefault(tab => tab.Key == key)
            ?? tabs.FirstOrDefault(tab => tab.Anchors.Any(start => anchor.StartsWith(start, StringComparison.Ordinal)))
            ?? tabs[0];
    }

    /// <summary>The choices of <see cref="Tabs"/>.</summary>
    public static IEnumerable<(string, string, bool)> Links(IEnumerable<PageTab> tabs, string path, PageTab current) =>
        tabs.Select(tab => (tab.Text, $"{path}?tab={tab.Key}", tab.Key == current.Key));
}
