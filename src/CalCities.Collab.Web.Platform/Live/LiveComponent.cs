using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.Html;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace CalCities.Collab.Live;

/// <summary>
/// A component that shows streams and lists live. Subscribe in <see cref="Follow"/>, as in <c>thread = await Watch(new ThreadId(Id))</c>,
/// draw from <c>thread?.View</c>, and send commands with Execute. It renders when they change, and unsubscribes when it is disposed.
/// In a prerendered page (the server's plain HTML) it reads through the same visibility rules, but is never updated, is not "here" and
/// sends nothing.
/// </summary>
public abstract class LiveComponent : ScriptComponent
{
    private static readonly TimeSpan PauseWhenTooFast = TimeSpan.FromSeconds(1);

    private readonly Dictionary<object, Subscription> subscriptions = [];

    /// <summary>While Follow runs, the keys of the subscriptions that it has not asked for again.</summary>
    private readonly List<object> unwanted = [];

    private readonly CancellationTokenSource gone = new();
    private Caller caller;
    private bool isFollowRunning;
    private bool isFollowDue;

    protected LiveComponent() => Gone = gone.Token;

    [Inject] protected TimeProvider Clock { get; set; } = null!;
    [Inject] protected NavigationManager Navigation { get; set; } = null!;
    [Inject] private LiveTopics Topics { get; set; } = null!;
    [Inject] private ICommandDispatcher Dispatcher { get; set; } = null!;
    [Inject] private CircuitLine Line { get; set; } = null!;

    [CascadingParameter]
    private Task<AuthenticationState>? Authentication { get; set; }

    /// <summary>The signed-in member; set before <see cref="Follow"/> is called.</summary>
    protected MemberId Me { get; private set; }

    /// <summary>Cancelled when the component is disposed.</summary>
    protected CancellationToken Gone { get; }

    /// <summary>True if it also appears on static pages, where it shows the values at the time of the request.</summary>
    protected virtual bool RendersOnStaticPages => false;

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
    protected CircuitChannel? NewHtmlChannel() => Line.IsOpen ? new(Runtime) : null;

    /// <summary>Calls <see cref="Follow"/> again and renders, when something other than a parameter changes what to watch.</summary>
    protected async Task FollowAgain()
    {
        var wasRunning = isFollowRunning;
        await KeepTrying(FollowWhileDue);
        if (!wasRunning)
            StateHasChanged();
    }

    /// <summary>Watches a stream for the signed-in member; asked for again, the same watch is returned.</summary>
    protected async Task<Watch<TView>> Watch<TVisibility, TView, TEvent>(
        IViewedId<TVisibility, TView, TEvent> id, bool announcePresence = false)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        await Subscribe(id.Stream, async () =>
        {
            if (IsPrerendering)
                await Topics.CatchUp<TView, TEvent>(id.Stream, Gone);
            return await Topics.Watch(id, Me, Dispatch, announcePresence && !IsPrerendering, Gone);
        });

    /// <summary>Watches a list for the signed-in member; the same topic and name give the same watch.</summary>
    protected async Task<IndexWatch<T>> WatchIndex<T>(
        string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> visibility)
        where T : class =>
        await Subscribe((topic, name, typeof(T)), () => Topics.WatchIndex(topic, name, query, visibility, Me, Dispatch, Gone));

