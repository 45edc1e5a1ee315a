using CalCities.Collab.Security;

namespace CalCities.Collab.Roadmaps;

/// <summary>Anyone may read the roadmap.</summary>
internal sealed class RoadmapPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /roadmap"),
    ];
}
