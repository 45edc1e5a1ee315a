using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

// Which posts are on the page: a window on all of them, or on those that a filter lets through.
public sealed partial class Discussion
{
    private PostWindow? window;
    private PostFilter filter = PostFilter.None;
    private FilteredPosts? filtered;
    private bool atEnd = true;
    private PostId? seek;
    private object? authorized;
    private ThreadProgress? progress;
    private (ImmutableArray<Proposal> Proposals, int Shown, ThreadProgress? Progress) placedFor;
    private ThreadLine[] lines = [];
    private ILookup<PostId, ThreadLine>? linesByPost;

    private PostReader Reader { get; set; } = null!;

    private PostWindow Window => filtered?.Window ?? window!;

    private string Earlier => ShowMore(Window.From, filtered is null ? "earlier" : "previous");

    private string Later => ShowMore(Window.Count - Window.To, filtered is null ? "later" : "more")
        + (Window.Count - Window.To > PostWindow.Step ? $" of {Window.Count - Window.To:N0}" : "");

    /// <summary>Whether the end of the posts is in sight: only then does the window move on with new ones.</summary>
    [JSInvokable]
    public void AtEnd(bool isInSight) => atEnd = isInSight;

    /// <summary>Brings a post onto the page, wherever it stands, and ends a filter that hides it; true if there is such a post.</summary>
    [JSInvokable]
    public bool Seek(string id)
    {
        if (view?.Find(new PostId(id)) is not { } post)
            return false;
        if (filtered?.Include(post) != true)
        {
            Filter(PostFilter.None);
            window!.Include(post.Number - 1);
        }

        seek = post.Id;
        StateHasChanged();
        return true;
    }

    private void Filter(PostFilter chosen)
    {
        var readThen = read;
        filter = chosen;
        filtered = chosen.Kind == PostKind.All && string.IsNullOrWhiteSpace(chosen.Typed)
            ? null
            : new(view!, chosen, post => post.Author != Me && readThen?.Contains(post.Version) != true);
    }

    /// <summary>After posting, the writer sees their post, whatever was shown before.</summary>
    private void ShowLatest()
    {
        Filter(PostFilter.None);
        (window, atEnd) = (PostWindow.AtEnd(thread!.View!.Posts.Count, Math.Max(window!.To - window.From, Latest)), true);
    }

    private void ShowEarlier() => Window.ShowEarlier();

    private void ShowLater() => Window.ShowLater();

    private static string ShowMore(int left, string which) =>
        $"Show {Plural.Of(Math.Min(left, PostWindow.Step), $"{which} post")}";

    private void Progressed(ThreadProgress now) => progress = now;

    /// <summary>New lines redraw every post, so a sounding, which changes a motion but no line, must not make any.</summary>
    private void PlaceLines()
    {
        var given = (view!.Proposals, view.Proposals.Count(view.IsShown), progress);
        if (!IsPage || given == placedFor)
            return;
        placedFor = given;
        ThreadLine[] now = [.. ThreadLine.OfMotions(view), .. progress?.Results ?? []];
        if (!now.SequenceEqual(lines))
            (lines, linesByPost) = (now, ThreadLine.ByPost(view, now));
    }

    /// <summary>Works out what the rows offer, but only when something has changed that decides it.</summary>
    private void Authorize()
    {
        var given = (thread!.Viewer, view!.Closing, reading, opened, linesByPost);
        if (given.Equals(authorized))
            return;
        authorized = given;
        var group = view.Head!.Group;
        var (mayChair, mayHide) = (ThreadRights.MayChair(Standing, group), ThreadRights.MayHide(Standing, group));
        Reader = new(Me, ThreadRights.MayWrite(Standing, group), mayChair, mayHide, reading?.FirstNew, opened)
        {
            Lines = linesByPost,
            MayMarkAnswers = ThreadRights.MarkAnswer.Allows(Standing.To(group)),
            MayWithhold = ThreadRights.RequestWithholding.Allows(Standing.To(group)),
            MayPropose = IsPage && view.Closing is null && ThreadRights.Propose.Allows(Standing.To(group)),
        };
    }

    /// <summary>The blocks that the window touches, with their places in the thread. Under a filter each shows one post.</summary>
    private IEnumerable<(int First, ShownBlock Block)> Blocks()
    {
        if (filtered is not null)
        {
            foreach (var place in filtered.Shown)
                yield return (place, Block(place, place + 1));
            yield break;
        }

        for (var first = window!.From - (window.From % SharedBlock.Length); first < window.To; first += SharedBlock.Length)
            yield return (first, Block(Math.Max(first, window.From), window.To));
    }

    /// <summary>The posts from a place up to another, or to the end of the first one's block.</summary>
    private ShownBlock Block(int from, int to)
    {
        var (index, start) = Math.DivRem(from, SharedBlock.Length);
        var shared = SharedBlock.Of(view!, index, today);
        var hasBelow = (editing ?? hiding ?? answering ?? RefusedPost) is not null && shared.Posts.Any(one => HasSomethingBelow(one.Post));
        return new(shared, start..Math.Min(start + to - from, shared.Posts.Length), Reader) { Below = hasBelow ? Below : null };
    }

    private bool HasSomethingBelow(PostView post) =>
        post.Id == editing || post.Id == hiding || post.Id == answering || post.Id == RefusedPost;
}
