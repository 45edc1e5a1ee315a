using CalCities.Collab.Articles;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Front;

/// <summary>A public page that is always there, with the title and summary that it has until staff write their own.</summary>
public sealed record StandingPage(ArticleId Id, string Address, string Title, string Summary)
{
    public static readonly StandingPage Welcome = new(new("welcome"), "/welcome", "Your city has a voice in Sacramento",
        "City officials decide together where California’s cities stand on new laws. " +
        "Follow a bill, join a committee or come to a briefing.");

    public static readonly StandingPage Mission = new(new("mission"), "/mission", "Mission, vision and beliefs",
        "What the league is and what it stands for.");

    public static readonly StandingPage Membership = new(new("membership"), "/membership", "Membership and benefits",
        "When a city joins, all of its officials become members.");

    public static readonly StandingPage Delivers = new(new("delivers"), "/delivers", "Cal Cities Delivers",
        "The funding, laws and local authority that cities won by working together.");

    public static readonly StandingPage Advocacy = new(new("advocacy"), "/advocacy", "Advocacy tools",
        "How a bill becomes law, when to speak up, and what the Legislature is hearing this week.");

    public static readonly StandingPage Fppc = new(new("fppc"), "/fppc", "FPPC compliance",
        "The league’s campaign disclosures, posted under Government Code section 84222.5.");

    public static readonly StandingPage Privacy = new(new("privacy"), "/privacy", "Privacy",
        "What this hub records, who can read it and how long it is kept.")
    { Body = Statements.Privacy };

    public static readonly StandingPage Accessibility = new(new("accessibility"), "/accessibility", "Accessibility",
        "How this hub supports people with disabilities, and where it falls short.")
    { Body = Statements.Accessibility };

    public static ImmutableArray<StandingPage> All { get; } =
        [Welcome, Mission, Membership, Delivers, Advocacy, Fppc, Privacy, Accessibility];

    /// <summary>The Markdown that it begins with. Most have none.</summary>
    public string Body { get; private init; } = "";

    public ArticleText AtFirst => new(ArticleKind.Page, Title, Summary, Body, null, null);

    public static StandingPage Of(GroupRow group) =>
        new(new($"group.{group.Group}"), $"/league/{group.Group}", TitleOf(group), group.Scope);

    /// <summary>All of them, with those of groups.</summary>
    public static IEnumerable<StandingPage> With(IEnumerable<GroupRow> groups) =>
        All.Concat(groups.Where(group => GroupFamily.Of(group.Kind) is not null).Select(Of));

    /// <summary>"Latino Caucus": a name alone says little in a search result.</summary>
    private static string TitleOf(GroupRow group) =>
        GroupWords.Of(group.Kind) is { } kind && !group.Name.EndsWith(kind, StringComparison.OrdinalIgnoreCase)
            ? $"{group.Name} {char.ToUpperInvariant(kind[0])}{kind[1..]}"
            : group.Name;
}
