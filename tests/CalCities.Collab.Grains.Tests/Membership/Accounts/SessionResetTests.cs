using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Accounts;

public sealed class SessionResetTests
{
    [Fact]
    public async Task Links_that_a_member_revoked_stay_revoked_when_the_state_file_is_lost_and_later_ones_outlast_a_restart()
    {
        await using var database = await KeptDatabase.New("SQLite");
        string revoked;
        await using (var hub = await GrainHost.Start(database.ConnectionString))
        {
            var access = hub.Grains.GetGrain<IAccessGrain>((await hub.Join("mayor", "Mayor", "Davis")).Value);
            revoked = await access.LinkStamp();
            await access.EndAllBut(null);
        }

        foreach (var ending in new[] { "", "-wal", "-shm" })
            File.Delete(database.Setting.StateFile + ending);
        var afterLoss = await StampAfterAStart();

        Assert.NotEqual(revoked, afterLoss, StringComparer.Ordinal);
        Assert.Equal(afterLoss, await StampAfterAStart());

        async Task<string> StampAfterAStart()
        {
            await using var hub = await GrainHost.Start(database.ConnectionString, builder => builder.AddSessionReset());
            return await hub.Grains.GetGrain<IAccessGrain>("mayor").LinkStamp();
        }
    }
}
