using System.Net;
using System.Security.Claims;
using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Identity;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace CalCities.Collab.SignIn;

/// <summary>The league's own sign-on by OpenID Connect, where settings name one: SignIn:Oidc:Authority, ClientId, ClientSecret, and Name, which the button shows.</summary>
public sealed record SignOn(string Name)
{
    public const string Scheme = "sign-on";

    /// <summary>What a member's list of linked sign-ons calls this account at the provider.</summary>
    public string Label(string account) => $"{Name}: {account}";

    /// <summary>
    /// The provider under which a token's link is stored. Entra ID's guests have one of their own, because earlier releases linked them
    /// under the issuer by their address alone. No real issuer has a fragment.
    /// </summary>
    public static string ProviderOf(ClaimsPrincipal token)
    {
        var issuer = token.FindFirstValue("iss")!;
        return VerifiedAddress.IsGuest(token.FindFirstValue) ? $"{issuer}#guests" : issuer;
    }
}

internal static class SignOnHosting
{
    /// <summary>What links of the first release have for an issuer. Nobody knows whose subjects they are, so they let nobody in.</summary>
    private const string NoIssuer = "";

    /// <summary>In the protected state of a trip to the provider: the handle of the session that wants to link the sign-on.</summary>
    private const string LinkingSession = "linking-session";

    private static readonly object AccessToken = new();

    /// <exception cref="StartRefusedException">The settings name one by halves.</exception>
    public static void AddSignOn(this WebApplicationBuilder builder)
    {
        var given = builder.Configuration.GetSection("SignIn:Oidc");
        if (given["Authority"] is not { Length: > 0 } authority)
            return;
        if (!Uri.TryCreate(authority, UriKind.Absolute, out var where) || given["ClientId"] is not { Length: > 0 } client || given["ClientSecret"] is not { Length: > 0 } secret || given["Name"] is not { Length: > 0 } name)
            throw new StartRefusedException("SignIn:Oidc needs Authority (an address), ClientId, ClientSecret and Name.");
        builder.Services.AddSingleton(new SignOn(name));
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<GoogleLinks>(services, name));
        builder.Services.AddAuthentication().AddOpenIdConnect(SignOn.Scheme, name, oidc =>
        {
            oidc.Authority = authority;
            oidc.ClientId = client;
            oidc.ClientSecret = secret;
            oidc.RequireHttpsMetadata = !(where.IsLoopback || IPAddress.TryParse(where.Host, out var ip) && IPAddress.IsLoopback(ip));
            oidc.SignInScheme = CookieAuthenticationDefaults.AuthenticationScheme;
            oidc.ResponseType = OpenIdConnectResponseType.Code;
            // Comes back as a link, which a Lax cookie goes along with; a form from elsewhere would find none.
            oidc.ResponseMode = OpenIdConnectResponseMode.Query;
            oidc.UsePkce = true;
            oidc.CallbackPath = "/signin/sign-on/back";
            oidc.SignedOutCallbackPath = "/signin/sign-on/out";
            oidc.RemoteSignOutPath = "/signin/sign-on/ended";
            oidc.Scope.Clear();
            oidc.Scope.Add("openid");
            oidc.Scope.Add("email");
            oidc.MapInboundClaims = false;
            // The handler drops it by default, and a subject is only unique with its issuer.
            oidc.ClaimActions.Remove("iss");
            oidc.SaveTokens = false;
            foreach (var cookie in new[] { oidc.CorrelationCookie, oidc.NonceCookie })
                (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
            oidc.Events.OnTokenResponseReceived = answer =>
            {
                answer.HttpContext.Items[AccessToken] = answer.TokenEndpointResponse.AccessToken;
                return Task.CompletedTask;
            };
            oidc.Events.OnTicketReceived = Received;
            oidc.Events.OnRemoteFailure = Failed;
        });
    }

    public static void MapSignOn(this WebApplication app)
    {
        app.MapGet("/me/sign-on/start", StartLinking);
        if (app.Services.GetService<SignOn>() is null)
            return;
        app.MapGet("/signin/sign-on", (HttpContext http, string? returnUrl) =>
            SendThere(http, new() { RedirectUri = SignInEndpoints.Local(returnUrl) }));
    }

    /// <summary>A GET, since forms may not lead to another site. No other site knows the session's handle, so none can start it.</summary>
    private static async Task StartLinking(HttpContext http, string? session, SignOnLinks links)
    {
        var own = (await links.SessionOf(http.User.Caller()))?.Handle;
        if (own is null || own != session || http.RequestServices.GetService<SignOn>() is null)
            http.Response.Redirect(SignInEndpoints.Refused(SignInRefusals.LinkingExpired, null, SignOnLinks.Page));
        else
            await SendThere(http, new() { Items = { [LinkingSession] = own } });
    }

    private static async Task SendThere(HttpContext http, AuthenticationProperties trip)
    {
        try
        {
            await http.ChallengeAsync(SignOn.Scheme, trip);
        }
        catch (Exception failure) when (!http.RequestAborted.IsCancellationRequested) // The provider is away, or answers nonsense.
        {
            ReportFailure(http, failure, trip);
        }
    }

