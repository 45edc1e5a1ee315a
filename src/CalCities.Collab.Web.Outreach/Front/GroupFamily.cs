using CalCities.Collab.Groups;

namespace CalCities.Collab.Front;

/// <summary>The groups of one kind as the public meets them. Other kinds have no public page.</summary>
public sealed record GroupFamily(GroupKind Kind, string Slug, string Title, string Summary)
{
    public static ImmutableArray<GroupFamily> All { get; } =
    [
        new(GroupKind.PolicyCommittee, "committees", "Policy committees", "Debate bills and recommend positions to the Board."),
        new(GroupKind.Division, "divisions", "Regional divisions", "Meet the officials and legislators of your region."),
        new(GroupKind.Department, "departments", "Departments", "Learn from people who do your job in other cities."),
        new(GroupKind.Caucus, "caucuses", "Caucuses",
            "Connect with officials who share your background or support your community."),
        new(GroupKind.Exchange, "exchanges", "Coastal and rural cities", "Work with cities that face the same challenges as yours."),
        new(GroupKind.Board, "board", "Board of Directors", "Adopts the league’s priorities and positions."),
        new(GroupKind.GeneralAssembly, "assembly", "General Assembly", "Each member city gets one vote at the Annual Conference."),
    ];

    public string Address => $"/league?kind={Slug}";

    public static GroupFamily? Of(GroupKind kind) => All.FirstOrDefault(family => family.Kind == kind);
}
