namespace CalCities.Collab.Groups;

internal static class GroupHosting
{
    /// <summary>Needs AddCatchingUp before it.</summary>
    public static void AddGroups(this IHostApplicationBuilder builder) => builder.Services.AddHostedService<LeagueUpgrade>();
}
