using System.Buffers;
using System.IO.Pipelines;
using System.Text.Json;
using CalCities.Collab.Live.Html;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Threads;

/// <summary>What a reader sees of a discussion, without a page.</summary>
[Quick]
public sealed class DiscussionModelTests
{
    private static readonly ThreadId Bins = new("bins");
    private static readonly DateOnly Today = new(2026, 11, 24);
    private static readonly Byline By = new("Mayor", "Davis", Role.Member, Duty.None);
    private static readonly Viewer Me = new(new("me"), new Profile("Mayor", "Lodi", Duty.None, [new(new("eq"), Role.Member)]));

    private ThreadView view = ThreadView.Blank(Bins.Stream);

    public DiscussionModelTests() => Record(new ThreadEvent.Opened(By, new("eq"), "Environment", null, null, "Bins", Readers.AllMembers));

    [Theory]
    [InlineData(0, true, 241, 300, null)]
    [InlineData(100, true, 81, 140, "p101")]
    [InlineData(100, false, 241, 300, "p101")]
    [InlineData(300, true, 241, 300, null)]
    public void Its_own_page_opens_at_the_first_unread_post(int read, bool isOnOwnPage, int first, int last, string? marked)
    {
        Write(300);

        var model = new DiscussionModel(view, Me, Today, read == 0 ? Versions.None : Versions.UpTo(read + 1), isOnOwnPage, 60);

        Assert.Equal(Enumerable.Range(first, last - first + 1), Numbers(model));
        Assert.Equal((marked, 300 - read), (model.RowState.FirstUnread?.Value, model.Unread.Left));
    }

    [Theory]
    [InlineData(true, 51, 200)]
    [InlineData(false, 1, 60)]
    public void New_posts_push_old_ones_off_the_page_only_for_a_reader_at_its_end(bool isEndInSight, int first, int count)
    {
        var model = Open(60);
        model.IsEndInSight = isEndInSight;

        Assert.Equal("190 new posts", model.Apply(Write(190), Me, Today));
        Assert.Equal(Enumerable.Range(first, count), Numbers(model));
    }

    [Fact]
    public void Each_post_of_another_is_announced_at_once_and_once()
    {
        var model = Open(3);

        Assert.Equal($"New post by {By.DisplayName}", model.Apply(Write(1), Me, Today));
        Assert.Equal($"New post by {By.DisplayName}", model.Apply(Write(1), Me, Today));
        Assert.Equal((null, false), (model.Apply(view, Me, Today), model.HasWritten));
        Assert.Equal((null, true), (model.Apply(Write(1, "me"), Me, Today), model.HasWritten));
    }

    [Fact]
    public void Rows_offer_what_the_reader_may_do_now()
    {
        var model = Open(1);
        Write(1, "me", Stance.Question);
        model.Apply(Write(1), Me, Today);
        Assert.Equal([false, false, true], model.Posts.All.Select(post => model.RowState.LookOf(post).FollowsQuestion));
        Assert.Equal(RowRights.Write | RowRights.Propose, model.RowState.Rights);

        model.Apply(Record(new ThreadEvent.Closed(By)), Me, Today);
        Assert.Equal(RowRights.Write, model.RowState.Rights);
        model.Apply(view, new(Me.Member, Me.Profile with { Seats = [] }), Today);
        Assert.Equal(RowRights.None, model.RowState.Rights);
    }

    [Fact]
    public void A_browser_is_sent_only_the_rows_that_differ_with_the_announcement_in_the_same_message()
    {
        var (model, pipe) = (Open(3), new Pipe());
        var rows = new ShownPosts(new SpectatorConnection(pipe.Writer, who: null));

        Assert.Equal("post-p1 post-p2 post-p3", Sent(view));
        Assert.Null(Sent(view));
        Assert.Equal("post-p2", Sent(Record(new ThreadEvent.Agreed(new("p2"), By))));
        Assert.Equal($"post-p4 New post by {By.DisplayName}", Sent(Write(1)));
        model.ChangeRow(view.Posts[0], RowAction.Hide);
        Assert.Equal(("", "post-p1"), (Sent(view), Assert.Single(rows.BlazorRows).Anchor));
        model.CloseForm();
        Assert.Equal("post-p1", Sent(view));
        model.SetFilter(new(PostKind.MostAgreed, ""));
        Assert.Equal($"New post by {By.DisplayName}", Sent(Write(1)));

        string? Sent(ThreadView now)
        {
            var announcement = model.Apply(now, Me, Today);
            rows.Show(model.Posts, model.RowState, announcement);
            if (!pipe.Reader.TryRead(out var read))
                return null;
            var patch = JsonSerializer.Deserialize<HtmlPatch>(read.Buffer.Slice("data: ".Length).ToArray(), HtmlPatch.Json)!;
            pipe.Reader.AdvanceTo(read.Buffer.End);
            return $"{string.Join(' ', patch.Parts.Keys)} {patch.Announcement}".Trim();
        }
    }

    [Theory]
    [InlineData("The marked words", 1, " marked words ", 4, 12)]
    [InlineData("abc", 1, null, 0, 3)]
    [InlineData("four ", 100, "not in it", 0, 199)]
    [InlineData("x", 300, null, 0, 200)]
    public void A_quote_is_the_marked_words_or_the_beginning_of_the_text_that_its_writer_saw(
        string words, int times, string? marked, int start, int length)
    {
        Record(new ThreadEvent.Posted(new("p"), By, Stance.None, null, null, string.Concat(Enumerable.Repeat(words, times)), []));
        Record(new ThreadEvent.Edited(new("p"), "Other marked words", []));

        Assert.Equal(new Quote(new("p"), 0, start, length), new PostCitation("p", 0, marked, null).QuoteOf(view.Posts[0]));
    }

    private static IEnumerable<int> Numbers(DiscussionModel model) => model.Posts.All.Select(shared => shared.Post.Number);

    private DiscussionModel Open(int posts) => new(Write(posts), Me, Today, Versions.None, isOnOwnPage: true, PostWindow.MaxInitialPosts);

    private ThreadView Write(int posts, string author = "other", Stance stance = Stance.None)
    {
        for (var i = 0; i < posts; i++)
            Record(new ThreadEvent.Posted(new($"p{view.Posts.Count + 1}"), By, stance, null, null, "Rates follow costs.", []), author);
        return view;
    }

    private ThreadView Record(ThreadEvent happened, string author = "other") => view = ThreadView.Fold(
        view, new(Bins.Stream, view.Version + 1, 0, new("c"), 0, new(new(author), null), DateTimeOffset.UnixEpoch, happened));
}
