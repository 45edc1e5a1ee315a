using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Articles;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Demo;

/// <summary>The demonstration's public pages. They are written for it: none of this is the league's own word.</summary>
internal static class DemoArticles
{
    public static readonly ArticleId Homelessness = new("2026-homelessness");

    public static ImmutableArray<(ArticleId Id, ArticleText Text)> All { get; } =
    [
        Page(StandingPage.Mission,
            "The league is California’s cities, working together since 1898. City officials set its course, and its staff carry that to " +
            "the Legislature, the agencies and the courts.",
            "# Mission", "Keep decisions about a city with the people who live there, and give their officials the means to decide well.",
            "# Vision", "No state law that touches cities is written without them.",
            "# What we believe",
            "- The government you can walk to is the one you can hold to account.\n- Public business belongs in public.\n" +
            "- A new duty needs the money to carry it out.\n- Cities differ, and good law leaves room for that."),
        Page(StandingPage.Membership,
            "Your city pays the dues. Every council member and staff member can then take part.",
            "# What you get",
            "- **A say.** Sit on a [policy committee](/league?kind=committees). Your city also has a vote in the General Assembly.\n" +
            "- **Early warning.** Follow a bill and hear when it changes or is set for a hearing.\n" +
            "- **A head start.** Turn a sample into [your city’s letter](/advocacy) in minutes.\n" +
            "- **Colleagues.** Ask people who have already solved your problem.",
            "# Is it worth the dues?", "[See the results](/delivers), with the losses counted beside the wins."),
        Page(StandingPage.Fppc,
            "A nonprofit that is partly funded by local agencies must report certain campaign spending, and post those reports on its " +
            "own website. A filing stays here even after it is amended.",
            "This demonstration makes up no filings. To try posting one, sign in as league staff."),
        Page("coastal-cities-group",
            "Cities in the coastal zone share a second planning authority, the Coastal Commission. Here they compare notes on permits, " +
            "sea level rise and public access. Six regions each have two seats on the group’s Leadership Committee."),
        Page("rural-city-information-exchange",
            "In a small city, one person often does three jobs. Members suggest the topics, and whoever has tried something tells " +
            "the others how it went."),

        Priority("2026-housing", 1, "Build homes, and plan them locally",
            "Help cities plan for more housing, and let them set standards that fit their land.", "AB306", "AB2002"),
        Priority(Homelessness.Value, 2, "Fund a lasting answer to homelessness",
            "Shelter and services need money that cities can count on from one year to the next."),
        Priority("2026-climate", 3, "Prepare for fire, flood and drought",
            "Secure water supplies, and protect neighborhoods before disaster strikes.", "SB72", "SB594"),
        Priority("2025-revenue", 1, "Protect local revenue", "Cities should be able to collect what voters approved.", "SB346", "SB63"),
        Priority("2025-land-use", 2, "Keep land use decisions local", "State goals should respect adopted local plans.", "SB79", "AB648"),

        Story("applications-are-open", ArticleKind.News, "Policy committees are taking applications",
            "Seven committees have open seats, and one form reaches everyone who appoints.",
            "You don’t need to be an expert. Committees need people who know what a bill would do in their own city.",
            "Expect about three meetings a year. [Apply now](/apply), and you will hear at each step."),
        Story("short-term-rentals", ArticleKind.News, "Short-term rental bill becomes law",
            "SB 346 helps cities find the rentals that owe them lodging tax.",
            "A city can now require booking platforms to report the addresses of rentals within its limits. It must adopt an " +
            "ordinance first, so talk to your city attorney.", "[See the year’s other results](/delivers)."),
        Story("a-letter-that-gets-read", ArticleKind.Magazine, "How to write a letter that gets read",
            "Three habits that get your city named in a committee’s analysis.",
            "# Be early", "An analysis is finished days before the hearing. A late letter is filed, but not listed.",
            "# Bring one local fact", "A cost, a street or a count of homes tells a legislator what no one else can.",
            "# Name the version", "Bills change. Say which text you read, and write again when it is amended."),

        Contact("Membership and accounts", "Dues, an invitation to this hub, or a wrong name.", "Member Services", "members", "0101"),
        Contact("Bills and letters", "What a bill means and how to weigh in.", "Legislative Affairs", "bills", "0102"),
        Contact("Committees and meetings", "Appointments, agendas and accommodations.", "Office of the Clerk", "clerk", "0103"),
        Contact("Bylaws and FPPC filings", "The league’s own rules and disclosures.", "General Counsel", "counsel", "0104"),
    ];

    private static (ArticleId, ArticleText) Page(StandingPage page, params string[] paragraphs) =>
        (page.Id, page.AtFirst with { Body = string.Join("\n\n", paragraphs) });

    private static (ArticleId, ArticleText) Page(string slug, string body)
    {
        var (group, name, kind, scope) = League.Groups.Single(known => known.Group.Value == slug);
        return Page(StandingPage.Of(new(group, name, kind, scope, 0)), body);
    }

    private static (ArticleId, ArticleText) Priority(string id, int rank, string title, string summary, params string[] bills)
    {
        var priority = new Priority(int.Parse(id[..4], CultureInfo.InvariantCulture), rank, [.. bills.Select(DemoPositions.Bill)]);
        return (new(id), new(ArticleKind.Priority, title, summary, "", priority, null));
    }

    private static (ArticleId, ArticleText) Story(string id, ArticleKind kind, string title, string summary, params string[] paragraphs) =>
        (new(id), new(kind, title, summary, string.Join("\n\n", paragraphs), null, null));

    private static (ArticleId, ArticleText) Contact(string title, string summary, string office, string name, string line) =>
        (new($"contact.{name}"), new(ArticleKind.Contact, title, summary, "", null, new(office, $"916-555-{line}", $"{name}@example.org")));
}