    /// <summary>
    /// Sends the signed-in member's command and, when it is recorded, returns as soon as the streams watched here show it.
    /// Lists follow within two seconds or say that they are updating.
    /// </summary>
    protected async Task<Outcome> Execute<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command)
        where TCommand : class, ICommand
    {
        if (IsPrerendering)
            throw new InvalidOperationException("A first look sends no command.");

        var outcome = await Dispatcher.Execute(caller, to, id, command, Gone);
        if (outcome is Outcome.Recorded recorded)
            await ShowOwnCommand(to.Stream, recorded);
        return outcome;
    }

    /// <summary>A hundred commands from one press are more than a minute's allowance, so the rest say so and wait for it.</summary>
    protected async Task<Outcome> ExecuteOneOfMany<TCommand, TEvent>(
        IAggregateId<TCommand, TEvent> to, TCommand command, Action<string> say) where TCommand : class, ICommand
    {
        var id = new CommandId(Guid.CreateVersion7().ToString("N"));
        var outcome = await Execute(to, id, command);
        while (outcome is Outcome.Refused refused && refused.Refusal == KernelRefusals.TooFast)
        {
            say("Still saving. Keep this page open.");
            StateHasChanged();
            await Task.Delay(PauseWhenTooFast, Clock, Gone);
            outcome = await Execute(to, id, command);
        }

        return outcome;
    }

    protected sealed override async Task OnParametersSetAsync()
    {
        await base.OnParametersSetAsync();
        var subscribes = RendererInfo.IsInteractive || IsPrerendering || (RendersOnStaticPages && AssignedRenderMode is null);
        if (!subscribes || Gone.IsCancellationRequested)
            return;
        Line.Changed -= OnConnectionChanged;
        Line.Changed += OnConnectionChanged;
        await KeepTrying(FollowWhileDue);
    }

    private async Task FollowWhileDue()
    {
        isFollowDue = true;
        if (isFollowRunning)
            return;
        isFollowRunning = true;
        try
        {
            while (isFollowDue && !Gone.IsCancellationRequested)
            {
                isFollowDue = false;
                await FollowOnce();
            }
        }
        catch (OperationCanceledException) when (Gone.IsCancellationRequested)
        {
            // The page went while it was waiting.
        }
        finally
        {
            isFollowRunning = false;
        }
    }

    public override async ValueTask DisposeAsync()
    {
        if (Gone.IsCancellationRequested)
            return;
        Line.Changed -= OnConnectionChanged;
        await gone.CancelAsync();
        await Unsubscribe(subscriptions.Keys);
        gone.Dispose();
        await base.DisposeAsync();
    }

    private async Task ShowOwnCommand(StreamId stream, Outcome.Recorded recorded)
    {
        foreach (var subscription in subscriptions.Values.ToArray())
            await subscription.ShowOwnCommand(stream, recorded, Gone);
    }

    private async Task FollowOnce()
    {
        if (Authentication is null || (await Authentication).User is not { Identity.IsAuthenticated: true } user)
            return;
        caller = user.Caller();
        Me = caller.Member;
        if (IsPrerendering)
            await Topics.CatchUp<MemberView, MemberEvent>(Me.Stream, Gone);
        unwanted.AddRange(subscriptions.Keys);
        try
        {
            // After a failure it may still show what it didn't get to ask for again, so that must stay current.
            await Follow();
            await Unsubscribe(unwanted);
        }
        finally
        {
            unwanted.Clear();
        }
    }

    private async Task<T> Subscribe<T>(object key, Func<Task<T>> open) where T : Subscription
    {
        unwanted.Remove(key);
        if (subscriptions.TryGetValue(key, out var existing))
            return (T)existing;
        var subscription = await open();
        if (Gone.IsCancellationRequested)
        {
            await subscription.DisposeAsync();
            throw new OperationCanceledException(Gone);
        }

        subscription.SetConnected(Line.IsUp);
        subscriptions.Add(key, subscription);
        return subscription;
    }

    private void OnConnectionChanged(object? sender, EventArgs args) => _ = InvokeAsync(() =>
    {
        foreach (var subscription in subscriptions.Values)
            subscription.SetConnected(Line.IsUp);
        if (Line.IsUp && !Gone.IsCancellationRequested)
            Reconnected();
    });

    private Task Dispatch(Action refresh) => IsPrerendering ? Task.CompletedTask : InvokeAsync(() =>
    {
        if (Gone.IsCancellationRequested)
            return;
        refresh();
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

    private async Task Unsubscribe(IEnumerable<object> keys)
    {
        foreach (var key in keys.ToArray())
        {
            if (subscriptions.Remove(key, out var subscription))
                await subscription.DisposeAsync();
        }
    }
}
