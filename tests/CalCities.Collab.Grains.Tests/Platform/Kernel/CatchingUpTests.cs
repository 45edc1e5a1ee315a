using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Kernel;

/// <summary>Starts that rebuild every list, on a machine whose runner is slow to answer.</summary>
public sealed class CatchingUpTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(nameof(IFeedRunner.Reached))]
    [InlineData(nameof(IFeedRunner.WaitFor))]
    public async Task A_start_outlasts_calls_that_time_out_and_ends_with_whole_lists(string method)
    {
        await using var database = await Unlisted();
        var timeouts = 0;

        await using var hub = await Start(database, async call =>
        {
            if (call.MethodName == method && timeouts < 10)
            {
                timeouts++;
                throw new TimeoutException();
            }

            await call.Invoke();
            ShowNoProgress(call, when: call.MethodName is nameof(IFeedRunner.Reached));
        });

        Assert.Equal(10, timeouts);
        Assert.Equal(1, await hub.Services.GetRequiredService<IHubDatabase>()
            .Read(connection => connection.ExecuteScalarAsync<int>("select count(*) from members_list"), Cancel));
    }

    [Theory]
    [InlineData(3, 4)]
    [InlineData(int.MaxValue, 6)]
    public async Task A_start_waits_out_a_slow_page_but_not_lists_that_stand_still(int idleWaits, int expectedWaits)
    {
        await using var database = await Unlisted();
        var waits = 0;

        await using var hub = await Start(database, async call =>
        {
            await call.Invoke();
            waits += call.MethodName is nameof(IFeedRunner.WaitFor) ? 1 : 0;
            ShowNoProgress(call, when: waits <= idleWaits);
        });

        Assert.Equal(expectedWaits, waits);
    }

    private static void ShowNoProgress(IOutgoingGrainCallContext call, bool when)
    {
        if (when && call.Result is FeedReached)
            call.Result = new FeedReached(0, 0, 0, []);
    }

    /// <summary>A hub with one member, whose lists are of no known version.</summary>
    private static async Task<KeptDatabase> Unlisted()
    {
        var database = await KeptDatabase.New("SQLite");
        await using var hub = await GrainHost.Start(database.ConnectionString);
        await hub.Join("mayor", "Mayor", "Davis");
        await hub.Services.GetRequiredService<IHubDatabase>().Write((connection, transaction) =>
            connection.ExecuteAsync("update checkpoints set version = 0 where name like 'index:%'", transaction: transaction), Cancel);
        return database;
    }

    private static Task<GrainHost> Start(KeptDatabase database, Func<IOutgoingGrainCallContext, Task> line) =>
        GrainHost.Start(database.ConnectionString, builder =>
        {
            builder.Services.AddSingleton<IOutgoingGrainCallFilter>(new LineToRunner(line));
            builder.AddCatchingUp();
        });

    private sealed class LineToRunner(Func<IOutgoingGrainCallContext, Task> line) : IOutgoingGrainCallFilter
    {
        public Task Invoke(IOutgoingGrainCallContext context) =>
            context.InterfaceMethod.DeclaringType == typeof(IFeedRunner) ? line(context) : context.Invoke();
    }
}
