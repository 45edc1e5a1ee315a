using Bunit;
using CalCities.Collab.Live.Html;
using CalCities.Collab.Threads.Posts;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

/// <summary>Rows of posts by themselves: who shares one, and what it may hold.</summary>
[Quick]
public sealed class PostRowTests : BunitContext
{
    private static readonly ThreadId Bins = new("bins");
    private static readonly PostSurroundings Alone = new(null, null, false, new DateOnly(2026, 11, 24));

    [Fact]
    public void What_everyone_sees_of_a_post_is_worked_out_once_and_again_when_its_surroundings_change()
    {
        var post = Post();
        var first = SharedPost.Of(Bins, post, Alone);
        Assert.Same(first, SharedPost.Of(Bins, post, Alone with { }));
        var pinned = SharedPost.Of(Bins, post, Alone with { IsPinned = true });
        Assert.Contains("pinned</span></div>", pinned.Html(default).Markup.Value, StringComparison.Ordinal);
        Assert.Same(pinned, SharedPost.Of(Bins, post, Alone with { IsPinned = true }));
    }

    [Fact]
    public void Readers_share_a_row_unless_it_is_their_own_or_they_agree_with_it()
    {
        var shared = SharedBlock.Of(With(Thread(1), new ThreadEvent.Agreed(new("p1"), By)), 0, Alone.Today).Posts[0];
        SharedHtml Of(string reader) => shared.Html(Reader(reader).LookOf(shared));

        Assert.Same(Of("one"), Of("another"));
        Assert.Equal(["Agree 1", "Reply", "More"], Buttons(Of("one")));
        Assert.Equal(["Edit", "Reply", "More", "1 agrees"], Buttons(Of("m")));

        IEnumerable<string> Buttons(SharedHtml row) => Shown([row]).FindAll(".actions > button").Select(one => one.TextContent);
    }

    [Fact]
    public void Names_and_quoted_words_stay_text_also_where_their_html_is_shared()
    {
        const string Hostile = "<img src=x onerror=alert(1)> & \"quotes\"";
        var by = new Byline(Hostile, "</b><script>", Role.Member, Duty.None);
        var view = With(Thread(0), Posted(1, Hostile) with { By = by }, new ThreadEvent.Agreed(new("p1"), by),
            Posted(2, "No.") with { Quote = new Quote(new("p1"), 0, 0, Hostile.Length) });
        var reader = Reader("one").With(new("p1"), new(History: false, AllWhoAgree: true));
        var block = Shown([.. SharedBlock.Of(view, 0, Alone.Today).Posts.Select(post => post.Html(reader.LookOf(post)))]);
        Assert.Equal(
            (by.DisplayName, $"Quoting {by.DisplayName}", Hostile, $"{by.DisplayName} agrees"),
            (Text(".by b"), Text(".cited a"), Text(".cited p"), Text(".agreed")));
        Assert.Equal("Post 1 by " + by.DisplayName, block.Find("article").GetAttribute("aria-label"));
        Assert.Empty(block.FindAll("img, script"));

        string Text(string selector) => block.Find(selector).TextContent;
    }

    [Fact]
    public void Hidden_words_are_in_no_row_of_who_may_not_read_them_whoever_looked_before()
    {
        var view = With(Thread(2), new ThreadEvent.Hidden(new("p2"), By, "Rude"));
        foreach (var (viewer, reads) in new[] { ("m", true), ("other", false), ("m", true), ("other", false) })
        {
            var seen = ThreadVisibility.For(new Viewer(new(viewer), new Profile(By.Office, By.City, Duty.Staff, [])), view)!;
            Assert.Equal(reads, Block(seen).Markup.Contains("Rates follow costs, 2.", StringComparison.Ordinal));
        }
    }

    private static Byline By => new("Mayor", "Davis", Role.Chair, Duty.None);

    private static PostView Post() => Thread(1).Posts[0];

    private static ThreadEvent.Posted Posted(int number, string body) => new(new($"p{number}"), By, Stance.None, null, null, body, []);

    private static ThreadView Thread(int posts) => With(
        ThreadView.Blank(Bins.Stream),
        [
            new ThreadEvent.Opened(By, new("eq"), "Environmental Quality", null, null, "Bins", Readers.AllMembers),
            .. Enumerable.Range(1, posts).Select(i => Posted(i, $"Rates follow costs, {i}.")),
        ]);

    private static ThreadView With(ThreadView view, params ThreadEvent[] events) => events.Aggregate(view, (before, happened) =>
        ThreadView.Fold(before, new(Bins.Stream, before.Version + 1, 0, new("c"), 0, Author, DateTimeOffset.UnixEpoch, happened)));

    private static ActorName Author => new(new("m"), null);

    private static ReaderRowState Reader(string who) => new(new(who), RowRights.Write, null, []);

    private IRenderedComponent<IComponent> Block(ThreadView view) =>
        Shown(SharedBlock.Of(view, 0, Alone.Today).Posts.Select(shared => shared.Html(Reader("reader").LookOf(shared))));

    private IRenderedComponent<IComponent> Shown(IEnumerable<SharedHtml> rows) =>
        Render(builder => builder.AddMarkupContent(0, string.Concat(rows.Select(row => row.Markup.Value))));
}
