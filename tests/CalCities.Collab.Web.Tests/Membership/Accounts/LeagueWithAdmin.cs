using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Accounts;

/// <summary>A league with a mail server and an admin. A test that shares it reads every email that it causes.</summary>
public sealed class LeagueWithAdmin : IAsyncLifetime
{
    public MailServer Mail { get; } = new();

    public WholeHost Host { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        // Tries come back with time, which on a slow machine would pass between two guesses.
        Host = await WholeHost.StartWith(services => services.AddSingleton(new SignInLimits(new FakeTimeProvider())),
            [.. Mail.Settings.Select(setting => $"--{setting.Key}={setting.Value}")]);
        await Account("admin", "admin@league.example", "Hub administrator", null, Duty.Admin);
    }

    public async Task<MemberId> Account(string slug, string email, string office, string? city, Duty duty)
    {
        var member = await Host.Join(slug, office, city, duty);
        await Host.Services.GetRequiredService<IAccountBook>().Save([(member, email)], TestContext.Current.CancellationToken);
        return member;
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        await Mail.DisposeAsync();
    }
}
