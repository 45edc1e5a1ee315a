using System.Reflection;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

public sealed class SnapshotsTests
{
    private static readonly NotebookState State = new(7, IsShut: false);

    [Theory, InlineData("SQLite"), InlineData("PostgreSQL")]
    public async Task Each_stream_has_a_snapshot_of_its_own_and_one_of_another_fold_is_replaced_without_a_warning(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        using var lines = new LogLines();
        await using var hub = await TestHub.Start(database.ConnectionString, builder =>
            builder.Logging.AddProvider(lines).AddFilter(typeof(Snapshots).FullName, LogLevel.Warning));
        var (snapshots, cancel) = (hub.Services.GetRequiredService<Snapshots>(), TestContext.Current.CancellationToken);
        // The storage reads a key of hex digits as a number, so these two would be the same to it.
        var member = (await hub.Join("abe", "Analyst", null)).Stream;
        StreamId[] streams = [member, await Write("abe"), await Write("0abe")];

        foreach (var stream in streams)
            await snapshots.Save(stream, 1, stream.ToString(), 1, await FirstCommand(stream), eTag: null);
        foreach (var stream in streams)
            Assert.Equal(stream.ToString(), (await snapshots.Load<string>(stream, 1, cancel))?.State);

        Assert.Null(await snapshots.Load<NotebookState>(member, 2, cancel));
        await snapshots.Save(member, 2, State, 1, await FirstCommand(member), eTag: null);
        Assert.Equal(State, (await snapshots.Load<NotebookState>(member, 2, cancel))?.State);

        await snapshots.Save(member, 2, State, 1, new("of-another-log"), eTag: null);
        Assert.Null(await snapshots.Load<NotebookState>(member, 2, cancel));
        Assert.Empty(lines.Failures);

        async Task<StreamId> Write(string key)
        {
            await hub.Door.Execute(new Actor.Program("test"), new NotebookId(key), new("c1"), new NotebookCommand.Write("a line"), cancel);
            return new NotebookId(key).Stream;
        }

        async Task<CommandId> FirstCommand(StreamId stream) =>
            (await hub.Services.GetRequiredService<IEventStore>().ReadAfter(stream, 0, cancel))[0].Command;
    }

    /// <summary>The storage finds a row by the state's name and the grain's key, whatever the grain's type.</summary>
    [Fact]
    public void No_two_grain_classes_use_the_same_state_name()
    {
        var names = (from type in typeof(IDoor).Assembly.GetTypes()
                     from parameter in type.GetConstructors().SelectMany(constructor => constructor.GetParameters())
                     from state in parameter.GetCustomAttributes<PersistentStateAttribute>()
                     select state.StateName).ToList();

        Assert.NotEmpty(names);
        Assert.Distinct(names);
    }
}
