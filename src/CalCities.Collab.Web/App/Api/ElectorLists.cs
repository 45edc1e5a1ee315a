using CalCities.Collab.Elections;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Api;

/// <summary>The event that opens a round lists everyone who may vote, which is the group's whole roster. Pages only count them.</summary>
internal static class ElectorLists
{
    public static bool AreHidden(Viewer? viewer, object? view, object? happened) =>
        happened is ElectionEvent.Opened && view is Election { Plan: { ByCity: false } plan }
        && (viewer is null || !SeatRights.SurelySeesAll(viewer.Standing, plan.Group));
}
