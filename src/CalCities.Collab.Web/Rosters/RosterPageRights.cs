using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Rosters;

/// <summary>Who may answer a preview's questions, match its columns and download the template.</summary>
internal sealed class RosterPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", RosterRights.Keep.May, RosterRefusals.OnlyStaff,
            "POST /admin/rosters/answer", "POST /admin/rosters/columns", "GET /admin/rosters/template"),
    ];
}
