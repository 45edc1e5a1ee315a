using CalCities.Collab.Hosting;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Mvc;

namespace CalCities.Collab.Demo;

/// <summary>In a demonstration, a visitor signs in as a persona, without a secret.</summary>
public static class PersonaSignIn
{
    public static void MapPersonaSignIn(this WebApplication app) => app.MapPost("/signin/demo", SignIn);

    private static async Task<IResult> SignIn(HttpContext http, Demonstration demonstration, IGrainFactory grains, IAudit audit,
        [FromForm] string? persona, [FromForm] string? tour, [FromForm] string? returnUrl)
    {
        if (!demonstration.IsOn || Personas.Find(persona) is not { } found)
            return new RefusalResult("This hub has no such persona. Go back and choose one from the list.",
                StatusCodes.Status404NotFound);
        var credential = await grains.GetGrain<IAccessGrain>(found.Slug).Begin(Device.Of(http.Request), "persona");
        await audit.Note(found.Slug, "signed in", $"by persona, {Device.Of(http.Request)}");
        var user = SignedIn.Principal(new Caller(new MemberId(found.Slug), credential), found.DisplayName);
        if (http.RequestServices.GetService<DemoArrival>() is { } arrival)
        {
            await arrival.Calm(new(found.Slug), http.RequestAborted);
            if (Tour.All.FirstOrDefault(one => one.Id == tour && one.Persona == found.Slug) is { } guided)
            {
                (var taken, returnUrl) = await arrival.Begin(guided, http.RequestAborted);
                user.Identities.Single().AddClaim(taken.ToClaim());
            }
            else
            {
                await arrival.EndTour(http.RequestAborted);
            }
        }

        await http.SignInAsync(user, new AuthenticationProperties { IsPersistent = false });
        return Results.LocalRedirect(SignInEndpoints.Local(returnUrl));
    }
}
