using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Scalar.AspNetCore;

namespace CalCities.Collab.Api.V1;

/// <summary>The hub for programs over plain HTTP: /api/v1, what it says of itself, and the tokens by which programs come in.</summary>
public static class ApiHosting
{
    private const string Document = "openapi";

    public static void AddApi(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, TokenSignIn>(SignedIn.TokenScheme, null);
        services.ConfigureAll<CookieAuthenticationOptions>(cookie => cookie.ForwardDefaultSelector = TokenSignIn.SchemeFor);
        services.AddSingleton<AskingProgram>();
        // A program at the live hub may name its token in the address, which the host's own request log would print.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Warning);
        services.AddOpenApi(Document, document =>
        {
            // Programs were written against this version, and many of their code generators can't read a later one.
            document.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
            document.ShouldInclude = asked => asked.RelativePath?.StartsWith("api/v1/", StringComparison.Ordinal) == true;
            document.AddDocumentTransformer(Describe);
        });
    }

    private static Task Describe(OpenApiDocument described, OpenApiDocumentTransformerContext context, CancellationToken cancel)
    {
        described.Info = new OpenApiInfo
        {
            Title = "CalCities Collab for programs",
            Version = "1",
            Description = "Reads threads, bills, groups, meetings, hearings, positions, letters and alerts as you may see them, "
                + "and sends commands as you. "
                + "Create a token on your page /me/tokens and send it with every request as \"Authorization: Bearer cct.…\". "
                + "For what happens live, follow /hubs/live (SignalR) with the same token.",
        };
        described.Components ??= new OpenApiComponents();
        described.Components.SecuritySchemes ??= new Dictionary<string, IOpenApiSecurityScheme>(StringComparer.Ordinal);
        described.Components.SecuritySchemes["token"] = new OpenApiSecurityScheme { Type = SecuritySchemeType.Http, Scheme = "bearer", Description = "A token from /me/tokens." };
        described.Security = [new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference("token", described)] = [] }];
        described.Servers?.Clear();
        return Task.CompletedTask;
    }

    public static void MapApi(this WebApplication app)
    {
        var v1 = app.MapGroup("/api/v1").AddEndpointFilter<RouteGroupBuilder, OfOneProgram>().DisableAntiforgery()
            .ProducesProblem(StatusCodes.Status401Unauthorized).ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status429TooManyRequests).ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        v1.MapMe();
        v1.MapThreads();
        v1.MapDebates();
        v1.MapBills();
        v1.MapSearchOfApi();
        v1.MapReferralsOfApi();
        v1.MapGroups();
        v1.MapMeetingsOfApi();
        v1.MapHearingsOfApi();
        v1.MapPositionsOfApi();
        v1.MapLettersOfApi();
        v1.MapAlertsOfApi();
        v1.MapBillLists();
        app.MapOpenApi("/api/v1/{documentName}.json");
        // Its script and fonts are its own, from this host, under the hub's policy; what would call other hosts is off.
        app.MapScalarApiReference("/api/reference", (page, http) =>
        {
            page.WithTitle("CalCities Collab for programs").AddDocument(Document, routePattern: "/api/v1/{documentName}.json")
                .WithNonce(http.CspNonce()).DisableDefaultFonts().DisableAgent().DisableMcp().DisableTelemetry();
            page.ShowDeveloperTools = DeveloperToolsVisibility.Never;
        });
    }

    /// <summary>Describes an address that <see cref="Versioned"/> answers.</summary>
    internal static RouteHandlerBuilder ProducesVersioned<TAnswer>(this RouteHandlerBuilder one) =>
        one.Produces<TAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound);

    /// <summary>What a list's "limit" asks for; null for what is none.</summary>
    internal static int? LimitOf(int? asked) => asked switch { null => 50, >= 1 and <= 100 => asked, _ => null };

    /// <summary>The one filter of all hosts' requests: an endpoint filter is made anew for each endpoint, its counts must not be.</summary>
    private sealed class OfOneProgram(AskingProgram asking) : IEndpointFilter
    {
        public ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) => asking.InvokeAsync(context, next);
    }
}
