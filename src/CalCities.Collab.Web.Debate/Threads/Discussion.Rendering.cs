using System.Security.Cryptography;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Html;
using CalCities.Collab.Threads.Layouts;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

// This file decides when a change is drawn. The posts' rows are sent at once, as HTML that all pages share. When many people have the
// discussion open, Blazor renders the rest of the page later.
public sealed partial class Discussion
{
    /// <summary>With this many people here, a post or an agreement updates its row at once, and the rest of the page later.</summary>
    internal const int Crowd = 100;

    /// <summary>Each person in a crowd adds this much to the shortest delay before a render. See <see cref="RenderDelay"/>.</summary>
    private const int DelayMsPerPerson = 10;

    private const int TickMs = 250;

    private CircuitChannel? channel;
    private ShownPosts rows = new(channel: null);
    private PeopleHere? lastPresence;
    private WhoIsHere here = WhoIsHere.OnlyTheReader;
    private UrgentValues renderedUrgentValues;
    private ITimer? delayedRender;

    private UrgentValues CurrentUrgentValues => new(thread!.Viewer, thread.State, thread.View?.LastNonPostVersion);

    public override ValueTask DisposeAsync()
    {
        CancelDelayedRender();
        return base.DisposeAsync();
    }

    protected override void ShowChange()
    {
        var mustRenderNow = here.Count < Crowd || CurrentUrgentValues != renderedUrgentValues;
        if (mustRenderNow)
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

        // Gone is canceled when the component is disposed.
        if (thread is null || Gone.IsCancellationRequested)
            return;

        UpdateModelAndRows();
        UpdateWhoIsHere();
        renderedUrgentValues = CurrentUrgentValues;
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
            // In a meeting, the discussion opens with the posts that were written since its agenda item was called.
            var wantedPostCount = Meeting?.NewIn(view) ?? Latest;
            var shownPostCount = Math.Min(wantedPostCount, PostWindow.AtFirst);
            model = new DiscussionModel(view, viewer, today, readAtStartOfVisit!, IsPage, shownPostCount);
            channel = NewHtmlChannel();
            rows = new ShownPosts(channel);
        }

        var announcement = model.Apply(view, viewer, today);
        model.OfferFloor(isOffered: Meeting?.GiveFloor is not null);

        // New posts aren't announced during a vote, so that a screen reader doesn't talk over the call to vote.
        var isVoting = Meeting is { IsVoting: true };
        rows.Show(model.Posts, model.RowState, isVoting ? null : announcement);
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
        delayedRender ??= Clock.CreateTimer(_ => _ = InvokeAsync(Render), state: null, RenderDelay(), period: Timeout.InfiniteTimeSpan);

    /// <summary>
    /// The delay is random, so that pages don't all render at once. The delay ends on a multiple of <see cref="TickMs"/>, so that
    /// many pages' timers fire together, which is cheaper.
    /// </summary>
    private TimeSpan RenderDelay()
    {
        var shortestMs = here.Count * DelayMsPerPerson;
        var randomMs = RandomNumberGenerator.GetInt32(shortestMs, 2 * shortestMs);

        // Adding a tick and then rounding down gives the next tick after the random delay.
        var delayMs = randomMs + TickMs;
        var dueUnixMs = Clock.GetUtcNow().ToUnixTimeMilliseconds() + delayMs;
        var msPastTick = dueUnixMs % TickMs;
        return TimeSpan.FromMilliseconds(delayMs - msPastTick);
    }

    private void CancelDelayedRender()
    {
        delayedRender?.Dispose();
        delayedRender = null;
    }

    /// <summary>The page renders at once when any of these changes, even in a crowd, since the change may hide a post.</summary>
    /// <param name="LastNonPostVersion">The version of the last event that was neither a post, an agreement nor a stance.</param>
    private readonly record struct UrgentValues(Viewer? Viewer, LiveState State, long? LastNonPostVersion);
}
