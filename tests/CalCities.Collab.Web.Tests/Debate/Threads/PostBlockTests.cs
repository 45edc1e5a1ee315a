using System.Reflection;
using Bunit;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.Components.Rendering;

namespace CalCities.Collab.Threads;

/// <summary>Blocks of posts by themselves: what they share, and what a circuit holds of them.</summary>
[Quick]
public sealed class PostBlockTests : BunitContext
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
        Assert.EndsWith("pinned</span></div>", pinned.Head!.Value.Value, StringComparison.Ordinal);
        Assert.Same(pinned, SharedPost.Of(Bins, post, Alone with { IsPinned = true }));
    }

    [Fact]
    public void Only_a_standing_post_with_one_text_shares_its_head()
    {
        var post = Post();
        Assert.NotNull(SharedPost.Of(Bins, post, Alone).Head);
        Assert.Null(SharedPost.Of(Bins, post with { State = PostState.Hidden }, Alone).Head);
        Assert.Null(SharedPost.Of(Bins, post with { State = PostState.Withdrawn, Revisions = [] }, Alone).Head);
        Assert.Null(SharedPost.Of(Bins, post with { Revisions = post.Revisions.Add(post.Revisions[0]) }, Alone).Head);
    }

    [Fact]
    public void A_shared_head_is_what_the_row_would_have_rendered()
    {
        var post = Post() with { Stance = Stance.For, InReplyTo = new PostId("first"), Quote = new Quote(new("cited"), 0, 0, 5) };
        var around = new PostSurroundings("Mayor, Davis", "Rates", true, new DateOnly(2026, 11, 24));
        var own = Render<PostHead>(p => p.Add(c => c.Thread, Bins).Add(c => c.Post, post).Add(c => c.Around, around));
        own.MarkupMatches(SharedPost.Of(Bins, post, around).Head!.Value.Value);
    }

    [Fact]
    public void Names_and_quoted_words_stay_text_also_where_their_html_is_shared()
    {
        const string Hostile = "<img src=x onerror=alert(1)> & \"quotes\"";
        var by = new Byline(Hostile, "</b><script>", Role.Member, Duty.None);
        var view = With(Thread(0), Posted(1, Hostile) with { By = by }, new ThreadEvent.Agreed(new("p1"), by),
            Posted(2, "No.") with { Quote = new Quote(new("p1"), 0, 0, Hostile.Length) });
        var block = Block(view);
        Assert.Equal(
            (by.DisplayName, $"Quoting {by.DisplayName}", Hostile, $"{by.DisplayName} agrees"),
            (Text(".by b"), Text(".cited a"), Text(".cited p"), Text(".agreed span")));
        Assert.Equal("Post 1 by " + by.DisplayName, block.Find("article").GetAttribute("aria-label"));
        Assert.Empty(block.FindAll("img, script"));

        string Text(string selector) => block.Find(selector).TextContent;
    }

    [Fact]
    public void A_block_stays_the_same_object_until_something_in_it_changes()
    {
        var view = With(Thread(24), Posted(25, "As I said.") with { Quote = new Quote(new("p1"), 0, 0, 5) });
        (ThreadEvent Happens, bool[] Stay)[] cases =
        [
            (Posted(26, "More."), [true, true, false]),
            (new ThreadEvent.Agreed(new("p11"), By), [true, false, true]),
            (new ThreadEvent.Pinned(new("p20"), By), [true, false, true]),
            (new ThreadEvent.Hidden(new("p1"), By, "Rude"), [false, true, false]),
            (new ThreadEvent.Closed(By), [true, true, true]),
        ];
        foreach (var (happens, stay) in cases)
        {
            var before = Blocks(view, Alone.Today);
            view = With(view, happens);
            Assert.Equal(stay, Blocks(view, Alone.Today).Zip(before, ReferenceEquals));
        }

        Assert.Empty(Blocks(view, Alone.Today).Intersect(Blocks(view, Alone.Today.AddDays(1))));
    }

    [Fact]
    public void Hidden_words_are_in_no_block_of_who_may_not_read_them_whoever_looked_before()
    {
        var view = With(Thread(2), new ThreadEvent.Hidden(new("p2"), By, "Rude"));
        foreach (var (viewer, reads) in new[] { ("m", true), ("other", false), ("m", true), ("other", false) })
        {
            var seen = ThreadSight.For(new Viewer(new(viewer), new Standing(By.Office, By.City, Duty.Staff, [])), view)!;
            Assert.Equal(reads, Block(seen).Markup.Contains("Rates follow costs, 2.", StringComparison.Ordinal));
        }
    }

    /// <summary>Blazor holds frames of 40 bytes in arrays that double; a page has six blocks and more.</summary>
    [Fact]
    public void A_block_in_which_nothing_is_opened_fits_256_frames()
    {
        var agreements = Enumerable.Range(1, SharedBlock.Length).Select(i => new ThreadEvent.Agreed(new($"p{i}"), By));
        var block = Block(With(Thread(SharedBlock.Length), [.. agreements]));
        Assert.Equal(["Reply", "Agree 1", "More"], block.FindAll("#post-p1 button").Select(button => button.TextContent));

        using var builder = new RenderTreeBuilder();
        typeof(PostBlock).GetMethod("BuildRenderTree", BindingFlags.Instance | BindingFlags.NonPublic)!.Invoke(block.Instance, [builder]);
        Assert.InRange(builder.GetFrames().Count, 1, 256);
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

    private static SharedBlock[] Blocks(ThreadView view, DateOnly today) =>
        [.. Enumerable.Range(0, 3).Select(index => SharedBlock.Of(view, index, today))];

    private IRenderedComponent<PostBlock> Block(ThreadView view) => Render<PostBlock>(p => p.Add(
        block => block.Block, new(SharedBlock.Of(view, 0, Alone.Today), .., new(new("reader"), true, true, true, new("p1"), []))));
}
