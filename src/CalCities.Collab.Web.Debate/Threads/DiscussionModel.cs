using System.Globalization;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Threads;

/// <summary>
/// What one reader sees of a discussion during one visit: which posts are on the page, which are unread, and what is open or refused in
/// their rows. <see cref="Discussion"/> passes each new view and each press to this model, and draws the result.
/// </summary>
internal sealed class DiscussionModel
{
    private readonly bool isOnOwnPage;

    /// <summary>The range of posts that is on the page while no filter is set.</summary>
    private PostWindow unfilteredWindow;

    private FilteredPosts? filtered;

    /// <summary>The set of posts that she has read. A post is in it by the stream version of the event that posted it.</summary>
    private Versions readPosts;

    private DateOnly today;

    /// <summary>The cards and notes that appear between posts, each with the post that it follows.</summary>
    private (PostId After, PostInsert Insert)[] inserts = [];

    private ImmutableArray<PostInsert> meetingEvents = [];

    /// <param name="isOnOwnPage">False on a bill's or a meeting's page, where it shows no motions and opens at its end.</param>
    /// <param name="initialPostCount">How many of the latest posts the discussion opens with.</param>
    public DiscussionModel(ThreadView view, Viewer viewer, DateOnly today, Versions readPosts, bool isOnOwnPage, int initialPostCount)
    {
        View = view;
        Viewer = viewer;
        this.today = today;
        this.readPosts = readPosts;
        this.isOnOwnPage = isOnOwnPage;
        HasWritten = view.Posts.Exists(post => post.Author == viewer.Member);
        unfilteredWindow = PostWindow.AtEnd(view.Posts.Count, initialPostCount);
        Unread = new UnreadPosts(view, readPosts, viewer.Member, unfilteredWindow.From);
        if (isOnOwnPage && Unread.FirstNew is { } firstUnread)
            unfilteredWindow.Include(IndexOf(view.Find(firstUnread)!));

        var withoutRights = new ReaderRowState(viewer.Member, RowRights.None, Unread.FirstNew, Opened: []);
        RowState = withoutRights.WithRights(viewer.Profile, view, isOnOwnPage);
        PlaceInserts();
    }

    /// <summary>The thread, without what this reader may not see.</summary>
    public ThreadView View { get; private set; }

    /// <summary>The reader, with her profile.</summary>
    public Viewer Viewer { get; private set; }

    /// <summary>The reader's own state in the posts' rows: her rights, the parts that she has opened, and her refusals.</summary>
    public ReaderRowState RowState { get; private set; }

    public UnreadPosts Unread { get; }
    public bool HasWritten { get; private set; }
    public PostFilter Filter { get; private set; } = PostFilter.None;

    /// <summary>What meetings have done with this discussion's motions. Null until that has loaded.</summary>
    public ThreadProgress? Progress { get; private set; }

    /// <summary>The list of conditions for supporting the bill opens when she presses "If amended", or "Oppose" if it has any.</summary>
    public bool IsConditionsListOpen { get; set; }

    /// <summary>What the reader has asked to turn into a motion.</summary>
    public ProposalSource? Proposing { get; private set; }

    /// <summary>Why her last post or edit was refused. Null if it wasn't.</summary>
    public Refusal? DraftRefusal { get; private set; }

    /// <summary>True while the last post is on her screen. Only then are old posts dropped from the page as new ones come.</summary>
    public bool IsEndInSight { get; set; } = true;

    /// <summary>True if the reader may take a stance. People who serve the group without a vote may not.</summary>
    public bool MayTakeStance => ThreadRights.MayTakeStance(Viewer.Profile, View.Head!.Group);

    public DraftWriter Writer => new(View, Viewer);

    public PostWindow Window => filtered?.Window ?? unfilteredWindow;

    /// <summary>How many posts match the filter. Null while no filter is set.</summary>
    public int? Matches => filtered?.Window.Count;

    public bool IsFiltered => filtered is not null;

    public PostList Posts => filtered is null ? PostList.Of(View, unfilteredWindow, today) : new(View, filtered.Shown, today);

    /// <summary>Moves on to a later view. Returns a screen reader's announcement of other people's new posts, or null.</summary>
    public string? Apply(ThreadView newView, Viewer newViewer, DateOnly day)
    {
        var added = NewPosts.Between(View, newView);
        var needsFullRedraw = newView.LastFullRedrawVersion != View.LastFullRedrawVersion || newViewer != Viewer;
        View = newView;
        Viewer = newViewer;
        today = day;

        HasWritten |= added.HasOneBy(Viewer.Member);
        unfilteredWindow.TakeInNewPosts(View.Posts.Count, isEndInSight: IsEndInSight && !IsFiltered);
        filtered?.TakeInNewPosts(View, IsEndInSight);

        // A new question may be one whose answer she has the right to mark.
        if (needsFullRedraw || added.HasQuestion)
            RowState = RowState.WithRights(Viewer.Profile, View, isOnOwnPage);
        if (needsFullRedraw)
            PlaceInserts();
        return added.AnnouncementFor(Viewer.Member);
    }

    public void SetFilter(PostFilter filter)
    {
        Filter = filter;
        var showsAll = filter.Kind == PostKind.All && string.IsNullOrWhiteSpace(filter.Typed);
        filtered = showsAll ? null : new FilteredPosts(View, filter, Viewer.Member, readPosts);
    }

