using CalCities.Collab.Groups;
using CalCities.Collab.Help;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Search;

internal sealed record PageMatch(string Address, string Title, string Detail);

/// <summary>The pages, actions, groups and help sections whose names have all the typed words. They are too few for an index.</summary>
internal static class PageMatches
{
    private static readonly PageMatch[] HelpSections =
    [
        .. HelpPages.Select(page => new PageMatch(page.Address, page.Title, "Help")),
        .. from page in HelpPages
           from heading in page.Parts.OfType<ManualPart.Heading>()
           select new PageMatch($"{page.Address}#{heading.Anchor}", heading.Text, $"Help · {page.Title}"),
    ];

    private static IEnumerable<ManualPage> HelpPages =>
        Manual.Pages.Values.Where(page => page.Name != ManualPage.OfDemonstration).OrderBy(page => page.Name, StringComparer.Ordinal);

    /// <summary>Matches by name come before those by description, and help comes last.</summary>
    public static IEnumerable<PageMatch> For(Profile profile, IEnumerable<GroupRow> groups, string? typed)
    {
        var words = Analyzer.Words(string.Concat((typed ?? "").Take(SearchQuery.MaxLength)));
        if (words.Count == 0)
            return [];
        var places = HubPlace.For(profile).Where(place => Has($"{place.Name} {place.About}")).ToLookup(place => Has(place.Name), Of);
        var named = groups.Where(group => Has($"{group.Name} {GroupWords.Of(group.Kind)}")).Select(Of);
        return [.. places[true], .. named, .. places[false], .. HelpSections.Where(section => Has(section.Title))];

        bool Has(string text)
        {
            var own = Analyzer.Words(text);
            return words.All(word => own.Any(one => one.Stem == word.Stem || one.Plain.StartsWith(word.Plain, StringComparison.Ordinal)));
        }
    }

    public static PageMatch Of(HubPlace place) =>
        new(place.Path, place.Name, $"{(place.Kind == PlaceKind.Action ? "Action" : "Page")} · {place.About}");

    private static PageMatch Of(GroupRow group) => new($"/groups/{group.Group}", group.Name, $"Group · {GroupWords.Heading(group.Kind)}");
}
