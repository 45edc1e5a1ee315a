namespace CalCities.Collab.SavedSearches;

internal static class SavedSearchHosting
{
    public static void AddSavedSearches(this WebApplicationBuilder builder) => builder.Services.AddHostedService<SavedSearchChecker>();
}
