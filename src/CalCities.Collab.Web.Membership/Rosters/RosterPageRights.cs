namespace CalCities.Collab.Rosters;

/// <summary>Who may import and export rosters.</summary>
internal sealed class RosterPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", RosterRights.Manage.May, RosterRefusals.OnlyStaff, "GET /admin/rosters/template"),
        new("any", ActorKinds.Staff | ActorKinds.Admin, RosterRefusals.OnlyStaff,
            "page /admin/rosters", "GET /admin/rosters/export"),
    ];
}
