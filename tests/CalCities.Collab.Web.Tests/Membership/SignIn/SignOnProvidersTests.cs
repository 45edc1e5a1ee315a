using CalCities.Collab.Accounts;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SignIn;

/// <summary>A hub for each provider, with its issuer's own form of address.</summary>
[Long]
public sealed class SignOnProvidersTests
{
    [Theory]
    [MemberData(nameof(TokenForms.Names), MemberType = typeof(TokenForms))]
    public async Task A_hub_that_is_set_to_a_usual_provider_lets_its_people_in(string form) =>
        Assert.Equal("/", await SignOn(form, TokenForms.PathOf(form)));

    [Fact]
    public async Task A_hub_that_is_set_to_everybodys_directories_does_not_believe_their_word_for_an_address() =>
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn("Entra ID", $"/common/{TokenForms.Tenant}/v2.0"));

    private static async Task<string> SignOn(string form, string path)
    {
        await using var provider = await SignOnProvider.Start(path);
        await using var host = await WholeHost.Start(provider.Settings);
        await host.Services.GetRequiredService<IAccountBook>().Save([(await host.Join("mayor", "Mayor", "Davis"), "mayor@davis.example")]);
        TokenForms.Give(provider, form, "7", "mayor@davis.example");
        using var browser = await host.Browser(null);
        return await SignOnTests.SignOn(browser);
    }
}
