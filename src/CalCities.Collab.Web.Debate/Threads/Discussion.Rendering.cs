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
    internal const int CrowdSize = 100;

    /// <summary>Each person in a crowd adds this much to the shortest delay before a render. See <see cref="RenderDelay"/>.</summary>
    private const int DelayMsPerPerson = 10;

    private const int TickMs = 250;

    private CircuitChannel? rowChannel;
    private ShownPosts rows = new(channel: null);
    private PeopleHere? lastPresence;
    private WhoIsHere whoIsHere = WhoIsHere.OnlyTheReader;
    private UrgentValues renderedUrgentValues;
    private ITimer? delayedRender;

    private UrgentValues CurrentUrgentValues => new(threadWatch!.Viewer, threadWatch.State, threadWatch.View?.LastFullRedrawVersion);

    public override ValueTask DisposeAsync()
    {
        CancelDelayedRender();
        return base.DisposeAsync();
    }

    protected override void ShowChange()
    {
        var mustRenderNow = whoIsHere.Count < CrowdSize || CurrentUrgentValues != renderedUrgentValues;
        if (mustRenderNow)
        {
            Render();
            return;
        }

        // Most rows go out now as shared HTML. The few that Blazor draws, such as one with an open form, need a render.
        var blazorRowsBefore = rows.BlazorRows;
        UpdateModelAndSendRows();
        var haveBlazorRowsChanged = !rows.BlazorRows.SequenceEqual(blazorRowsBefore);
        if (haveBlazorRowsChanged)
            Render();
        else
            RenderLater();
    }

    /// <summary>Rows that were sent while the connection was down are lost, so all are sent again.</summary>
    protected override void Reconnected()
    {
        rows = new ShownPosts(rowChannel);
        Render();
    }

    private void Render()
    {
        CancelDelayedRender();

        var isDisposed = Gone.IsCancellationRequested;
        if (threadWatch is null || isDisposed)
            return;

        UpdateModelAndSendRows();
        UpdateWhoIsHere();
        renderedUrgentValues = CurrentUrgentValues;
        StateHasChanged();
    }

    private void UpdateModelAndSendRows()
    {
        if (threadWatch is not { View: { Head: not null } view, Viewer: { } viewer })
        {
            model = null;
            return;
        }

        var today = California.Day(Clock.GetUtcNow());
        if (model is null)
        {
            var wantedPostCount = Meeting?.CountPostsToOpenWith(view) ?? InitialPostCount;
            var shownPostCount = Math.Min(wantedPostCount, PostWindow.MaxInitialPosts);
            model = new DiscussionModel(view, viewer, today, readAtStartOfVisit!, IsOnOwnPage, shownPostCount);
            rowChannel = NewHtmlChannel();
            rows = new ShownPosts(rowChannel);
        }

        var announcement = model.Apply(view, viewer, today);
        model.ShowMeetingEvents(Meeting?.Events ?? []);

        // New posts aren't announced during a vote, so that a screen reader doesn't talk over the call to vote.
        var isVoting = Meeting is { IsVoting: true };
        rows.Show(model.Posts, model.RowState, isVoting ? null : announcement);
    }

    /// <summary>The count changes at once, and the names when they have been looked up.</summary>
    private void UpdateWhoIsHere()
    {
        var presence = PeopleHere.Of(threadWatch!.Presence, Queries);
        var hasChanged = presence != lastPresence;
        lastPresence = presence;

        var count = presence.CountWith(Me);
        if (presence.NamesLoaded.IsCompleted)
        {
            whoIsHere = new WhoIsHere(count, presence.Names, presence.WhoElseIsWriting(Me), presence.Faces);
            return;
        }

        whoIsHere = whoIsHere with { Count = count };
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
        var shortestMs = whoIsHere.Count * DelayMsPerPerson;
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
    /// <param name="LastFullRedrawVersion">It changes with every event but a new post, an agreement or a stance.</param>
    private readonly record struct UrgentValues(Viewer? Viewer, LiveState State, long? LastFullRedrawVersion);
}
