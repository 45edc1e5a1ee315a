using System.Collections.Immutable;
using CalCities.Collab.Library;

namespace CalCities.Collab.Demo;

/// <summary>Short stand-ins for the league's documents, in the order in which they are added.</summary>
internal static class DemoLibrary
{
    private const string Bylaws = """
        # Membership
        Any California city may join by paying its dues. Its officials are then members.
        # General Assembly
        Each member city has one vote, cast by a delegate whom its council names.
        # Board of Directors
        The Board decides the league’s positions between meetings of the General Assembly.
        A position on a statewide ballot measure needs two thirds of the directors present.
        # Policy committees
        Each division appoints two members to each committee, each department and caucus one, and the president up to sixteen.
        Elected officials must be the majority of each committee.
        """;

    private const string Events = """
        # Conduct
        Argue with ideas, not with people. Whoever presides may ask anyone who harasses others to leave.
        # Access
        Tell the clerk early if you need captions, an interpreter or another accommodation.
        # Open meetings
        Agendas are posted 72 hours ahead. Don’t discuss your own city’s business here with a majority of your council.
        """;

    private const string Summary = "Summary of Existing Policy and Guiding Principles";

    public static ImmutableArray<(DocumentId Id, DocumentCommand.AddEdition Edition)> All { get; } =
    [
        (new("bylaws"), new(new(1, Shelf.Bylaws, "Bylaws", new(2022, 9, 9)), Bylaws)),
        (new("events"), new(new(1, Shelf.EventPolicies, "Event and Meeting Policies", new(2024, 2, 23)), Events)),
        (new("policy"), new(new(1, Shelf.StandingPolicies, Summary, new(2022, 5, 13)), Policy("notified"))),
        (new("policy"), new(new(2, Shelf.StandingPolicies, Summary, new(2024, 5, 10)), Policy("heard in public"))),
    ];

    private static string Policy(string neighbors) => $"""
        # Community Services
        Funding for shelter and services should be ongoing, and reach cities of every size.
        State agencies should work with cities to resolve encampments on state land.
        # Environmental Quality
        Neighbors should be {neighbors} before a landfill is permitted.
        State targets for water supply should allow for differences between regions.
        # Governance, Transparency, and Labor Relations
        Advisory bodies should be free to meet remotely as long as the public can take part.
        # Housing, Community, and Economic Development
        Cities should set the building standards that local climate and geology require.
        # Public Safety
        Cities should decide how their emergency services are organized.
        # Revenue and Taxation
        Cities should get the information they need to collect local taxes.
        # Transportation, Communications, and Public Works
        Local streets need funding that keeps pace with their cost.
        """;
}
