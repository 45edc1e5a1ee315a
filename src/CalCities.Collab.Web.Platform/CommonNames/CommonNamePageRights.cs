using CalCities.Collab.Security;

namespace CalCities.Collab.CommonNames;

/// <summary>Every member may read the list; its decider says who may edit it.</summary>
internal sealed class CommonNamePageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.Everyone, WebRefusals.NotFound, "page /admin/common-names")];
}
