using System.Collections.Immutable;
using CalCities.Collab.Contributions;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Today;

/// <summary>What waits for the member, the nearest deadline first.</summary>
public sealed partial class ToDoList : LiveComponent, IWatching
{
    private const int AtFirst = 3;

    private IToDoSource[]? sources;
    private List<ToDo> all = [];
    private ImmutableArray<string>? dismissed;
    private ElementReference status;
    private string announcement = "";
    private bool showsAll;

    /// <summary>The sources to ask; all of them if null.</summary>
    [Parameter] public Type[]? Only { get; set; }

    [Inject] private IServiceProvider Services { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private IDismissalsGrain Dismissals => Grains.GetGrain<IDismissalsGrain>(Me.Value);

    async Task<TView?> IWatching.View<TSight, TView, TEvent>(IViewedId<TSight, TView, TEvent> id) where TView : class =>
        (await Watch(id)).View;

    async Task<T?> IWatching.List<T>(string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> sight)
        where T : class => (await WatchIndex(topic, name, query, sight)).Result;

    protected override async Task Follow()
    {
        sources ??= Only?.Select(type => (IToDoSource)ActivatorUtilities.CreateInstance(Services, type)).ToArray()
            ?? Contributors<IToDoSource>.Create(Services);
        dismissed ??= await Dismissals.Keys();
        List<ToDo> found = [];
        if ((await Watch(Me)).Viewer is { } viewer)
        {
            foreach (var source in sources)
                found.AddRange(await source.For(viewer, this).ToListAsync(Gone));
        }

        all = [.. found.DistinctBy(toDo => toDo.Key, StringComparer.Ordinal)
            .OrderByDescending(toDo => toDo.HoldsUpRecord).ThenBy(toDo => toDo.Due ?? DateTimeOffset.MaxValue)];
    }

    private List<ToDo> Current(bool isDismissed) => all.FindAll(toDo =>
        !(toDo.Due <= Clock.GetUtcNow()) && (dismissed ?? []).Contains(toDo.Key, StringComparer.Ordinal) == isDismissed);

    private async Task Dismiss(ToDo toDo)
    {
        dismissed = await Dismissals.Dismiss(toDo.Key);
        await Say("Dismissed. You can bring it back below.");
    }

    private async Task Restore(ToDo toDo)
    {
        dismissed = await Dismissals.Restore(toDo.Key);
        await Say("It is on your list again.");
    }

    /// <summary>The pressed button goes away, so the keyboard continues from here.</summary>
    private async Task Say(string sentence)
    {
        announcement = sentence;
        await status.FocusAsync(preventScroll: true);
    }
}
