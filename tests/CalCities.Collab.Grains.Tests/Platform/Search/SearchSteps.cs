using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Search;

/// <summary>Steps of the search tests, on a host whose search index can be held back, as it is during an import.</summary>
internal sealed class SearchSteps : IAsyncDisposable
{
    private TaskCompletionSource? held;

    public GrainHost Hub { get; private set; } = null!;

    public SearchQueries Queries => Hub.Services.GetRequiredService<SearchQueries>();

    public static Profile Anyone { get; } = new("Mayor", "Davis", Duty.None, []);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<SearchSteps> Start(KeptDatabase database, bool isHeld = false)
    {
        var search = new SearchSteps();
        if (isHeld)
            search.Hold();
        search.Hub = await GrainHost.Start(database.ConnectionString, builder =>
        {
            Bills.DuringSession.SetClock(builder);
            var real = builder.Services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(SearchIndex));
            builder.Services.Remove(real);
            builder.Services.AddSingleton<IIndex>(services => new Held(ActivatorUtilities.CreateInstance<SearchIndex>(services), search));
            builder.AddCatchingUp();
        });
        return search;
    }

    public void Hold() => held ??= new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task Release()
    {
        Interlocked.Exchange(ref held, null)?.SetResult();
        return Hub.CaughtUp();
    }

    public Task<Outcome> Send<TCommand, TEvent>(MemberId? by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var id = new CommandId(Guid.NewGuid().ToString("N"));
        return by is { } member
            ? Hub.Dispatcher.Execute(member, to, id, command, Cancel)
            : Hub.Dispatcher.Execute(new Actor.Program("test"), to, id, command, Cancel);
    }

    public async Task Do<TCommand, TEvent>(MemberId? by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Send(by, to, command);
        Assert.True(outcome is Outcome.Recorded, outcome.ToString());
    }

    /// <summary>The results as "address field".</summary>
    public async Task<string[]> Find(string text, Profile? reader = null) =>
    [
        .. (await Queries.Find(reader ?? Anyone, new(text), Cancel)).Groups.SelectMany(group => group.Hits)
            .Select(hit => $"{hit.Address} {hit.Field}"),
    ];

    public ValueTask DisposeAsync() => Hub.DisposeAsync();

    private sealed class Held(IIndex index, SearchSteps search) : IIndex
    {
        public string Name => index.Name;
        public int Version => index.Version;
        public IReadOnlyList<string> Tables => index.Tables;
        public bool RunsInBackground => index.RunsInBackground;

        public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
        {
            if (search.held is { } gate)
                await gate.Task.WaitAsync(cancel);
            await index.Project(events, batch, cancel);
        }
    }
}
