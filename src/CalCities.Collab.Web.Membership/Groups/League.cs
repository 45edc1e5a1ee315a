namespace CalCities.Collab.Groups;

/// <summary>A body of the league as a new hub founds it.</summary>
public sealed record LeagueGroup(GroupId Group, string Name, GroupKind Kind, string Scope)
{
    public Eligibility? Eligibility { get; init; }
}

/// <summary>The league's real structure (docs/domain/league.md): facts, told in our own words.</summary>
public static class League
{
    public static ImmutableArray<LeagueGroup> Groups { get; } =
    [
        Committee("cs", "Community Services", "Homelessness, child care, parks and libraries, emergency preparation, arts and human services."),
        Committee("eq", "Environmental Quality", "Air and water, solid waste and recycling, hazardous materials, the coast, utilities and wildfire."),
        Committee("gtlr", "Governance, Transparency, and Labor Relations", "Open government, elections, pensions, workers' compensation and other labor matters."),
        Committee("hced", "Housing, Community, and Economic Development", "General plans and zoning, housing, land use, development fees and economic development."),
        Committee("ps", "Public Safety", "Police, fire and life safety, emergency communications and medical services."),
        Committee("rt", "Revenue and Taxation", "City revenue, state and federal funds, taxes and finance."),
        Committee("tcpw", "Transportation, Communications, and Public Works", "Streets and transit, broadband and cable, public works and contracting."),
        Division("Central Valley", "Brings together cities from Stockton to Merced and the foothills."),
        Division("Channel Counties", "Covers the cities of San Luis Obispo, Santa Barbara and Ventura counties."),
        Division("Desert-Mountain", "Links high desert and mountain cities, from Mammoth Lakes to Needles."),
        Division("East Bay", "Speaks for the cities of Alameda and Contra Costa counties."),
        Division("Imperial County", "Represents the Imperial Valley, from the Salton Sea to the Mexican border."),
        Division("Inland Empire", "Serves the San Bernardino Valley, from Chino Hills to Yucaipa."),
        Division("Los Angeles County", "The largest division, with cities from the Antelope Valley to Catalina Island."),
        Division("Monterey Bay", "Unites the cities of Santa Cruz, Monterey and San Benito counties."),
        Division("North Bay", "Represents cities in Marin, Sonoma, Napa and Solano counties."),
        Division("Orange County", "Connects city officials across the county, from La Habra to San Clemente."),
        Division("Peninsula", "Spans San Francisco, the Peninsula and Silicon Valley, south to Gilroy."),
        Division("Redwood Empire", "Gives the North Coast and Lake County a voice in Sacramento."),
        Division("Riverside County", "Stretches from Corona through the Coachella Valley to the Colorado River."),
        Division("Sacramento Valley", "Reaches from the capital region to Lake Tahoe and the Oregon border."),
        Division("San Diego County", "Convenes the county’s cities, from Oceanside to Imperial Beach."),
        Division("South San Joaquin Valley", "Represents farm towns and growing cities from Chowchilla to Bakersfield."),
        // Nine departments stand in the league's own pages; the tenth is not found in a source and is to be verified
        // (docs/domain/league.md).
        Department("City Attorneys", "City attorneys keep each other current on court decisions and new municipal law.",
            "City Attorney"),
        Department("City Clerks", "Clerks compare notes on elections, public records and council meetings.",
            "City Clerk"),
        Department("City Managers", "Managers and their deputies work through the challenges of running a city.",
            "City Manager, City Administrator, Assistant to the City Manager"),
        Department("Community Services Directors", "The people who run parks, recreation, libraries and senior programs share what works.",
            "Community Services Director, Parks and Recreation Director, Recreation Director, Library Director, City Librarian"),
        Department("Fire Chiefs", "Chiefs advise the league on wildfire, emergency medical services and mutual aid.",
            "Fire Chief, Fire Marshal"),
        Department("Fiscal Officers", "Finance directors and treasurers trade advice on budgets, debt and pension costs.",
            "Finance Director, Finance Manager, Chief Financial Officer, City Treasurer, Treasurer, Administrative Services Director"),
        Department("Mayors and Council Members", "Elected officials learn the job from each other, from a first meeting to a final term.",
            "Mayor, Vice Mayor, Mayor Pro Tem, Mayor Pro Tempore, Council Member, Councilmember, Councilman, Councilwoman, " +
            "City Council Member, City Councilmember, Council President"),
        Department("Personnel and Employee Relations", "Human resources leaders discuss hiring, bargaining and changes in employment law.",
            "Human Resources Director, Human Resources Manager, Personnel Director, Labor Relations Manager, Risk Manager"),
        Department("Planning and Community Development",
            "Planners work out what new housing and land use laws mean at the permit counter.",
            "Community Development Director, Planning Director, Planning Manager, City Planner, Planner, Planning Commissioner"),
        Department("Public Works", "Directors and city engineers share better ways to build and maintain streets, pipes and facilities.",
            "Public Works Director, City Engineer, Utilities Director"),
        Caucus("African American", "Supports Black city leaders and brings their communities’ priorities to the league."),
        Caucus("Asian Pacific Islander", "Connects and mentors Asian American and Pacific Islander officials across the state."),
        Caucus("LGBTQ", "Brings LGBTQ officials and allies together to work for equal treatment in every city."),
        Caucus("Latino", "Develops Latino leaders and speaks up on issues that matter to Latino residents."),
        Caucus("Women's", "Helps women lead in city government, through mentoring and a statewide network."),
        Named(GroupKind.Exchange, "Coastal Cities Group",
            "Coastal cities work together on sea level rise, land use and their dealings with the Coastal Commission.",
            new(CoastalZone.Cities, [])),
        Named(GroupKind.Exchange, "Rural City Information Exchange",
            "Small and rural cities swap practical ideas for getting big jobs done with a small staff."),
        Region("North Coast", "Represents coastal cities in Del Norte, Humboldt and Mendocino counties."),
        Region("North Central Coast", "Represents the Bay Area’s cities on the ocean, south to Half Moon Bay."),
        Region("Central Coast", "Represents coastal cities from Santa Cruz to Grover Beach."),
        Region("South Central Coast", "Represents coastal cities from Santa Barbara County to Malibu."),
        Region("South Coast", "Represents coastal cities from Los Angeles to San Clemente."),
        Region("San Diego", "Represents coastal cities from Oceanside to the Mexican border."),
        Named(GroupKind.ResolutionsCommittee, "General Resolutions Committee",
            "Reviews the resolutions that cities propose before the General Assembly votes on them."),
        Named(GroupKind.GeneralAssembly, "General Assembly",
            "Each member city sends a delegate to vote on resolutions at the Annual Conference."),
        Named(GroupKind.Board, "Board", "Sets the league’s priorities and decides its positions, with advice from the policy committees."),
    ];

