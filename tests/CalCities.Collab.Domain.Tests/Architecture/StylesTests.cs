using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace CalCities.Collab.Architecture;

/// <summary>Live pages don't load static-pages.css, unless they link it themselves.</summary>
public sealed partial class StylesTests
{
    private const string Web = "src/CalCities.Collab.Web";

    [Fact]
    public void No_live_page_shows_a_component_whose_styles_only_static_pages_load()
    {
        var staticOnly = (
            from item in XElement.Load(Path.Combine(Repository.Root, Web, "Assets.targets")).Descendants("StaticPageStyle")
            from file in Repository.Sources($"{Web}/{item.Attribute("Include")!.Value.Split("/**")[0]}", ".css")
            select NameOf(file.Path)).ToList();
        var live = ComponentsOnLivePages();

        Assert.Contains("FrontLayout", staticOnly);
        Assert.Contains("Composer", live);
        Assert.DoesNotContain(staticOnly, live.Contains);
    }

    /// <summary>Follows tags from the router and each live page. Any part of a slot may be on a live page too.</summary>
    private static HashSet<string> ComponentsOnLivePages()
    {
        var sources = Repository.Sources(Web, ".razor", ".cs")
            .ToLookup(file => NameOf(file.Path), file => file.Text, StringComparer.Ordinal);
        var waiting = new Queue<string>(sources.Where(files => files.Any(IsLivePageOrPart)).Select(files => files.Key).Append("App"));
        var found = new HashSet<string>(StringComparer.Ordinal);
        while (waiting.TryDequeue(out var name))
        {
            if (!found.Add(name))
                continue;
            foreach (var used in sources[name].SelectMany(text => UsedComponent().Matches(text)))
                waiting.Enqueue(used.Groups["name"].Value);
        }
        return found;
    }

    private static bool IsLivePageOrPart(string text) => text.Contains("@implements IPart<", StringComparison.Ordinal)
        || (text.Contains("@page ", StringComparison.Ordinal)
            && !text.Contains("ExcludeFromInteractiveRouting", StringComparison.Ordinal)
            && !text.Contains("static-pages.css", StringComparison.Ordinal));

    private static string NameOf(string path) => Path.GetFileName(path).Split('.')[0];

    [GeneratedRegex(@"(<|typeof\(|@layout |@inherits )(\w+\.)*(?<name>[A-Z]\w*)", RegexOptions.CultureInvariant)]
    private static partial Regex UsedComponent();
}
