using System.Globalization;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

/// <summary>
/// What one reader sees of a discussion during one visit: which posts are on the page, which are unread, and what is open or refused in
/// their rows. <see cref="Discussion"/> passes it each new view and each press, and draws it.
/// </summary>
internal sealed class DiscussionModel
{
    /// <summary>With more, the first post is out of sight for someone who reads the latest.</summary>
    private const int PostsOnAScreen = 4;

    private readonly bool isPage;
    private PostWindow allPosts;
    private FilteredPosts? filtered;
    private Versions read;
    private DateOnly today;
    private (PostId After, ThreadLine Line)[] lines = [];

    /// <param name="isPage">True on the discussion's own page, which has its motions and opens at the first unread post.</param>
    /// <param name="latest">How many of the latest posts it opens with.</param>
    public DiscussionModel(ThreadView view, Viewer viewer, DateOnly today, Versions read, bool isPage, int latest)
    {
        (View, Viewer, this.today, this.read, this.isPage) = (view, viewer, today, read, isPage);
        HasWritten = view.Posts.Exists(post => post.Author == viewer.Member);
        IsLong = view.Posts.Count > PostsOnAScreen;
        OpensOnOverview = IsLong && read.Runs.IsEmpty && !HasWritten;
        allPosts = PostWindow.AtEnd(view.Posts.Count, latest);
        Unread = new(view, read, viewer.Member, allPosts.From);
        if (isPage && Unread.FirstNew is { } first)
            allPosts.Include(view.Find(first)!.Number - 1);
        Reader = new PostReader(viewer.Member, RowRights.None, Unread.FirstNew, []).WithRights(viewer.Profile, view, isPage);
        PlaceLines();
    }

    /// <summary>It has passed the reader's filter.</summary>
    public ThreadView View { get; private set; }

    public Viewer Viewer { get; private set; }
    public PostReader Reader { get; private set; }
    public UnreadPosts Unread { get; }
    public bool HasWritten { get; private set; }
    public PostFilter Filter { get; private set; } = PostFilter.None;
    public ThreadProgress? Progress { get; private set; }

    /// <summary>It had more than a screen of posts when the visit began. Otherwise they speak for themselves, under the analysis.</summary>
    public bool IsLong { get; }

    /// <summary>She hasn't been here, so a phone shows the state of the argument before its posts.</summary>
    public bool OpensOnOverview { get; }

    /// <summary>She has just pressed "If amended", or "Oppose" where others have named conditions, and is offered them.</summary>
    public bool AsksConditions { get; set; }

    /// <summary>What the reader has asked to turn into a motion.</summary>
    public ProposalSource? Proposing { get; private set; }

    /// <summary>Only a reader who sees the end of the posts has old ones dropped from the page for new ones.</summary>
    public bool IsEndInSight { get; set; } = true;

    /// <summary>False for those who serve the group without a vote.</summary>
    public bool TakesStance => ThreadRights.MayTakeStance(Viewer.Profile, View.Head!.Group);

    public Stance OwnStance => View.StanceForPostBy(Viewer);

    public PostWindow Window => filtered?.Window ?? allPosts;

    /// <summary>Null while nothing is filtered.</summary>
    public int? Matches => filtered?.Window.Count;

    public PostList Posts => filtered is null ? PostList.Of(View, allPosts, today) : new(View, filtered.Shown, today);

    /// <summary>Moves on to a later view. Returns what a screen reader should say of others' new posts, if there are any.</summary>
    public string? Apply(ThreadView view, Viewer viewer, DateOnly day)
    {
        var added = NewPosts.Between(View, view);
        var isMoreThanPosts = view.LastOtherChange != View.LastOtherChange || viewer != Viewer;
        (View, Viewer, today) = (view, viewer, day);
        HasWritten |= added.HasOneBy(viewer.Member);
        allPosts.Follow(view.Posts.Count, IsEndInSight && filtered is null);
        filtered?.Follow(view, IsEndInSight);
        if (isMoreThanPosts || added.HasQuestion)
            Reader = Reader.WithRights(viewer.Profile, view, isPage);
        if (isMoreThanPosts)
            PlaceLines();
        return added.AnnouncementFor(viewer.Member);
    }

    public void SetFilter(PostFilter filter)
    {
        Filter = filter;
        filtered = filter.Kind == PostKind.All && string.IsNullOrWhiteSpace(filter.Typed) ? null : new(View, filter, Viewer.Member, read);
    }

    /// <summary>The post whose row holds what an address's anchor names: "post-a1", "number-12", "latest" or "card-poll-1".</summary>
    public PostView? PostAt(string anchor) => anchor.Split('-', 2) switch
    {
        ["post", var id] => View.Find(new PostId(id)),
        ["latest"] => View.Posts.LastOrDefault(),
        ["number", var digits] when int.TryParse(digits, CultureInfo.InvariantCulture, out var number) =>
            View.Posts.ElementAtOrDefault(number - 1),
        ["card", var name] when View.Questions.FirstOrDefault(one => one.Question == GroupQuestion.Parse(name)).After is { } after =>
            View.Find(after),
        _ => null,
    };

