using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Kernel;

/// <summary>
/// A list across streams: SQL tables projected from the global feed with a checkpoint of their own, rebuildable from nothing.
/// Found by reflection in this assembly; its tables are made by the migrations. It implements one of the two Project methods, and its
/// constructor may ask for <see cref="IEventStore"/>, <see cref="IHubDatabase"/> and <see cref="Kinds"/>.
/// </summary>
internal interface IIndex
{
    /// <summary>The hub's own indexes, in an order that doesn't depend on folders.</summary>
    static IEnumerable<Type> OfTheHub => typeof(IIndex).Assembly.GetTypes()
        .Where(type => type is { IsClass: true, IsAbstract: false } && type.IsAssignableTo(typeof(IIndex)))
        .OrderByDescending(type => type.FullName, StringComparer.Ordinal);

    /// <summary>Creates the hub's indexes outside a host.</summary>
    static IReadOnlyList<IIndex> CreateAll(IEventStore store, IHubDatabase database)
    {
        using var services = new ServiceCollection().AddSingleton(store).AddSingleton(database).AddSingleton(Kinds.OfTheHub).AddLogging()
            .AddSingleton<IEnumerable<DeadlineLine>>(DeadlineLine.All(typeof(Kinds).Assembly))
            .BuildServiceProvider();
        return [.. OfTheHub.Select(type => (IIndex)ActivatorUtilities.CreateInstance(services, type))];
    }

    /// <summary>Names the checkpoint and, before a "/", its topics: kebab case.</summary>
    string Name { get; }

    /// <summary>Raised when what it holds changes: the runner then empties the tables and reads the log from the start.</summary>
    int Version { get; }

    /// <summary>Its tables, emptied before a rebuild.</summary>
    IReadOnlyList<string> Tables { get; }

    /// <summary>
    /// True for one that is slow to build. It follows the others in a loop of its own, and startup doesn't wait for it. Its statements
    /// must bear being run twice, since it may <see cref="IndexBatch.Pause"/> between them.
    /// </summary>
    bool RunsInBackground => false;

    /// <summary>Called when the runner starts, with the end of the log. At a hub's start that is before any new command.</summary>
    Task Start(long head, CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Puts what one event changes into the batch. Pure; it ignores every event that it has no use for.</summary>
    void Project(Recorded<object> recorded, IndexBatch batch)
    {
    }

    /// <summary>
    /// Puts what a run of events changes into the batch. It is called outside any write transaction and may read the log and tables that
    /// no index writes. A run can be of any length, and is given again if its batch could not be written.
    /// </summary>
    Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var recorded in events)
            Project(recorded, batch);
        return Task.CompletedTask;
    }
}

/// <summary>The statements of a run of events, written in one transaction with the checkpoint; and the keys whose lists changed.</summary>
internal sealed class IndexBatch
{
    private readonly List<(string Sql, object Parameters)> statements = [];
    private readonly HashSet<string> touched = new(StringComparer.Ordinal);
    private readonly HashSet<(string Sql, string Key)> finds = [];
    private readonly List<int> pauses = [];

    public IReadOnlyList<(string Sql, object Parameters)> Statements => statements;
    public IReadOnlyCollection<string> Touched => touched;
    public IReadOnlyCollection<(string Sql, string Key)> Finds => finds;

    /// <summary>The number of statements before each pause.</summary>
    public IReadOnlyList<int> Pauses => pauses;

    /// <summary>Lets a background index end its transaction here. SQLite has one writer, and ballots get their turn in between.</summary>
    public void Pause() => pauses.Add(statements.Count);

    /// <summary>Adds a statement that both dialects understand, with its parameters (@name).</summary>
    public void Run(string sql, object parameters) => statements.Add((sql, parameters));

    /// <summary>Says that the list of this key (a bill's threads: the bill's id) has changed; pages that show it query again.</summary>
    public void Touch(string key) => touched.Add(key);

    /// <summary>Says so of the keys that this query gives for @key, asked once when the batch's statements have run: an event of a thread doesn't name its bill.</summary>
    public void TouchFound(string sql, string key) => finds.Add((sql, key));
}
