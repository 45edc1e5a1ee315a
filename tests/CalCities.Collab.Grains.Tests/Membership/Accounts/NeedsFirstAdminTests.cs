using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

public sealed class NeedsFirstAdminTests
{
    [Fact]
    public async Task A_hub_needs_a_first_admin_until_an_admin_has_an_account_and_not_again_while_its_lists_are_made_anew()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using (var hub = await GrainHost.Start(database.ConnectionString))
        {
            var book = hub.Services.GetRequiredService<IAccountBook>();
            await book.Save([(await hub.Join("clerk", "City Clerk", "Davis"), "clerk@davis.example")]);
            var admin = await hub.Join("admin", "Hub administrator", null, Duty.Admin);
            Assert.True(await Needs(hub));
            await book.Save([(admin, "admin@league.example")]);
            Assert.False(await Needs(hub));
        }

        await using (var connection = await database.Connect())
            await connection.ExecuteAsync("delete from checkpoints where name like 'index:%'; delete from members_list");
        var listing = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var restored = await GrainHost.Start(
            database.ConnectionString, builder => FaultyStore.Break(builder, store => store.AfterPage = () => listing.Task));

        var needs = Needs(restored);
        Assert.False(await restored.Services.GetRequiredService<AccountDirectory>().HasAdmin());
        Assert.Equal(2, (await restored.Services.GetRequiredService<LagQueries>().After(0)).Events);
        listing.SetResult();

        Assert.False(await needs);
        Assert.Equal(new Lag(0, null), await restored.Services.GetRequiredService<LagQueries>().After(2));
    }

    private static Task<bool> Needs(GrainHost hub) =>
        hub.Services.GetRequiredService<AccountDirectory>().NeedsFirstAdmin(TestContext.Current.CancellationToken);
}
