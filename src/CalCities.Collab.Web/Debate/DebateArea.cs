using CalCities.Collab.Threads;

namespace CalCities.Collab;

/// <summary>Threads, the open-meeting guard, and the policy library that debates cite.</summary>
internal static class DebateArea
{
    public static void AddDebate(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<PassageReader>().AddSingleton<DiscussedPassages>();
    }

    public static void MapDebate(this WebApplication app)
    {
        app.MapAttachments();
        app.MapUnread();
    }
}
