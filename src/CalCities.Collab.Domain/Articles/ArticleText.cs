using System.Collections.Immutable;
using System.Text.RegularExpressions;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Articles;

/// <summary>Where an article appears. The numbers stand in the index's rows.</summary>
[GenerateSerializer, Alias("articles.kind")]
public enum ArticleKind
{
    /// <summary>The words of a page that is always there: the mission, a group's.</summary>
    Page = 0,
    News = 1,
    Magazine = 2,
    Priority = 3,
    /// <summary>Who to ask about the subject that its title names.</summary>
    Contact = 4,
}

/// <summary>Summary: plain text, for lists and previews. Body: Markdown. Priority and Contact: of those kinds alone.</summary>
[GenerateSerializer, Immutable, Alias("articles.text")]
public sealed partial record ArticleText(ArticleKind Kind, string Title, string Summary, string Body, Priority? Priority, Contact? Contact)
{
    /// <summary>The hashes of the hub's own pictures that a text names.</summary>
    public static IEnumerable<string> PicturesIn(string text) =>
        Picture().Matches(text).Select(found => found.Groups[1].Value).Distinct(StringComparer.Ordinal);

    public static string AddressOfPicture(string hash) => $"/pictures/{hash}.webp";

    [GeneratedRegex(@"/pictures/([0-9a-f]{64})\.webp", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Picture();
}

/// <summary>An advocacy priority's year, its place among that year's from 1, and its bills.</summary>
[GenerateSerializer, Immutable, Alias("articles.priority")]
public sealed record Priority(int Year, int Rank, ImmutableArray<BillId> Bills);

[GenerateSerializer, Immutable, Alias("articles.contact")]
public sealed record Contact(string Office, string Telephone, string Email);
