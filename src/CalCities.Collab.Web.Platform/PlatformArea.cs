using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Papers;

namespace CalCities.Collab;

/// <summary>What every other area builds on.</summary>
public static class PlatformArea
{
    public static void AddPlatform(this WebApplicationBuilder builder)
    {
        builder.AddMail();   // the outbox and its sender
        builder.Services.PostConfigure<MailSettings>(mail => MailLinks.WithHubAddress(mail, builder.Configuration));
        builder.AddLive();   // the views that pages and requests share
        builder.Services.AddSingleton<PaperPress>();
    }
}
