using CalCities.Collab.Inbox;
using CalCities.Collab.Sessions;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Mvc;

namespace CalCities.Collab.Accounts;

/// <summary>Sets up accounts and the ways to sign in to them.</summary>
public static class AccountsEndpoints
{
    /// <summary>Accounts of one's own, beside the demonstration's personas. Needs AddCluster and AddSignIn.</summary>
    public static void AddAccountPages(this WebApplicationBuilder builder)
    {
        builder.AddAccounts();
        builder.AddPasskeys();
        builder.AddSignOn();
        builder.Services.AddScoped<SignOnLinks>();
        builder.Services.AddSingleton<SignInLimits>();
        builder.Services.AddSingleton<Invitations>();
        builder.Services.AddSingleton<Invitees>();
        builder.Services.AddSingleton<SignOuts>();
        builder.Services.AddSingleton<LinkRequests>().AddSingleton<DiscreetNotices>();
        builder.Services.AddHostedService(services => services.GetRequiredService<LinkRequests>());
        builder.Services.AddHostedService<FirstAdmin>();
    }

    public static void MapAccounts(this WebApplication app)
    {
        app.MapWaysIn();
        app.MapSignOn();

        app.MapPost("/me/passkeys/options", async (HttpContext http, Passkeys passkeys, [FromForm] string? name) =>
            Results.Text(await passkeys.AskToAdd(http, http.User.Caller().Member, http.User.Identity!.Name ?? ""), "application/json"));

        app.MapPost("/me/passkeys", async (HttpContext http, Passkeys passkeys, IGrainFactory grains, IAudit audit, [FromForm] string? challenge, [FromForm] string? credential, [FromForm] string? name) =>
        {
            var member = http.User.Caller().Member;
            if (await Entrance.ValidateMore(grains, http.User.Caller()) is { } refusal)
                return Results.LocalRedirect($"/me?problem={refusal.Code}");
            if (!await passkeys.Add(http, member, challenge, credential, name ?? ""))
                return Results.LocalRedirect($"/me?problem={SignInRefusals.PasskeyNotKept.Code}");
            await audit.Note(member.Value, "passkey added", Device.Of(http.Request));
            return Results.LocalRedirect("/me?done=passkey-added");
        });
    }
}
