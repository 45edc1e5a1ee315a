using System.Collections.Immutable;
using CalCities.Collab.Mail;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Inbox;

/// <summary>Mails of the inbox, and the forms by which one chooses them.</summary>
internal static class InboxEndpoints
{
    /// <summary>Mails what stands in inboxes, where settings say from where and with which links (Mail). After AddAccountPages and AddLive.</summary>
    public static void AddInbox(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<StopLinks>();
        builder.Services.AddSingleton<MailLinks>();
        builder.AddInboxMailer<NoticeOutbox>();
        builder.Services.AddSingleton<IMailSource, InboxMailSource>().AddSingleton<MailedNotices>();
        builder.Services.AddSingleton<IMailWriter, NoticeMailWriter>().AddSingleton<IMailWriter, DigestMailWriter>();
    }

    public static void MapInbox(this WebApplication app)
    {
        app.Lifetime.ApplicationStarted.Register(() =>
        {
            if (app.Services.GetRequiredService<IOptions<MailSettings>>().Value.IsSet)
                Console.WriteLine(app.Services.GetRequiredService<MailLinks>().Sentence);
        });

        app.MapPost("/me/notices/keep", async (HttpContext http, IGrainFactory grains, [FromForm] IFormCollection form) =>
        {
            var ways = Enum.GetValues<InboxKind>().Select(kind => (kind, way: Read(form[$"way-{kind}"]))).Where(one => one.way is not null).ToImmutableDictionary(one => one.kind, one => one.way!.Value);
            var chosen = new MailChoices(ways, form["digest"] == "yes", Hour(form["digest-hour"]), Hour(form["quiet-from"]), Hour(form["quiet-until"]));
            return await grains.GetGrain<IInboxGrain>(http.User.Caller().Member.Value).Choose(chosen)
                ? Results.LocalRedirect("/me/notices?done=kept")
                : Results.LocalRedirect("/me/notices?problem=hours");

            static MailWay? Read(string? value) => Enum.TryParse<MailWay>(value, out var way) && Enum.IsDefined(way) ? way : null;
            static int Hour(string? value) => int.TryParse(value, System.Globalization.NumberStyles.None, System.Globalization.CultureInfo.InvariantCulture, out var hour) ? hour : -1;
        });

        // One address for both: a person who opens it is asked on a page, since programs open links too.
        app.MapGet($"{StopLinks.Path}{{token}}", (string token) => Results.LocalRedirect($"{StopLinks.Page}{token}"));

        // A mail program presses it for its reader without a cookie (RFC 8058); a person, on the page that the link opens. The secret in the address is all it needs.
        app.MapPost($"{StopLinks.Path}{{token}}", async (string token, string? from, StopLinks links, IGrainFactory grains) =>
        {
            if (links.Read(token) is not { } stop)
                return Results.NotFound();
            await grains.GetGrain<IInboxGrain>(stop.Member.Value).Stop(stop.Kind);
            // RFC 8058, 3.1: a mail program must not be redirected.
            return from == "page" ? Results.LocalRedirect($"{StopLinks.Page}{token}?done=stopped") : Results.Text("Stopped.");
        }).DisableAntiforgery();
    }
}
