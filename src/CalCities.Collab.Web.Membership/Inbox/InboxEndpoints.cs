using System.Text;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.SignIn;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Inbox;

/// <summary>Mails of the inbox, and the address that stops them.</summary>
internal static class InboxEndpoints
{
    /// <summary>Mails what stands in inboxes, where settings say from where and with which links (Mail). After AddAccountPages and AddLive.</summary>
    public static void AddInbox(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<InboxReader>();
        builder.Services.AddSingleton<StopLinks>();
        builder.Services.AddSingleton<MailLinks>();
        builder.AddInboxMailer<NoticeOutbox>();
        builder.Services.AddSingleton<IMailSource, InboxMailSource>().AddSingleton<MailedNotices>();
        builder.Services.AddSingleton<IMailWriter, NoticeMailWriter>().AddSingleton<IMailWriter, DigestMailWriter>();
        builder.Services.AddSingleton<NoticeBatchWriter>().AddSingleton<IMailWriter>(all => all.GetRequiredService<NoticeBatchWriter>());
        builder.Services.AddSingleton<IMailWriter, AssistantMailWriter>();
        builder.Services.AddSingleton<MailAnswers>();
        builder.Services.AddSingleton<AnswerMailWriter>().AddSingleton<IMailWriter>(all => all.GetRequiredService<AnswerMailWriter>());
    }

    public static void MapInbox(this WebApplication app)
    {
        app.Lifetime.ApplicationStarted.Register(() =>
        {
            if (app.Services.GetRequiredService<IOptions<MailSettings>>().Value.IsSet)
                Console.WriteLine(app.Services.GetRequiredService<MailLinks>().Sentence);
        });

        // A header holds only ASCII.
        app.MapGet("/go", (string? to) => Results.LocalRedirect(Ascii.IsValid(to) ? SignInEndpoints.Local(to) : "/"));
        app.MapGet($"{DiscreetNotices.Path}{{token}}", (HttpContext http, string token, DiscreetNotices discreet) =>
            Results.LocalRedirect(SignInEndpoints.Local(discreet.Destination(http.User.Caller().Member, token))));

        // One address for both: a person who opens it is asked on a page, since programs open links too.
        app.MapGet($"{StopLinks.Path}{{token}}", (string token) => Results.LocalRedirect($"{StopLinks.Page}{token}"));

        // A mail program sends this for its reader, without a cookie (RFC 8058). The secret in the address is all it needs.
        app.MapPost($"{StopLinks.Path}{{token}}", async (string token, StopLinks links) =>
        {
            if (links.Read(token) is not { } stop)
                return Results.NotFound();
            // RFC 8058, 3.1: a mail program must not be redirected.
            return await links.Stop(stop) ? Results.Text("Stopped.") : Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        }).DisableAntiforgery();
    }
}
