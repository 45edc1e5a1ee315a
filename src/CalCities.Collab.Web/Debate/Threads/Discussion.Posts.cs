using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

// Which posts are on the page: a window on all of them, or on those that a filter lets through.
public sealed partial class Discussion
{
    private readonly ShownPosts rows = new();
    private RowFeed? feed;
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

    /// <summary>New lines redraw their posts, so a sounding, which changes a motion but no line, must not make any.</summary>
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
        var given = (thread!.Viewer, view!.Closing, reading, opened, linesByPost, editing ?? hiding ?? answering, RefusedPost);
        if (given.Equals(authorized))
            return;
        authorized = given;
        var group = view.Head!.Group;
        var rights = If(ThreadRights.MayWrite(Standing, group), RowRights.Write)
            | If(ThreadRights.MayChair(Standing, group), RowRights.Chair)
            | If(ThreadRights.MayHide(Standing, group), RowRights.Hide)
            | If(ThreadRights.MarkAnswer.Allows(Standing.To(group)), RowRights.MarkAnswers)
            | If(ThreadRights.RequestWithholding.Allows(Standing.To(group)), RowRights.Withhold)
            | If(IsPage && view.Closing is null && ThreadRights.Propose.Allows(Standing.To(group)), RowRights.Propose);
        Reader = new(Me, rights, reading?.FirstNew, opened)
        {
            Lines = linesByPost,
            WithForm = editing ?? hiding ?? answering,
            WithRefusal = RefusedPost,
        };

        static RowRights If(bool isAllowed, RowRights right) => isAllowed ? right : RowRights.None;
    }

    /// <summary>Moves the window with the posts, and sends the rows that have changed.</summary>
    private void ShowRows()
    {
        window!.Follow(view!.Posts.Count, atEnd && filtered is null);
        filtered?.Follow(view, atEnd);
        rows.Show(filtered?.Shown.Select(PostAt) ?? PostsInWindow(), Reader, feed);
    }

    private SharedPost PostAt(int place) => SharedBlock.Of(view!, place / SharedBlock.Length, today).Posts[place % SharedBlock.Length];

    private IEnumerable<SharedPost> PostsInWindow()
    {
        for (var place = window!.From; place < window.To;)
        {
            var (index, start) = Math.DivRem(place, SharedBlock.Length);
            var block = SharedBlock.Of(view!, index, today).Posts;
            for (var i = start; i < block.Length && place < window.To; i++, place++)
                yield return block[i];
        }
    }
}
