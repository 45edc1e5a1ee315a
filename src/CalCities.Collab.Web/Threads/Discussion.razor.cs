using System.Globalization;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

/// <summary>
/// A thread as one takes part in it, on its own page or on a bill's. It shows a window on the posts (some 60 at first, 200 at most);
/// what is older or newer comes on demand. The browser's part (threads.js) keeps the place, tells what was read, and holds what is written.
/// </summary>
public sealed partial class Discussion : LiveComponent
{
    /// <summary>Posts shown at first: three screens.</summary>
    internal const int AtFirst = 60;

    /// <summary>Posts that come with one press.</summary>
    internal const int Step50 = 50;

    /// <summary>Posts on the page at most: what a slow phone lays out at once.</summary>
    internal const int AtMost = 200;

    private Watch<ThreadView>? thread;
    private ThreadView? view;
    private Composer? composer;
    private ElementReference room;
    private ThreadId shown;
    private int from, to;
    private Versions? readBefore;
    private Reading? reading;
    private bool atEnd = true, isStarted;
    private PostId? seek;
    private DateOnly today;

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }

    /// <summary>True on the thread's own page: its title is the page's heading.</summary>
    [Parameter] public bool IsPage { get; set; }

    /// <summary>How many of the latest posts it opens with.</summary>
    [Parameter] public int Latest { get; set; } = AtFirst;

    /// <summary>Told what the thread is called, for the window's title.</summary>
    [Parameter] public EventCallback<string> TitleChanged { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;
    [Inject] private InboxReader Inbox { get; set; } = null!;

    private Standing Standing => thread!.Viewer!.Standing;
    private bool CanWrite => view?.Head is { } head && ThreadRights.MayWrite(Standing, head.Group);
    private bool CanChair => view?.Head is { } head && ThreadRights.MayChair(Standing, head.Group);
    private bool CanHide => view?.Head is { } head && ThreadRights.MayHide(Standing, head.Group);
    private IDraftsAndMarksGrain Desk => Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);

    protected override async Task Follow()
    {
        thread = await Watch<ThreadSight, ThreadView, ThreadEvent>(Thread.Stream, present: true);
        if (shown != Thread)
        {
            shown = Thread;
            (readBefore, reading) = ((await Desk.ReadIn([Thread])).Values.Single(), null);
            if (thread.View?.Head is { } head)
                await TitleChanged.InvokeAsync(head.Title);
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
        today = Pacific.Day(Clock.GetUtcNow());
        if (view?.Head is null)
            return;
        var count = view.Posts.Count;
        if (!isStarted)
        {
            (from, to, heardUpTo, isStarted) = (Math.Max(0, count - Latest), count, view.Version, true);
        }
        else if (to == LastShown && (atEnd || count - from <= AtMost))
        {
            to = count;
            from = Math.Max(from, to - AtMost);
        }

        LastShown = count;
        if (readBefore is not null)
            reading ??= new(view, readBefore, Me, from);

        Hear();
        Present();
    }

    /// <summary>How many posts there were when the window was last looked at.</summary>
    private int LastShown { get; set; }

    private void ShowEarlier()
    {
        from = Math.Max(0, from - Step50);
        to = Math.Min(to, from + AtMost);
    }

    private void ShowLater()
    {
        to = Math.Min(view!.Posts.Count, to + Step50);
        from = Math.Max(from, to - AtMost);
    }

    private void Writes() => thread?.Signal(Kernel.Passing.Writing);

    /// <summary>The browser has had the posts of these numbers on the screen.</summary>
    [JSInvokable]
    public Task Read(int[]? numbers) => view is null || numbers is null ? Task.CompletedTask : MarkRead(Reading.Of(view, numbers));

    private async Task MarkRead(Versions seen)
    {
        await Desk.MarkRead(Thread, seen);
        Inbox.Tell(Me);
        if (reading?.Take(seen) == true)
            StateHasChanged();
    }

    /// <summary>Whether the end of the posts is in sight: only then does the window move on with new ones.</summary>
    [JSInvokable]
    public void AtEnd(bool isInSight) => atEnd = isInSight;

    /// <summary>Brings a post onto the page, wherever it stands in the thread; true if there is such a post.</summary>
    [JSInvokable]
    public bool Seek(string id)
    {
        if (view?.Find(new PostId(id)) is not { } post)
            return false;
        if (post.Number <= from || post.Number > to)
        {
            from = Math.Max(0, post.Number - 1 - AtFirst / 3);
            to = Math.Min(view.Posts.Count, from + AtFirst);
        }

        seek = post.Id;
        StateHasChanged();
        return true;
    }

    public override async ValueTask DisposeAsync()
    {
        if (announcing is not null)
            await announcing.DisposeAsync();
        await base.DisposeAsync();
    }

    /// <summary>The blocks that the window touches, each with its place in the thread.</summary>
    private IEnumerable<(int First, ShownBlock Block)> Blocks()
    {
        var reader = new PostReader(Me, CanWrite, CanChair, CanHide, reading?.FirstNew, opened);
        for (var first = from - (from % SharedBlock.Length); first < to; first += SharedBlock.Length)
        {
            var shared = SharedBlock.Of(view!, first / SharedBlock.Length, today);
            var shown = Math.Max(from - first, 0)..Math.Min(to - first, shared.Posts.Length);
            yield return (first, new(shared, shown, reader) { Below = HasSomethingBelow(shared) ? Below : null });
        }
    }

    private bool HasSomethingBelow(SharedBlock block) =>
        (editing ?? hiding ?? RefusedPost) is not null && block.Posts.Any(HasSomethingBelow);

    private bool HasSomethingBelow(SharedPost shared) => Below(shared.Post) is not null;

    private bool Stands(PostId post) => view!.Find(post) is { State: PostState.Standing };

    private bool Agrees(PostView post) => post.Agreements.Any(agreement => agreement.Member == Me);

    private static string Shortened(PostView post)
    {
        var words = PostWords.Plain(post.Text!.Body);
        return words.Length <= 120 ? words : $"{words[..119].TrimEnd('\ud83c', '\ud83d', '\ud83e')}…";
    }

    private string Anchor(string part) => $"{part}-{Thread}";

    private static string Counted(int count, string one, string many) => string.Create(CultureInfo.InvariantCulture, $"{count:N0} {(count == 1 ? one : many)}");
}
