using System.Globalization;
using CalCities.Collab.Search;

namespace CalCities.Collab.Threads.Posts;

/// <summary>
/// The posts that matched a filter when it was chosen, and later ones that match. They keep their places while someone reads: a post
/// that is read or gains agreements doesn't move. It sees only the viewer's own view, so words that are withheld there match nothing.
/// </summary>
internal sealed class FilteredPosts
{
    private static readonly Memo<Revision, string> Searched = new();

    private readonly PostKind kind;
    private readonly TextFilter typed;
    private readonly int? number;
    private readonly MemberId reader;
    private readonly Versions read;
    private readonly List<int> places;
    private ThreadView last;

    public FilteredPosts(ThreadView view, PostFilter filter, MemberId reader, Versions read)
    {
        (last, kind, this.reader, this.read) = (view, filter.Kind, reader, read);
        typed = new(filter.Typed);
        if (filter.Typed.Trim() is ['#', .. var digits] && int.TryParse(digits, CultureInfo.InvariantCulture, out var asked))
            number = asked;
        var found = view.Posts.Where(Matches);
        if (kind == PostKind.MostAgreed)
            found = found.OrderByDescending(post => post.Agreements.Length);
        places = [.. found.Select(post => post.Number - 1)];
        Window = PostWindow.AtStart(places.Count);
    }

    public PostWindow Window { get; }

    /// <summary>The places in the thread, from 0, of the matches in the window.</summary>
    public IEnumerable<int> Shown => places.Take(Window.From..Window.To);

    public void TakeInNewPosts(ThreadView view, bool isEndInSight)
    {
        if (ReferenceEquals(view.Posts, last.Posts))
            return;
        if (!typed.IsEmpty && number is null)
            places.RemoveAll(place => view.Posts[place].Text is null);
        for (var place = last.Posts.Count; place < view.Posts.Count; place++)
        {
            if (Matches(view.Posts[place]))
                places.Add(place);
        }

        last = view;
        Window.TakeInNewPosts(places.Count, isEndInSight);
    }

    /// <summary>Brings a post into the window; false if it is not among the matches.</summary>
    public bool Include(PostView post)
    {
        var place = places.IndexOf(post.Number - 1);
        if (place >= 0)
            Window.Include(place);
        return place >= 0;
    }

    private bool Matches(PostView post) => IsOfKind(post) && (number is null ? HoldsWords(post) : post.Number == number);

    private bool IsOfKind(PostView post) => kind switch
    {
        PostKind.All => true,
        PostKind.New => post.Author != reader && !read.Contains(post.Version),
        PostKind.Mine => post.Author == reader,
        _ when post.State != PostState.Standing => false,
        PostKind.For => post.Stance == Stance.For,
        PostKind.IfAmended => post.Stance == Stance.IfAmended,
        PostKind.Against => post.Stance == Stance.Against,
        PostKind.Questions => post.Stance == Stance.Question,
        _ => post.Stance != Stance.Question && !post.Agreements.IsEmpty,
    };

    private bool HoldsWords(PostView post)
    {
        if (typed.IsEmpty)
            return true;
        if (post.Text is not { } revision)
            return false;
        var text = Searched.Get(revision, known => SearchText.Of($"{post.By.DisplayName} {PostWords.Plain(known.Body)}"));
        return typed.Matches(text);
    }
}