    /// <summary>Brings a post onto the page, and ends a filter that hides it.</summary>
    public void Show(PostView post)
    {
        if (filtered?.Include(post) == true)
            return;
        SetFilter(PostFilter.None);
        allPosts.Include(post.Number - 1);
    }

    public void ShowLatest(int atLeast)
    {
        SetFilter(PostFilter.None);
        (allPosts, IsEndInSight) = (PostWindow.AtEnd(View.Posts.Count, Math.Max(allPosts.To - allPosts.From, atLeast)), true);
    }

    /// <summary>True if fewer posts are unread now.</summary>
    public bool MarkRead(Versions seen)
    {
        read = read.With(seen.Runs);
        return Unread.MarkRead(seen);
    }

    public void AfterStance(string pressed) => AsksConditions = pressed == nameof(Stance.IfAmended)
        || (pressed == nameof(Stance.Against) && StrawPoll.ConditionsIn(View.Polls)?.OpenChoices.Any() == true);

    public void Propose(Voting.MotionWords words) => Proposing = new() { Words = words };

    public void SetProgress(ThreadProgress progress)
    {
        Progress = progress;
        PlaceLines();
    }

    /// <summary>Handles a press that changes only what this reader is shown. False for any other.</summary>
    public bool ApplyDisplayAction(string action, PostView post)
    {
        var row = Reader.Opened.GetValueOrDefault(post.Id);
        if (action == "propose")
            Proposing = new() { Post = post };
        var changed = action switch
        {
            "propose" => Reader,
            "show-history" => Reader.With(post.Id, row with { History = true }),
            "close-history" => Reader.With(post.Id, row with { History = false }),
            "show-who-agrees" => Reader.With(post.Id, row with { AllWhoAgree = true }),
            "close-who-agrees" => Reader.With(post.Id, row with { AllWhoAgree = false }),
            "show-replies" => Reader.With(post.Id, row with { Replies = true }),
            "close-replies" => Reader.With(post.Id, row with { Replies = false }),
            "edit" => Reader with { Form = (post.Id, RowForm.Edit) },
            "hide" => Reader with { Form = (post.Id, RowForm.Hide) },
            "choose-question" => Reader with { Form = (post.Id, RowForm.ChooseQuestion) },
            // Another answer was marked just before the press. The list of questions says so, and nothing is replaced unseen.
            "answer" when post.AnswerOf.IsEmpty && PostSurroundings.OpenQuestionOf(View, post) is null =>
                Reader with { Form = (post.Id, RowForm.ChooseQuestion) },
            // It is so already, as when a press comes again.
            "answer" when PostSurroundings.OpenQuestionOf(View, post) is null => Reader,
            "unanswer" when post.AnswerOf.IsEmpty => Reader,
            _ => null,
        };
        Reader = changed ?? Reader;
        return changed is not null;
    }

    /// <summary>The reader's stance, if her post was written under another one. An edit can mark the post with it.</summary>
    public Stance NewStanceFor(PostView post) => post.Stance == Stance.Question || post.Stance == OwnStance ? Stance.None : OwnStance;

    /// <summary>An edited post keeps its stance, unless its writer chose another. Null where the command may name none.</summary>
    public Stance? StanceAfterEdit(PostId id, Stance chosen)
    {
        if (!TakesStance || View.Find(id) is not { Stance: not Stance.Question } post)
            return null;
        return chosen != Stance.None && chosen == NewStanceFor(post) ? chosen : post.Stance;
    }

    /// <summary>Gives others' posts a button with which the chair of a meeting recognizes their writers.</summary>
    public void OfferFloor(bool isOffered)
    {
        if (Reader.GivesFloor != isOffered)
            Reader = Reader with { GivesFloor = isOffered };
    }

    public void CloseForm() => Reader = Reader with { Form = null };

    /// <summary>A refusal stays at its post, motion or poll until the next press there.</summary>
    public void SetRefusal(string anchor, Refusal? refusal) =>
        Reader = Reader with { Refusals = refusal is null ? Reader.Refusals.Remove(anchor) : Reader.Refusals.SetItem(anchor, refusal) };

    /// <summary>Puts cards and what happened between the posts. New lines redraw their rows, so equal ones are left alone.</summary>
    private void PlaceLines()
    {
        var now = isPage ? ThreadLine.In(View, Progress?.Results ?? []).ToArray() : [];
        if (!now.SequenceEqual(lines))
            (lines, Reader) = (now, Reader with { Lines = now.ToLookup(placed => placed.After, placed => placed.Line) });
    }
}
