using CalCities.Collab.Alerts;
using CalCities.Collab.Counts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Letters;
using CalCities.Collab.Mail;

namespace CalCities.Collab;

/// <summary>Letters, calls to action and vote counts.</summary>
public static class AdvocacyArea
{
    public static void AddAdvocacy(this WebApplicationBuilder builder) =>
        builder.Services.AddSingleton<INoticeEmails, AlertEmails>().AddSingleton<IMailWriter, AlertTestMailWriter>();

    public static void MapAdvocacy(this WebApplication app)
    {
        app.MapLetters();
        app.MapCounts();
    }
}
