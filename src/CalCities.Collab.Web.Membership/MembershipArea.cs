using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Push;
using CalCities.Collab.Rosters;
using CalCities.Collab.SignIn;

namespace CalCities.Collab;

/// <summary>People, their cities and groups, how they sign in, and how notices reach them.</summary>
public static class MembershipArea
{
    public static void AddMembership(this WebApplicationBuilder builder)
    {
        builder.AddSignIn();
        builder.AddAccountPages();   // invitations, links by mail, passkeys, the league's sign-on
        builder.AddRosters();
        builder.AddInbox();
        builder.AddPush();
        builder.Services.AddHostedService<LeagueUpgrade>();
    }

    /// <summary>Needs AddCatchingUp before it.</summary>
    public static void AddCaucusUpgrade(this WebApplicationBuilder builder) => builder.Services.AddHostedService<CaucusUpgrade>();

    public static void MapMembership(this WebApplication app)
    {
        app.MapSignIn();
        app.MapAccounts();
        app.MapRosters();
        app.MapInbox();
        app.MapPush();
    }
}
