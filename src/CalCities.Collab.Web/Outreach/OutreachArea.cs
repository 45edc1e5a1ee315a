using CalCities.Collab.Briefings;
using CalCities.Collab.Filings;
using CalCities.Collab.Front;

namespace CalCities.Collab;

/// <summary>Briefings, articles, filings and the public pages.</summary>
internal static class OutreachArea
{
    public static void AddOutreach(this WebApplicationBuilder builder)
    {
        builder.AddBriefings();
        builder.Services.AddSingleton<PublicRecord>();
    }

    public static void MapOutreach(this WebApplication app)
    {
        app.MapBriefings();
        app.MapFront();
        app.MapFilings();
    }
}
