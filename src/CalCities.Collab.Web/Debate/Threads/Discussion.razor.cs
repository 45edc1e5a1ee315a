using CalCities.Collab.Design;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

/// <summary>
/// A thread as one takes part in it, on its own page or on a bill's. It shows a window on the posts (some 60 at first, 200 at most);
/// what is older or newer comes on demand. The browser's part (threads.js) keeps the place, tells what was read, and holds what is written.
/// </summary>
public sealed partial class Discussion : LiveComponent
{
    internal static readonly PageTab[] PageTabs =
    [
        new("posts", "Posts"),
        new("overview", "Overview and motions", "motion-", "poll-", "proposed-motions", "what-happened", "opening-question",
            "where-we-stand", "thread-summary", "common-ground", "open-questions", "our-groups"),
    ];

    private Watch<ThreadView>? thread;
    private ThreadView? view;
    private Composer? composer;
    private ElementReference room;
    private ThreadId shown;
    private Versions? read;
    private Reading? reading;
    private DateOnly today;
    private bool hasWritten;

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }

    /// <summary>True on the thread's own page: its title is the page's heading.</summary>
    [Parameter] public bool IsPage { get; set; }

    /// <summary>How many of the latest posts it opens with.</summary>
    [Parameter] public int Latest { get; set; } = PostWindow.AtFirst;

    /// <summary>A post that gets the focus once the thread is shown.</summary>
    [Parameter] public PostId? OpensAt { get; set; }

    /// <summary>The tab that its own page opens with on a phone. Later the browser switches them (thread-tabs.js).</summary>
    [Parameter] public PageTab? Tab { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private InboxReader Inbox { get; set; } = null!;

    private Standing Standing => thread!.Viewer!.Standing;
    private bool CanPost => Reader.MayWrite && view!.Closing is null;
    private int Unread => reading?.Left ?? 0;
    private IDraftsAndMarksGrain Desk => field ??= Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);

    /// <summary>A post changes none of this, except on a bill's page, where the header counts posts and stances.</summary>
    private object HeaderShows =>
        (IsPage ? 0 : view!.Version, progress?.State, (here, hereNames, hasWritten), Debater, view!.Head, view.Closing, thread!.State);

    protected override async Task Follow()
    {
        thread = await Watch(Thread, present: true);
        if (shown != Thread)
        {
            (shown, seek) = (Thread, OpensAt);
            (read, reading) = ((await Desk.ReadIn([Thread])).Values.Single(), null);
        }
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (view?.Head is null || Gone.IsCancellationRequested)
            return;
        await StartScript("./threads.js", "follow", room);
        if (seek is { } post && IsScriptStarted)
        {
            seek = null;
            await CallScript("show", post.Value);
        }
    }

    /// <summary>Takes what is new into account, once a rendering: the window, what was unread, who is here.</summary>
    private void Take()
    {
        view = thread?.View;
        today = California.Day(Clock.GetUtcNow());
        if (view?.Head is null)
        {
            // The list leaves the page, and its rows with it.
            feed = null;
            rows.SendAllAgain();
            return;
        }

        feed ??= NewRowFeed();
        if (window is null)
        {
            (window, heardUpTo) = (PostWindow.AtEnd(view.Posts.Count, Latest), view.Version);
            hasWritten = view.Posts.Exists(post => post.Author == Me);
        }

        if (read is not null && reading is null)
        {
            reading = new(view, read, Me, window.From);
            if (IsPage && reading.FirstNew is { } first)
                window.Include(view.Find(first)!.Number - 1);
        }

        PlaceLines();
        Authorize();
        ShowRows();
        Hear();
        Present();
        Drawn();
    }

    protected override void Reconnected()
    {
        rows.SendAllAgain();
        StateHasChanged();
    }

    private void Writes() => thread?.Signal(Kernel.Passing.Writing);

    /// <summary>The browser has had the posts of these numbers on the screen.</summary>
    [JSInvokable]
    public Task Read(int[]? numbers) => view is null || numbers is null ? Task.CompletedTask : MarkRead(Reading.Of(view, numbers));

    private async Task MarkRead(Versions seen)
    {
        await Desk.MarkRead(Thread, seen);
        read = read?.With(seen.Runs);
        Inbox.Tell(Me);
        if (reading?.Take(seen) == true)
            StateHasChanged();
    }

    public override async ValueTask DisposeAsync()
    {
        if (redrawing is not null)
            await redrawing.DisposeAsync();
        if (announcing is not null)
            await announcing.DisposeAsync();
        await base.DisposeAsync();
    }

    private bool Stands(PostId post) => view!.Find(post) is { State: PostState.Standing };

    private bool Agrees(PostView post) => post.Agreements.Any(agreement => agreement.Member == Me);

    private string Anchor(string part) => $"{part}-{Thread}";
}
