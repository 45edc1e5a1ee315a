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

    /// <summary>In a crowd, the rest of the page waits one to two times this for each person who is here.</summary>
    private const int DelayMsPerPerson = 10;

    private const int TickMs = 250;

    private CircuitChannel? channel;
    private ShownPosts rows = new(null);
    private PeopleHere? people;
    private WhoIsHere here = WhoIsHere.OnlyTheReader;
    private (Viewer?, LiveState, long?) renderedFor;
    private ITimer? delayedRender;

    /// <summary>Posts and agreements leave this value as it is. Any other change renders at once, since it may hide a post.</summary>
    private (Viewer?, LiveState, long?) UrgentState => (thread!.Viewer, thread.State, thread.View?.LastOtherChange);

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

        var ownRowsBefore = rows.DrawnByBlazor;
        UpdateModelAndRows();
        if (rows.DrawnByBlazor != ownRowsBefore)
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
            model = new DiscussionModel(view, viewer, today, readBefore!, IsPage, latest);
            channel = NewHtmlChannel();
            rows = new ShownPosts(channel);
        }

        var announcement = model.Apply(view, viewer, today);
        model.OfferFloor(Meeting?.GiveFloor is not null);
        rows.Show(model.Posts, model.Reader, Meeting is { IsVoting: true } ? null : announcement);
    }

    /// <summary>The count changes at once, and the names when they have been looked up.</summary>
    private void UpdateWhoIsHere()
    {
        var now = PeopleHere.Of(thread!.Presence, Queries);
        var isNew = now != people;
        people = now;
        if (now.Named.IsCompleted)
        {
            here = new WhoIsHere(now.CountWith(Me), now.Names, now.WritingBeside(Me), now.Faces);
            return;
        }

        here = here with { Count = now.CountWith(Me) };
        if (isNew && RendererInfo.IsInteractive)
            _ = now.Named.ContinueWith(_ => InvokeAsync(Render), TaskScheduler.Default).Unwrap();
    }

    private void RenderLater() =>
        delayedRender ??= Clock.CreateTimer(_ => _ = InvokeAsync(Render), null, RenderDelay(), Timeout.InfiniteTimeSpan);

    /// <summary>
    /// The delay is random, so that pages don't all render at once. It ends on a tick of the clock, so that several pages share one
    /// wake-up of a thread, which costs as much as a row.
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
}
