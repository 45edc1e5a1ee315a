using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace CalCities.Collab;

/// <summary>SignalR closes a connection when its sign-in expires by the machine's clock, so it gets the date on that clock.</summary>
internal sealed class TicketDates(
    IAuthenticationSchemeProvider schemes, IAuthenticationHandlerProvider handlers, IClaimsTransformation transform,
    IOptions<AuthenticationOptions> options) : AuthenticationService(schemes, handlers, transform, options)
{
    public override async Task<AuthenticateResult> AuthenticateAsync(HttpContext context, string? scheme)
    {
        var result = await base.AuthenticateAsync(context, scheme);
        if (result.Ticket?.Clone() is not { } ticket)
            return result;
        ticket.Properties.ExpiresUtc -= TestClock.Offset;
        return AuthenticateResult.Success(ticket);
    }
}