    /// <summary>The post that a URL's anchor leads to, such as "post-a1", "number-12", "latest" or "card-poll-1".</summary>
    public PostView? PostAt(string anchor) => anchor.Split('-', 2) switch
    {
        ["post", var id] => View.Find(new PostId(id)),
        ["latest"] => View.Posts.LastOrDefault(),
        ["number", var digits] when int.TryParse(digits, CultureInfo.InvariantCulture, out var number) =>
            View.Posts.ElementAtOrDefault(number - 1),
        ["card", var name] => PostBeforeCard(name),
        _ => null,
    };

    /// <summary>Brings a post onto the page, and clears the filter if the filter hides the post.</summary>
    public void Show(PostView post)
    {
        var isShownInFilter = filtered?.Include(post) == true;
        if (isShownInFilter)
            return;
        SetFilter(PostFilter.None);
        unfilteredWindow.Include(IndexOf(post));
    }

    public void ShowLatest(int atLeast)
    {
        SetFilter(PostFilter.None);
        var shownCount = unfilteredWindow.To - unfilteredWindow.From;
        unfilteredWindow = PostWindow.AtEnd(View.Posts.Count, Math.Max(shownCount, atLeast));
        IsEndInSight = true;
    }

    /// <summary>Marks posts as read. Returns true if fewer posts are unread now.</summary>
    public bool MarkRead(Versions seen)
    {
        readPosts = readPosts.Union(seen);
        return Unread.MarkRead(seen);
    }

    public void OpenProposalForm(Voting.MotionWords words) => Proposing = new() { Words = words };

    public void SetProgress(ThreadProgress progress)
    {
        Progress = progress;
        PlaceInserts();
    }

    /// <summary>Opens or closes a part of a post's row, for this reader alone.</summary>
    public void ChangeRow(PostView post, RowAction action)
    {
        if (action == RowAction.Propose)
            Proposing = new() { Post = post };

        var row = RowState.Opened.GetValueOrDefault(post.Id);
        RowState = action switch
        {
            RowAction.ShowHistory => RowState.With(post.Id, row with { History = true }),
            RowAction.CloseHistory => RowState.With(post.Id, row with { History = false }),
            RowAction.ShowWhoAgrees => RowState.With(post.Id, row with { AllWhoAgree = true }),
            RowAction.CloseWhoAgrees => RowState.With(post.Id, row with { AllWhoAgree = false }),
            RowAction.ShowReplies => RowState.With(post.Id, row with { Replies = true }),
            RowAction.CloseReplies => RowState.With(post.Id, row with { Replies = false }),
            RowAction.Edit => RowState with { Form = (post.Id, RowForm.Edit) },
            RowAction.Hide => RowState with { Form = (post.Id, RowForm.Hide) },
            RowAction.ChooseQuestion => RowState with { Form = (post.Id, RowForm.ChooseQuestion) },
            _ => RowState,
        };
    }

    public void ShowPressOutcome(AnsweredPress answered)
    {
        var refusal = answered.Refusal;
        if (answered.Command is ThreadCommand.SetStance pressed)
            IsConditionsListOpen = refusal is null && HasConditionsToOffer(pressed.Stance);
        if (answered.Press.Subject is { } elementId)
            SetRefusal(elementId, refusal);
    }

    /// <summary>A recorded edit closes its form, and a new post brings the latest posts onto the page. A reply moves nothing.</summary>
    public void ShowDraftOutcome(Draft draft, PostId? edited, Outcome outcome, int latestPostsToShow)
    {
        DraftRefusal = (outcome as Outcome.Refused)?.Refusal;
        if (outcome is not Outcome.Recorded)
            return;

        if (edited is null && draft.InReplyTo is null)
            ShowLatest(latestPostsToShow);
        if (edited is { } post && RowState.Form == (post, RowForm.Edit))
            CloseForm();
    }

    /// <summary>Shows what a meeting has done among the posts.</summary>
    public void ShowMeetingEvents(ImmutableArray<PostInsert> events)
    {
        if (events.SequenceEqual(meetingEvents))
            return;

        meetingEvents = events;
        PlaceInserts();
    }

    public void CloseForm() => RowState = RowState with { Form = null };

    /// <summary>Shows a refusal at a post, motion or poll until the next press there. Null removes it.</summary>
    /// <param name="elementId">The id of its element on the page, such as "post-a1".</param>
    public void SetRefusal(string elementId, Refusal? refusal)
    {
        var refusals = refusal is null ? RowState.Refusals.Remove(elementId) : RowState.Refusals.SetItem(elementId, refusal);
        RowState = RowState with { Refusals = refusals };
    }

    /// <summary>Posts are numbered from 1, and a window counts from 0.</summary>
    private static int IndexOf(PostView post) => post.Number - 1;

    /// <summary>The card of a motion or poll, such as "poll-1", is in the row of the post before it.</summary>
    private PostView? PostBeforeCard(string name)
    {
        var card = View.Cards.FirstOrDefault(candidate => candidate.Question == GroupQuestion.Parse(name));
        return card.After is { } post ? View.Find(post) : null;
    }

    private bool HasConditionsToOffer(Stance stance)
    {
        var haveOthersNamedAny = StrawPoll.ConditionsIn(View.Polls)?.OpenChoices.Any() == true;
        return stance == Stance.IfAmended || (stance == Stance.Against && haveOthersNamedAny);
    }

    /// <summary>Puts the cards of motions and polls, and notes of events, between the posts. Unchanged inserts aren't redrawn.</summary>
    private void PlaceInserts()
    {
        var newInserts = (isOnOwnPage ? PostInsert.In(View, Progress?.Results ?? []) : PostInsert.Place(View, meetingEvents)).ToArray();
        if (newInserts.SequenceEqual(inserts))
            return;

        inserts = newInserts;
        RowState = RowState with { Inserts = inserts.ToLookup(entry => entry.After, entry => entry.Insert) };
    }
}
