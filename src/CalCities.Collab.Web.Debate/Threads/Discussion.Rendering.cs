using System.Security.Cryptography;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Html;
using CalCities.Collab.Threads.Layouts;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

// Decides when a change is drawn. The posts' rows go out as shared HTML at once. In a crowd, Blazor renders the rest later.
public sealed partial class Discussion
{
    /// <summary>With so many people here, a post or an agreement updates its row at once, and the rest of the page later.</summary>
    internal const int Crowd = 100;

    /// <summary>The delay in a crowd for each person who is here. Chance makes it up to twice as long.</summary>
    private const int DelayMsPerPerson = 10;

    private const int TickMs = 250;

    private CircuitChannel? channel;
    private ShownPosts rows = new(null);
    private PeopleHere? lastPresence;
    private WhoIsHere here = WhoIsHere.OnlyTheReader;
    private UrgentValues renderedFor;
    private ITimer? delayedRender;

    private UrgentValues UrgentState => new(thread!.Viewer, thread.State, thread.View?.LastNonPostVersion);

    public override ValueTask DisposeAsync()
    {
        CancelDelayedRender();
        return base.DisposeAsync();
    }

    protected override void ShowChange()
    {
        if (here.Count < Crowd || UrgentState != renderedFor)
        {
            Render();
            return;
        }

        // The shared rows go out now. The page renders now too only if a row that Blazor draws has changed.
        var blazorRowsBefore = rows.DrawnByBlazor;
        UpdateModelAndRows();
        if (rows.DrawnByBlazor != blazorRowsBefore)
            Render();
        else
            RenderLater();
    }

    /// <summary>Rows that were sent while the connection was down are lost, so all are sent again.</summary>
    protected override void Reconnected()
    {
        rows = new ShownPosts(channel);
        Render();
    }

    private void Render()
    {
        CancelDelayedRender();
        if (thread is null || Gone.IsCancellationRequested)
            return;

        UpdateModelAndRows();
        UpdateWhoIsHere();
        renderedFor = UrgentState;
        StateHasChanged();
    }

    private void UpdateModelAndRows()
    {
        if (thread is not { View: { Head: not null } view, Viewer: { } viewer })
        {
            model = null;
            return;
        }

        var today = California.Day(Clock.GetUtcNow());
        if (model is null)
        {
            var latest = Math.Min(Meeting?.NewIn(view) ?? Latest, PostWindow.AtFirst);
            model = new DiscussionModel(view, viewer, today, readAtStartOfVisit!, IsPage, latest);
            channel = NewHtmlChannel();
            rows = new ShownPosts(channel);
        }

        var announcement = model.Apply(view, viewer, today);
        model.OfferFloor(Meeting?.GiveFloor is not null);
        rows.Show(model.Posts, model.RowState, Meeting is { IsVoting: true } ? null : announcement);
    }

    /// <summary>The count changes at once, and the names when they have been looked up.</summary>
    private void UpdateWhoIsHere()
    {
        var presence = PeopleHere.Of(thread!.Presence, Queries);
        var hasChanged = presence != lastPresence;
        lastPresence = presence;

        var count = presence.CountWith(Me);
        if (presence.NamesLoaded.IsCompleted)
        {
            here = new WhoIsHere(count, presence.Names, presence.WhoElseIsWriting(Me), presence.Faces);
            return;
        }

        here = here with { Count = count };
        if (hasChanged && RendererInfo.IsInteractive)
            RenderAfter(presence.NamesLoaded);
    }

    private void RenderAfter(Task loading) => _ = loading.ContinueWith(_ => InvokeAsync(Render), TaskScheduler.Default).Unwrap();

    private void RenderLater() =>
        delayedRender ??= Clock.CreateTimer(_ => _ = InvokeAsync(Render), null, RenderDelay(), Timeout.InfiniteTimeSpan);

    /// <summary>
    /// The delay is random, so that pages don't all render at once. It ends on a multiple of <see cref="TickMs"/>, so that
    /// many pages' timers fire together, which is cheaper.
    /// </summary>
    private TimeSpan RenderDelay()
    {
        var shortest = here.Count * DelayMsPerPerson;
        var delay = RandomNumberGenerator.GetInt32(shortest, 2 * shortest) + TickMs;
        var due = Clock.GetUtcNow().ToUnixTimeMilliseconds() + delay;
        var pastTick = due % TickMs;
        return TimeSpan.FromMilliseconds(delay - pastTick);
    }

    private void CancelDelayedRender()
    {
        delayedRender?.Dispose();
        delayedRender = null;
    }

    /// <summary>The page renders at once when any of these changes, even in a crowd, since the change may hide a post.</summary>
    /// <param name="LastNonPostVersion">The version of the last event that was neither a post nor an agreement.</param>
    private readonly record struct UrgentValues(Viewer? Viewer, LiveState State, long? LastNonPostVersion);
}
