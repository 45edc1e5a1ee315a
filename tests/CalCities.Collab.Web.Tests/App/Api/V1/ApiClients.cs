using System.Net.Http.Headers;
using CalCities.Collab.Accounts;

namespace CalCities.Collab.Api.V1;

/// <summary>Programs that call a host's API with the tokens of its members.</summary>
internal static class ApiClients
{
    /// <summary>A program with a new token of a persona.</summary>
    public static async Task<HttpClient> ProgramOf(this WholeHost host, string persona, bool mayWrite = true)
    {
        var token = await host.TokenOf(persona, mayWrite);
        return host.Asker(token);
    }

    /// <summary>Makes a new token, and ends an old one if the persona has no room for it.</summary>
    public static async Task<string> TokenOf(this WholeHost host, string persona, bool mayWrite = true)
    {
        var grain = host.Grains.GetGrain<ITokenGrain>(persona);
        var tokens = await grain.Tokens();
        if (tokens.Length == ITokenGrain.MaxTokens)
            await grain.End(tokens[^1].Id);

        var made = await grain.Make("A test", mayWrite, TestClock.Now.AddDays(1));
        return Assert.IsType<string>(made.Secret);
    }

    /// <summary>A program that sends this token, or none.</summary>
    public static HttpClient Asker(this WholeHost host, string? bearer)
    {
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false };
        var program = new HttpClient(handler) { BaseAddress = host.Address };
        if (bearer is not null)
            program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", bearer);
        return program;
    }
}
