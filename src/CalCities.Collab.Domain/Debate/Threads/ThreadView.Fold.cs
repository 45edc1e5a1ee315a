using System.Diagnostics;

namespace CalCities.Collab.Threads;

// What each event does to the view.
public sealed partial record ThreadView
{
    public static ThreadView Fold(ThreadView view, Recorded<ThreadEvent> recorded)
    {
        var next = recorded.Event switch
        {
            ThreadEvent.Opened e => view with
            {
                Head = new(e.Title, e.Group, e.GroupName, e.Bill, e.BillNumber, e.Readers, Author(recorded), e.By, recorded.Time)
                {
                    IsForAgenda = e.IsForAgenda,
                },
            },
            ThreadEvent.Posted e => Posted(view, e, recorded),
            ThreadEvent.Edited e => view.WithStanceAfter(e).WithPost(e.Post, post => post.Edited(e, recorded.Time)),
            ThreadEvent.Withdrawn e => Withdrawn(view, e, recorded),
            ThreadEvent.StanceSet { Stance: Stance.None } => view.WithoutStances(Author(recorded)),
            ThreadEvent.StanceSet e => view.WithStance(Author(recorded), new MemberStance(e.Stance, e.By, Post: null)),
            ThreadEvent.AttachmentRemoved e =>
                view.WithPost(e.Post, post => post with { RemovedAttachments = post.RemovedAttachments.Add(e.Hash) }),
            ThreadEvent.Agreed e => view.WithPost(e.Post, post => post.AgreedBy(Author(recorded), e.By)),
            ThreadEvent.AgreementTakenBack e => view.WithPost(e.Post, post => post.WithoutAgreementOf(Author(recorded))),
            ThreadEvent.ChoiceRepeated => view,
            ThreadEvent.Closed e => view with { Closing = new ThreadClosing(e.By, recorded.Time) },
            ThreadEvent.DuplicateMarked e => view with { Closing = view.Closing! with { DuplicateOf = e.Of } },
            ThreadEvent.Removed => view with { Closing = view.Closing! with { IsRemoved = true } },
            ThreadEvent.Reopened or ThreadEvent.Restored => view with { Closing = null },
            ThreadEvent.BillSet e => view.WithNewBillOrGroup(recorded, view.Head! with { Bill = e.Bill, BillNumber = e.BillNumber }),
            ThreadEvent.Moved e => view.WithNewBillOrGroup(recorded, view.Head! with { Group = e.Group, GroupName = e.GroupName }),
            ThreadEvent.OutcomeStated e => view with { Closing = view.Closing! with { Outcome = e.Text } },
            ThreadEvent.Retitled e => view with { Head = view.Head! with { Title = e.Title } },

            // A thread is opened to all members again only after it was narrowed, so WasNarrowed is true either way.
            ThreadEvent.ReadersSet e => view with { Head = view.Head! with { Readers = e.Readers, WasNarrowed = true } },
            ThreadEvent.Announced e => view.WithPost(e.Post, post => post with { IsAnnounced = true }),
            ThreadEvent.Pinned e => view with { Pins = view.Pins.Add(e.Post) },
            ThreadEvent.Unpinned e => view with { Pins = view.Pins.Remove(e.Post) },
            ThreadEvent.Hidden e =>
                view.WithPost(e.Post, post => post with { State = PostState.Hidden, Removal = new(e.By, recorded.Time, e.Reason) }),
            ThreadEvent.Unhidden e => view.WithPost(e.Post, post => post with { State = PostState.Standing, Removal = null }),
            ThreadEvent.Summarized e => view with
            {
                Summary = e.Text.Length == 0 ? null : new Summary(e.Text, e.Cites, e.Covers, e.By, recorded.Time),
                SummaryRevision = view.SummaryRevision + 1,
            },
            ThreadEvent.AnswerMarked e => AnswerMarked(view, e),
            IAboutWithholding e => view.AfterWithholding(e.Post, recorded),
            IAboutProposal => view with { Proposals = Proposal.Fold(view.Proposals, recorded) },
            IAboutPoll => view with { Polls = StrawPoll.Fold(view.Polls, recorded) },
            IAboutRequest => view with { Requests = AnswerRequest.Fold(view.Requests, recorded) },
            IAboutSubmission => view with { Submissions = Submission.Fold(view.Submissions, recorded) },
        };

        // A summary, brief or proposed motion that repeats a hidden post is redacted too.
        var mayChangeRedaction = recorded.Event is ThreadEvent.Hidden or ThreadEvent.Unhidden or ThreadEvent.Withdrawn
            or IAboutProposal or IAboutSubmission or IAboutWithholding;
        if (mayChangeRedaction)
            next = next.WithSummaryAndMotionsChecked();

        // A routine event redraws only the posts and counts, at intervals. Any other redraws the whole page at once.
        var isRoutine = recorded.Event is ThreadEvent.Posted or ThreadEvent.Agreed or ThreadEvent.AgreementTakenBack
            or ThreadEvent.StanceSet or ThreadEvent.ChoiceRepeated;
        return next with
        {
            Version = recorded.Version,
            LastFullRedrawVersion = isRoutine ? view.LastFullRedrawVersion : recorded.Version,
            Speakers = recorded.Event.SpeaksToOthers() ? view.Speakers.Add(Author(recorded)) : view.Speakers,
            Cards = view.CardsAfter(recorded),
        };
    }

