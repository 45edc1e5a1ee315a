using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Threads;

/// <summary>One visit to a thread: the posts of others that were new when it began, and which of them are still unread.</summary>
internal sealed class Reading
{
    private readonly List<PostView> unread;

    /// <param name="firstShown">How many posts stand before those that the page opens with.</param>
    public Reading(ThreadView view, Versions read, MemberId reader, int firstShown)
    {
        var beginsAtTheTop = read.Runs.IsEmpty && firstShown == 0;
        unread = beginsAtTheTop ? [] : [.. view.Posts.Where(post => post.Author != reader && !read.Contains(post.Version))];
        FirstNew = read.Runs.IsEmpty ? null : Next;
    }

    /// <summary>Where "New since you last read" stands during this visit.</summary>
    public PostId? FirstNew { get; }

    public PostId? Next => unread.FirstOrDefault()?.Id;

    public int Left => unread.Count;

    /// <summary>What is read with the posts of these numbers: each with what happened since the one before, so that runs meet.</summary>
    public static Versions Of(ThreadView view, IEnumerable<int> numbers) => Versions.None.With(
        from number in numbers
        where number >= 1 && number <= view.Posts.Count
        select new VersionRun(number == 1 ? 0 : view.Posts[number - 2].Version, view.Posts[number - 1].Version));

    /// <summary>True when fewer are left by it.</summary>
    public bool Take(Versions seen) => unread.RemoveAll(post => seen.Contains(post.Version)) > 0;
}