    private static Task Received(TicketReceivedContext context) =>
        context.Properties?.GetString(LinkingSession) is { } session ? OfferLink(context, session) : SignIn(context);

    /// <summary>Coming back signs nobody in and links nothing: the member is asked first.</summary>
    private static async Task OfferLink(TicketReceivedContext context, string session)
    {
        var (http, token, signOn) = (context.HttpContext, context.Principal!, (OpenIdConnectOptions)context.Options);
        var email = EmailAddress.Read(token.FindFirstValue("email"));
        try
        {
            email ??= (await VerifiedAddress.AtUserInfo(token, (string?)http.Items[AccessToken], signOn, http.RequestAborted)).Email;
        }
        catch (Exception failure) when (failure is HttpRequestException or JsonException or TaskCanceledException)
        {
            // Linking goes on, since it is the only way in through a provider whose UserInfo the hub can't read.
            http.RequestServices.GetRequiredService<ILogger<SignOn>>().LogWarning(failure, "UserInfo of the league's sign-on failed.");
        }
        var offer = http.RequestServices.GetRequiredService<SignOnLinks>().Seal(session, token, email);
        context.Response.Redirect($"{SignOnLinks.Page}?offer={offer}");
        context.HandleResponse();
    }

    /// <summary>Finds whose sign-on this is: by what was linked before, else by an address that the provider has verified, which links it.</summary>
    private static async Task SignIn(TicketReceivedContext context)
    {
        var services = context.HttpContext.RequestServices;
        var users = services.GetRequiredService<UserManager<Account>>();
        var issuer = SignOn.ProviderOf(context.Principal!);
        var subject = context.Principal!.FindFirstValue("sub")!;
        await services.GetRequiredService<SignOnLinks>().EndEarlierLinkOfGuest(context.Principal!);
        var account = await users.FindByLoginAsync(issuer, subject);
        if (account is null)
        {
            if (await AddressOrTurn(context) is not { } email)
                return;
            account = await users.FindByEmailAsync(email);
            var label = services.GetRequiredService<SignOn>().Label(email);
            if (account is not null && !await Link(users, account, new(issuer, subject, label)))
                account = null;
        }
        if (account is null)
        {
            await services.GetRequiredService<IAudit>().Note("", "sign-in refused", "by the league's sign-on: no account has this address");
            Turn(context, SignInRefusals.SignOnUnknown);
        }
        else if (await services.GetRequiredService<Entrance>().Ticket(context.HttpContext,
            await services.GetRequiredService<IAccountBook>().Successor(new MemberId(account.Id)), SignInSession.BySignOn) is { } ticket)
        {
            context.Principal = ticket.Principal;
            context.Properties!.IsPersistent = true;
        }
        else
        {
            Turn(context, SignInRefusals.NoStanding);
        }
    }

    /// <summary>Links a sign-on, in the place of this account's own link of that subject without an issuer, if it has one.</summary>
    private static async Task<bool> Link(UserManager<Account> users, Account account, UserLoginInfo login)
    {
        if (!(await users.AddLoginAsync(account, login)).Succeeded)
            return false;
        await users.RemoveLoginAsync(account, NoIssuer, login.ProviderKey);
        return true;
    }

    /// <summary>The person's verified address; without one they are sent back with the reason.</summary>
    private static async Task<string?> AddressOrTurn(TicketReceivedContext context)
    {
        var http = context.HttpContext;
        try
        {
            var signOn = (OpenIdConnectOptions)context.Options;
            if (await VerifiedAddress.Of(context.Principal!, (string?)http.Items[AccessToken], signOn, http.RequestAborted) is { } email)
                return email;
            await http.RequestServices.GetRequiredService<IAudit>().Note(
                "", "sign-in refused",
                "by the league's sign-on: a guest, or no address with email_verified (Google: and hd) or one tenant's xms_edov");
            Turn(context, SignInRefusals.SignOnUnverified);
        }
        catch (Exception failure) when (failure is HttpRequestException or JsonException or TaskCanceledException)
        {
            http.RequestServices.GetRequiredService<ILogger<SignOn>>().LogWarning(failure, "UserInfo of the league's sign-on failed.");
            Turn(context, SignInRefusals.SignOnFailed);
        }
        return null;
    }

    private static Task Failed(RemoteFailureContext context)
    {
        ReportFailure(context.HttpContext, context.Failure, context.Properties);
        context.HandleResponse();
        return Task.CompletedTask;
    }

    private static void ReportFailure(HttpContext http, Exception? failure, AuthenticationProperties? trip)
    {
        http.RequestServices.GetRequiredService<ILogger<SignOn>>().LogWarning(failure, "The league's sign-on failed.");
        http.Response.Redirect(trip?.GetString(LinkingSession) is null
            ? SignInEndpoints.Refused(SignInRefusals.SignOnFailed, trip?.RedirectUri)
            : SignInEndpoints.Refused(SignInRefusals.SignOnFailed, null, SignOnLinks.Page));
    }

    private static void Turn(TicketReceivedContext context, Kernel.Refusal refusal)
    {
        context.Response.Redirect(SignInEndpoints.Refused(refusal, context.ReturnUri));
        context.HandleResponse();
    }
}