    private static ThreadView Posted(ThreadView view, ThreadEvent.Posted e, Recorded<ThreadEvent> recorded)
    {
        var post = new PostView(
            Id: e.Post,
            Number: view.Posts.Count + 1,
            recorded.Version,
            Author(recorded),
            e.By,
            At: recorded.Time,
            e.Stance,
            e.InReplyTo,
            e.Quote,
            PostState.Standing,
            Removal: null,
            Revisions: [new Revision(recorded.Time, e.Body, e.Mentions)],
            Agreements: [])
        {
            Attachments = e.Attachments ?? [],
            Passage = e.Passage,
            IsByEmail = e.IsByEmail,
            IsDuringMeeting = e.IsDuringMeeting,
        };

        // PostsForAll is Posts without the text of hidden and withdrawn posts. While there are none, both are one list, so that
        // readers need no copy.
        var isOneList = ReferenceEquals(view.Posts, view.PostsForAll);
        var posts = view.Posts.Add(post);
        var withStance = view.WithStance(post.Author, new MemberStance(e.Stance, e.By, e.Post));
        return withStance with
        {
            Posts = posts,
            PostsForAll = isOneList ? posts : view.PostsForAll.Add(post),
            IndexById = view.IndexById.Add(e.Post.Value, view.Posts.Count),
            Replies = view.RepliesWith(post),
        };
    }

    /// <summary>
    /// Lists a new reply under the post that it answers. That is its parent, unless it quotes another reply to the same parent.
    /// A reply can't be a parent, so quoting is how one answers a reply.
    /// </summary>
    private ImmutableDictionary<PostId, ImmutableList<PostId>> RepliesWith(PostView post)
    {
        if (post.InReplyTo is not { } parent)
            return Replies;

        var quoted = post.Quote is { } quote ? Find(quote.Of) : null;
        var quotesSiblingReply = quoted?.InReplyTo == parent;
        var answered = quotesSiblingReply ? quoted!.Id : parent;
        return Replies.SetItem(answered, Replies.GetValueOrDefault(answered, []).Add(post.Id));
    }

    private static ThreadView Withdrawn(ThreadView view, ThreadEvent.Withdrawn e, Recorded<ThreadEvent> recorded)
    {
        var post = view.Find(e.Post)!;
        var withdrawn = post with { State = PostState.Withdrawn, Removal = new Removal(post.By, recorded.Time, Reason: null) };
        return view.WithoutStanceOf(post).WithPost(e.Post, _ => withdrawn);
    }

    private ThreadView WithNewBillOrGroup(Recorded<ThreadEvent> recorded, ThreadHead head) =>
        this with { Head = head, BillAndGroupChanges = BillAndGroupChanges.Add(recorded) };

    private ImmutableArray<MotionOrPollCard> CardsAfter(Recorded<ThreadEvent> recorded) => recorded.Event switch
    {
        ThreadEvent.Proposed e => Cards.Add(new(GroupQuestion.Motion(e.Proposal), Posts.LastOrDefault()?.Id, recorded.Time)),
        ThreadEvent.PollOpened e => Cards.Add(new(GroupQuestion.Poll(e.Poll), Posts.LastOrDefault()?.Id, recorded.Time)),
        _ => Cards,
    };

    private static ThreadView AnswerMarked(ThreadView view, ThreadEvent.AnswerMarked e)
    {
        if (view.Find(e.Question)!.Answer is { } earlierAnswer)
            view = view.WithPost(earlierAnswer, post => post with { AnswerOf = post.AnswerOf.Remove(e.Question) });
        if (e.Answer is { } answer)
            view = view.WithPost(answer, post => post with { AnswerOf = post.AnswerOf.Add(e.Question) });
        return view.WithPost(e.Question, post => post with { Answer = e.Answer });
    }

    /// <summary>Changes one post, both in <see cref="Posts"/> and in its redacted copy, <see cref="PostsForAll"/>.</summary>
    private ThreadView WithPost(PostId id, Func<PostView, PostView> change)
    {
        var index = IndexById[id.Value];
        var post = change(Posts[index]);
        var posts = Posts.SetItem(index, post);

        var isStanding = post.State == PostState.Standing;
        var removedIds = isStanding ? HiddenOrWithdrawnIds.Remove(id.Value) : HiddenOrWithdrawnIds.Add(id.Value);
        var postForAll = isStanding ? post : post.WithoutWords();
        var postsForAll = removedIds.IsEmpty ? posts : PostsForAll.SetItem(index, postForAll);
        return this with { Posts = posts, PostsForAll = postsForAll, HiddenOrWithdrawnIds = removedIds };
    }

    private static MemberId Author(Recorded<ThreadEvent> recorded) =>
        recorded.Actor.Member ?? throw new UnreachableException("A thread's events are all acts of a person.");
}
