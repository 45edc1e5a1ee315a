using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Today;

internal static class SetupEndpoints
{
    public static void MapSetup(this WebApplication app) =>
        app.MapPost("/admin/league", async (IFormCollection _, IDoor door, IGrainFactory grains, CancellationToken cancel) =>
        {
            var position = await new LeagueFounding(door).Run(cancel);
            await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(position);
            return Results.LocalRedirect("/admin/setup");
        });
}
