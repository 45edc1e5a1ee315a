using CalCities.Collab.Briefings;
using CalCities.Collab.Filings;
using CalCities.Collab.Front;
using CalCities.Collab.Weekly;

namespace CalCities.Collab;

/// <summary>Briefings, articles, filings, the weekly email and the public pages.</summary>
public static class OutreachArea
{
    public static void AddOutreach(this WebApplicationBuilder builder)
    {
        builder.AddBriefings();
        builder.Services.AddLeagueWeek().AddWeeklyMail();
        builder.Services.AddSingleton<PublicRecord>();
    }

    public static void MapOutreach(this WebApplication app)
    {
        app.MapBriefings();
        app.MapFront();
        app.MapFilings();
    }
}
