using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live;

/// <summary>
/// A component that shows followed streams and lists: it follows when it is interactive, follows again when its parameters change,
/// renders when something changes, and lets everything go when it is disposed. How to use it: <see cref="LiveTopics"/>.
/// For a first look it reads through the same sights, but takes no step, is not "here" and sends nothing.
/// </summary>
public abstract class LiveComponent : ScriptComponent
{
    private Dictionary<object, IAsyncDisposable> followed = [];
    private Dictionary<object, IAsyncDisposable> before = [];
    private readonly CancellationTokenSource gone = new();
    private readonly CancellationToken end;
    private Caller caller;
    private bool following;
    private bool again;
    private bool listens;

    protected LiveComponent() => end = gone.Token;

    [Inject] protected TimeProvider Clock { get; set; } = null!;
    [Inject] protected NavigationManager Navigation { get; set; } = null!;
    [Inject] private LiveTopics Topics { get; set; } = null!;
    [Inject] private IDoor Door { get; set; } = null!;
    [Inject] private CircuitLine Line { get; set; } = null!;

    [CascadingParameter]
    private Task<AuthenticationState>? Authentication { get; set; }

    /// <summary>The signed-in member; set before <see cref="Follow"/> is called.</summary>
    protected MemberId Me { get; private set; }

    /// <summary>Cancelled when the component is disposed.</summary>
    protected CancellationToken Gone => end;

    /// <summary>True for what stands on pages that never are live too: it shows what there is when the page is made, and lets go with it.</summary>
    protected virtual bool ShowsStill => false;

    /// <summary>True where what it watches depends on what it sees: <see cref="Follow"/> is then called again after every change.</summary>
    protected virtual bool FollowsEveryChange => false;

    /// <summary>Watches what the parameters ask for; called again when they change. What isn't asked for again is let go.</summary>
    protected abstract Task Follow();

    /// <summary>Called when something that is watched has changed.</summary>
    protected virtual void ShowChange() => StateHasChanged();

    /// <summary>Called when the browser is back on the line. Blazor repeats the renderings that it missed, and nothing else.</summary>
    protected virtual void Reconnected()
    {
    }

    /// <summary>Null without a circuit.</summary>
    private protected RowFeed? NewRowFeed() => Line.IsOpen ? new((JSRuntime)Runtime) : null;

    /// <summary>Calls <see cref="Follow"/> again and renders: what it rests on beside the parameters (who looks, say) has come only now.</summary>
    protected async Task FollowAgain()
    {
        again = true;
        if (following)
            return;
        await FollowAll();
        StateHasChanged();
    }

    /// <summary>Watches a stream for the signed-in member; asked for again, the same watch is returned.</summary>
    protected async Task<Watch<TView>> Watch<TSight, TView, TEvent>(IViewedId<TSight, TView, TEvent> id, bool present = false)
        where TSight : ISight<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        (Watch<TView>)await Keep(id.Stream, async () =>
        {
            var watch = await Topics.Watch(id, Me, Step, present && !IsFirstLook, Gone);
            ((IWatchOfStream)watch).SeenBy(Line.IsUp);
            return watch;
        });

    /// <summary>Watches a list for the signed-in member; asked for again with the same topic and name, the same watch is returned.</summary>
    protected async Task<IndexWatch<T>> WatchIndex<T>(string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> sight)
        where T : class =>
        (IndexWatch<T>)await Keep((topic, name, typeof(T)), async () => await Topics.WatchIndex(topic, name, query, sight, Me, Step, Gone));

    /// <summary>
    /// Sends the signed-in member's command and, when it is recorded, returns as soon as the streams watched here show it.
    /// Lists follow within two seconds or say that they are updating.
    /// </summary>
    protected async Task<Outcome> Execute<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command)
        where TCommand : class, ICommand
    {
        if (IsFirstLook)
            throw new InvalidOperationException("A first look sends no command.");
        var outcome = await Door.Execute(caller, to, id, command, Gone);
        if (outcome is not Outcome.Recorded recorded)
            return outcome;
        foreach (var watch in followed.Values.Concat(before.Values).ToArray())
        {
            if (watch is IWatchOfStream stream && stream.Stream == to.Stream)
                await stream.CatchUp(recorded, Gone);
            else if (watch is IWatchOfList list)
                list.CatchUpLater(recorded);
        }

        return outcome;
    }

    protected sealed override async Task OnParametersSetAsync()
    {
        await base.OnParametersSetAsync();
        if (end.IsCancellationRequested || !(RendererInfo.IsInteractive || IsFirstLook || (ShowsStill && AssignedRenderMode is null)))
            return;
        if (!listens)
        {
            listens = true;
            Line.Changed += OnLine;
        }

        again = true;
        if (!following)
            await FollowAll();
    }

    private async Task FollowAll()
    {
        following = true;
        try
        {
            while (again && !end.IsCancellationRequested)
            {
                again = false;
                await FollowOnce();
            }
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            // The page went while it was waiting.
        }
        finally
        {
            following = false;
        }
    }

    public override async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (end.IsCancellationRequested)
            return;
        Line.Changed -= OnLine;
        await gone.CancelAsync();
        await LetGo(before);
        await LetGo(followed);
        gone.Dispose();
        await base.DisposeAsync();
    }

    private async Task FollowOnce()
    {
        if (Authentication is null || (await Authentication).User is not { Identity.IsAuthenticated: true } user)
            return;
        (caller, Me) = (user.Caller(), user.Caller().Member);
        (before, followed) = (followed, []);
        try
        {
            await Follow();
        }
        finally
        {
            await LetGo(before);
        }
    }

    private async Task<IAsyncDisposable> Keep(object key, Func<Task<IAsyncDisposable>> open)
    {
        if (followed.TryGetValue(key, out var kept))
            return kept;
        if (!before.Remove(key, out var watch))
            watch = await open();
        if (end.IsCancellationRequested)
        {
            await watch.DisposeAsync();
            throw new OperationCanceledException(end);
        }

        followed.Add(key, watch);
        return watch;
    }

    /// <summary>The browser went or came back: who looks is here only while it is.</summary>
    private void OnLine(object? line, EventArgs told) => _ = InvokeAsync(() =>
    {
        foreach (var watch in followed.Values.Concat(before.Values).OfType<IWatchOfStream>())
            watch.SeenBy(Line.IsUp);
        if (Line.IsUp && !end.IsCancellationRequested)
            Reconnected();
    });

    private Task Step(Action step) => IsFirstLook ? Task.CompletedTask : InvokeAsync(() =>
    {
        if (end.IsCancellationRequested)
            return;
        step();
        if (FollowsEveryChange)
            _ = FollowAfterChange();
        else
            ShowChange();
    });

    /// <summary>Nothing awaits it, so a failure is handed to the page's error boundary.</summary>
    private async Task FollowAfterChange()
    {
        try
        {
            await FollowAgain();
        }
        catch (Exception failure)
        {
            await DispatchExceptionAsync(failure);
        }
    }

    private static async Task LetGo(Dictionary<object, IAsyncDisposable> watches)
    {
        foreach (var watch in watches.Values.ToArray())
            await watch.DisposeAsync();
        watches.Clear();
    }
}