    /// <summary>How many seats of each body who appoints (docs/domain/league.md: committees of 63 at most, a Board of 57, a General Resolutions Committee of 48 at most).</summary>
    public static ImmutableArray<(GroupId Group, Appointer By, int Seats)> Allotments { get; } =
    [
        .. from committee in Of(GroupKind.PolicyCommittee)
           from seats in Each(GroupKind.Division, 2).Concat(Each(GroupKind.Department, 1)).Concat(Each(GroupKind.Caucus, 1)).Append((By: Appointer.President, Seats: 16))
           select (committee, seats.By, seats.Seats),
        .. from seats in Each(GroupKind.Division, 1).Concat(Each(GroupKind.Department, 1)).Concat(Each(GroupKind.Caucus, 1))
               .Concat([(By: Appointer.Officers, Seats: 4), (By: Appointer.AtLarge, Seats: 12), (By: Appointer.TenLargest, Seats: 10)])
           select (new GroupId("board"), seats.By, seats.Seats),
        .. from seats in Each(GroupKind.Division, 1).Concat(Each(GroupKind.Department, 1)).Concat(Each(GroupKind.Caucus, 1)).Concat(Each(GroupKind.PolicyCommittee, 1)).Append((By: Appointer.President, Seats: 10))
           select (new GroupId("general-resolutions-committee"), seats.By, seats.Seats),
        .. from seats in Each(GroupKind.Region, 2)
           select (new GroupId("coastal-cities-group"), seats.By, seats.Seats),
        .. from city in CityList.All
           where city.IsMember
           select (GroupId.Assembly, Appointer.Of(city.City), 1),
    ];

    private static IEnumerable<GroupId> Of(GroupKind kind) => Groups.Where(group => group.Kind == kind).Select(group => group.Group);

    private static IEnumerable<(Appointer By, int Seats)> Each(GroupKind kind, int seats) => Of(kind).Select(group => (new Appointer(group.Value), seats));

    private static LeagueGroup Committee(string slug, string name, string scope) => new(new(slug), name, GroupKind.PolicyCommittee, scope);

    private static LeagueGroup Division(string name, string scope) => Named(GroupKind.Division, name, scope);

    private static LeagueGroup Department(string name, string scope, string titles) =>
        Named(GroupKind.Department, name, scope, new([], [.. titles.Split(", ")]));

    private static LeagueGroup Caucus(string name, string scope) => Named(GroupKind.Caucus, name, scope);

    private static LeagueGroup Region(string name, string scope) => Named(GroupKind.Region, name, scope);

    private static LeagueGroup Named(GroupKind kind, string name, string scope, Eligibility? eligibility = null) =>
        new(new(Slug(name)), name, kind, scope) { Eligibility = eligibility };

    /// <summary>The name in kebab case: "Women's" is "womens", "Los Angeles County" is "los-angeles-county".</summary>
    private static string Slug(string name) => name.Replace("'", "", StringComparison.Ordinal).Replace(' ', '-').ToLowerInvariant();
}
