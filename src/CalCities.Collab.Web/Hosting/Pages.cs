using CalCities.Collab.Contributions;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Security;
using CalCities.Collab.Settings;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection.Extensions;
using MudBlazor.Services;

namespace CalCities.Collab.Hosting;

/// <summary>The pages: Blazor with interactive server rendering, MudBlazor, and the security that all of HTTP passes.</summary>
public static class Pages
{
    /// <summary>Wi-Fi that blinks drops a whole room at once; each kept circuit costs up to 400 KiB, so this many cost 0.4 GB.</summary>
    public const int MaxRetainedCircuits = 1_000;

    /// <summary>
    /// A page pings every 15 seconds. With SignalR's default of 30, a slow device that is busy for 15 with an assembly's roll is cut off.
    /// </summary>
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(60);

    /// <summary>Adds the pages, what they may be asked by whom (Security) and the demonstration's switch.</summary>
    public static void AddPages(this WebApplicationBuilder builder)
    {
        // Also unpublished and in Production: without it blazor.web.js and MudBlazor's files answer 500.
        builder.WebHost.UseStaticWebAssets();
        // Unpublished, the framework would look for edits at each request, and send the files uncompressed and not to be cached.
        builder.Configuration["ReloadStaticAssetsAtRuntime"] ??= "false";
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(Demonstration.Of(builder.Configuration));
        builder.AddSecurity();
        builder.Services.AddRazorComponents().AddInteractiveServerComponents(circuits =>
        {
            circuits.DetailedErrors = false;
            circuits.DisconnectedCircuitMaxRetained = MaxRetainedCircuits;
            circuits.DisconnectedCircuitRetentionPeriod = TimeSpan.FromMinutes(3);
        }).AddHubOptions(hub => hub.ClientTimeoutInterval = LongestSilence);
        BlazorInternals.SerializeArgumentsByType(builder.Services);
        builder.Services.AddMudServices(mud =>
        {
            mud.SnackbarConfiguration.PositionClass = MudBlazor.Defaults.Classes.Position.BottomCenter;
            mud.SnackbarConfiguration.ShowTransitionDuration = 0;
            mud.SnackbarConfiguration.HideTransitionDuration = 0;
        });
        builder.Services.AddPageCompression();
        builder.Services.AddSingleton(PageLibraries.Rights);
        builder.Services.AddSingleton<RightsGate>();
        builder.Services.AddSingleton<WaitingPage>();
        builder.Services.AddSingleton<OpenCircuits>();
        builder.Services.AddScoped<FailedCalls>();
        builder.Services.AddScoped<CircuitHandler, CircuitCap>();
    }

    /// <summary>Puts the middleware in its order and maps pages and static files. Other endpoints may be mapped before or after.</summary>
    public static void MapPages(this WebApplication app)
    {
        app.UseSecurity();
        app.UseDemoFileNames();
        app.UseExceptionHandler("/error", createScopeForErrors: true);
        app.UseStatusCodePagesWithReExecute("/not-found", createScopeForStatusCodePages: true);
        app.Use(AnswerPlainly);
        // Here, not at the start where the host would put it: an error page is found by routing again.
        app.UseRouting();
        app.Use(app.Services.GetRequiredService<WaitingPage>().Pass);
        app.UsePageCompression();
        app.UseAuthentication();
        // Pages' [Authorize] is for the router inside a circuit; who may ask for which address, the rights table says.
        app.UseAuthorization();
        app.Use(app.Services.GetRequiredService<RightsGate>().Pass);
        app.Use(FormLimits.Pass);
        app.UseAntiforgery();
        app.Use(RefuseExpiredForm);
        CircuitCompression.Use(app);
        app.MapStaticAssets();
        app.MapRazorComponents<App>()
            .AddAdditionalAssemblies([.. PageLibraries.All])
            .AddInteractiveServerRenderMode(circuits =>
            {
                circuits.ContentSecurityFrameAncestorsPolicy = null;
                circuits.DisableWebSocketCompression = true;
            });
    }

    /// <summary>Only who looks for a page that isn't there gets a page; a program gets the bare status.</summary>
    private static async Task AnswerPlainly(HttpContext http, RequestDelegate next)
    {
        var looks = HttpMethods.IsGet(http.Request.Method)
            && http.Request.Headers.Accept.Any(accept => accept?.Contains("text/html", StringComparison.OrdinalIgnoreCase) == true);
        await next(http);
        var response = http.Response;
        if ((!looks || response.StatusCode != StatusCodes.Status404NotFound) && http.Features.Get<IStatusCodePagesFeature>() is { } pages)
            pages.Enabled = false;
    }

    /// <summary>UseAntiforgery only notes a bad token, and a generated endpoint would throw when it reads the form.</summary>
    private static Task RefuseExpiredForm(HttpContext http, RequestDelegate next)
    {
        if (http.Features.Get<IAntiforgeryValidationFeature>() is not { IsValid: false })
            return next(http);
        return FormLimits.Refuse(http, StatusCodes.Status400BadRequest,
            "This form expired, so it was not submitted. Go back, reload the page and send it again.");
    }
}
