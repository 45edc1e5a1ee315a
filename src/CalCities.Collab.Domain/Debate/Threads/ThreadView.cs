using System.Diagnostics;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>
/// What pages show of a thread. Posts are in the order of writing, and are numbered from 1. Pages get the view through
/// <see cref="ThreadVisibility"/>, which removes the text of the posts that a viewer may not read.
/// </summary>
public sealed partial record ThreadView : IView<ThreadView, ThreadEvent>
{
    private ThreadView(ThreadId id) => Id = id;

    public ThreadId Id { get; }

    /// <summary>The stream's version that this view has folded.</summary>
    public long Version { get; private init; }

    /// <summary>The version of the last event that was not a new post, an agreement or a stance.</summary>
    public long LastNonPostVersion { get; private init; }

    /// <summary>Null before the thread is opened.</summary>
    public ThreadHead? Head { get; private init; }

    /// <summary>Who closed the thread and when. Null while the thread is open.</summary>
    public ThreadClosing? Closing { get; private init; }

    public ImmutableList<PostView> Posts { get; private init; } = [];

    /// <summary>The pinned posts, in the order in which they were pinned.</summary>
    public ImmutableArray<PostId> Pins { get; private init; } = [];

    /// <summary>The ids of each post's replies, for posts that have any.</summary>
    public ImmutableDictionary<PostId, ImmutableList<PostId>> Replies { get; private init; } = [];

    /// <summary>The members who have taken part, as the open-meeting guard counts them.</summary>
    public ImmutableHashSet<MemberId> Speakers { get; private init; } = [];

    /// <summary>The events that changed the thread's bill or group, oldest first.</summary>
    public ImmutableArray<Recorded<ThreadEvent>> Repairs { get; private init; } = [];

    /// <summary>The proposed motions and polls, oldest first. Each has the last post that was written before it.</summary>
    public ImmutableArray<(GroupQuestion Question, PostId? After, DateTimeOffset At)> Cards { get; private init; } = [];

    public ImmutableArray<AnswerRequest> Requests { get; private init; } = [];

    /// <summary>Null while the thread has no summary.</summary>
    public Summary? Summary { get; private init; }

    /// <summary>How many times the summary was written or removed. A new summary names the revision that it replaces.</summary>
    public int SummaryRevision { get; private init; }

    /// <summary>The proposed motions, oldest first. Only some viewers get a motion for which <see cref="IsShown"/> is false.</summary>
    public ImmutableArray<Proposal> Proposals { get; private init; } = [];

    public ImmutableArray<StrawPoll> Polls { get; private init; } = [];

    /// <summary>The proposed motions that the chair has sent to the agenda.</summary>
    public ImmutableArray<Submission> Submissions { get; private init; } = [];

    /// <summary>The posts, without the text of hidden and withdrawn ones. While there are none, this is the same object as Posts.</summary>
    internal ImmutableList<PostView> PostsForAll { get; private init; } = [];

    /// <summary>The proposed motions that all readers see. The array is stored, so that pages can compare it by reference.</summary>
    private ImmutableArray<Proposal> ProposalsForAll { get; init; } = [];

    /// <summary>The submissions, without the text of withdrawn briefs.</summary>
    private ImmutableArray<Submission> SubmissionsForAll { get; init; } = [];

    /// <summary>Each post's index in <see cref="Posts"/>, by the post's id.</summary>
    private ImmutableDictionary<string, int> Places { get; init; } = ImmutableDictionary.Create<string, int>(StringComparer.Ordinal);

    /// <summary>The ids of the hidden and withdrawn posts.</summary>
    private ImmutableHashSet<string> Removed { get; init; } = ImmutableHashSet.Create<string>(StringComparer.Ordinal);

    /// <summary>The thread's bill, then the bill's earlier numbers, newest first. Older agendas still use the earlier numbers.</summary>
    public IEnumerable<BillId> BillNumbers()
    {
        var changesNewestFirst = Repairs.Select(repair => repair.Event).OfType<ThreadEvent.BillSet>().Reverse();
        var earlierNumbers = changesNewestFirst.TakeWhile(change => change.IsRenumbering).Select(change => change.Before);
        return earlierNumbers.Prepend(Head?.Bill).OfType<BillId>().Distinct();
    }

    public static ThreadView Blank(StreamId stream) => new(new ThreadId(stream.Key));

    /// <summary>A post by id, or null.</summary>
    public PostView? Find(PostId id) => id.Value is { } key && Places.TryGetValue(key, out var place) ? Posts[place] : null;

    /// <summary>The post that is marked as a question's answer; null if there is none, or it is hidden or withdrawn.</summary>
    public PostView? AnswerTo(PostView question) =>
        question.Answer is { } id && Find(id) is { State: PostState.Standing } answer ? answer : null;

    /// <summary>True if all readers see a proposed motion: it isn't withdrawn, or made from a post that is hidden or withheld.</summary>
    public bool IsShown(Proposal proposal)
    {
        if (proposal.WithdrawnBy is not null)
            return false;
        if (proposal.From is not { } sourcePost)
            return true;
        return Find(sourcePost) is { State: not PostState.Hidden, Withheld: null };
    }

    /// <summary>The text that a quote refers to. Null if the quoted post is now hidden or withdrawn.</summary>
    public string? Excerpt(Quote quote)
    {
        if (Find(quote.Of) is not { State: PostState.Standing } post || quote.Revision >= post.Revisions.Length)
        {
            return null;
        }

        var body = post.Revisions[quote.Revision].Body;
        var start = quote.Start;
        var end = quote.Start + quote.Length;

        // An excerpt never begins or ends in the middle of a surrogate pair.
        if (start < body.Length && char.IsLowSurrogate(body[start]))
            start++;
        if (end < body.Length && char.IsLowSurrogate(body[end]))
            end--;
        return start < end ? body[start..end] : null;
    }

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
            ThreadEvent.Edited e => view.WithStanceAfter(e).With(e.Post, post => post.Edited(e, recorded.Time)),
            ThreadEvent.Withdrawn e => view.WithoutStanceOf(view.Find(e.Post)!)
                .With(e.Post, post => post with { State = PostState.Withdrawn, Removal = new(post.By, recorded.Time, Reason: null) }),
            ThreadEvent.StanceSet { Stance: Stance.None } => view.WithoutStances(Author(recorded)),
            ThreadEvent.StanceSet e => view.WithStance(Author(recorded), new MemberStance(e.Stance, e.By, Post: null)),
            ThreadEvent.AttachmentRemoved e =>
                view.With(e.Post, post => post with { RemovedAttachments = post.RemovedAttachments.Add(e.Hash) }),
            ThreadEvent.Agreed e => view.With(e.Post, post => post.AgreedBy(Author(recorded), e.By)),
            ThreadEvent.AgreementTakenBack e => view.With(e.Post, post => post.WithoutAgreementOf(Author(recorded))),
            ThreadEvent.ChoiceRepeated => view,
            ThreadEvent.Closed e => view with { Closing = new ThreadClosing(e.By, recorded.Time) },
            ThreadEvent.DuplicateMarked e => view with { Closing = view.Closing! with { DuplicateOf = e.Of } },
            ThreadEvent.Removed => view with { Closing = view.Closing! with { IsRemoved = true } },
            ThreadEvent.Reopened or ThreadEvent.Restored => view with { Closing = null },
            ThreadEvent.BillSet e => view.WithRepair(recorded, view.Head! with { Bill = e.Bill, BillNumber = e.BillNumber }),
            ThreadEvent.Moved e => view.WithRepair(recorded, view.Head! with { Group = e.Group, GroupName = e.GroupName }),
            ThreadEvent.OutcomeStated e => view with { Closing = view.Closing! with { Outcome = e.Text } },
            ThreadEvent.Retitled e => view with { Head = view.Head! with { Title = e.Title } },
            ThreadEvent.ReadersSet e => view with { Head = view.Head! with { Readers = e.Readers, WasNarrowed = true } },
            ThreadEvent.Announced e => view.With(e.Post, post => post with { IsAnnounced = true }),
            ThreadEvent.Pinned e => view with { Pins = view.Pins.Add(e.Post) },
            ThreadEvent.Unpinned e => view with { Pins = view.Pins.Remove(e.Post) },
            ThreadEvent.Hidden e =>
                view.With(e.Post, post => post with { State = PostState.Hidden, Removal = new Removal(e.By, recorded.Time, e.Reason) }),
            ThreadEvent.Unhidden e => view.With(e.Post, post => post with { State = PostState.Standing, Removal = null }),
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

        var mayChangeWhatIsWithheld = recorded.Event is ThreadEvent.Hidden or ThreadEvent.Unhidden or ThreadEvent.Withdrawn
            or IAboutProposal or IAboutSubmission or IAboutWithholding;
        if (mayChangeWhatIsWithheld)
            next = next.WithWithheldPartsUpdated();

        // A routine event redraws only the posts and counts, at intervals. Any other redraws the whole page at once.
        var isRoutine = recorded.Event is ThreadEvent.Posted or ThreadEvent.Agreed or ThreadEvent.AgreementTakenBack
            or ThreadEvent.StanceSet or ThreadEvent.ChoiceRepeated;
        return next with
        {
            Version = recorded.Version,
            LastNonPostVersion = isRoutine ? view.LastNonPostVersion : recorded.Version,
            Speakers = recorded.Event.SpeaksToOthers() ? view.Speakers.Add(Author(recorded)) : view.Speakers,
            Cards = view.CardsAfter(recorded),
        };
    }

    /// <summary>Whether none of these posts is hidden or withdrawn.</summary>
    internal bool AllStand(ImmutableArray<PostId> posts) => !posts.Any(post => Removed.Contains(post.Value));

    /// <summary>The view without the texts that may repeat a removed post, and without others' proposals that were taken down.</summary>
    internal ThreadView WithoutWithheld(MemberId viewer)
    {
        var withholdsNothing = Summary is not { IsWithheld: true } && Proposals == ProposalsForAll && Submissions == SubmissionsForAll;
        if (withholdsNothing)
            return this;

        var ownsWithheldProposal = Proposals.Any(proposal => proposal.Proposer == viewer && !IsShown(proposal));
        return this with
        {
            Summary = Summary is { IsWithheld: true } ? Summary with { Text = "" } : Summary,
            Proposals = ownsWithheldProposal
                ? Proposals.RemoveAll(proposal => proposal.Proposer != viewer && !IsShown(proposal))
                : ProposalsForAll,
            Submissions = SubmissionsForAll,
        };
    }

    /// <summary>Recomputes which summary, proposed motions and briefs are withheld from most readers.</summary>
    private ThreadView WithWithheldPartsUpdated() => this with
    {
        Summary = Summary is null ? null : Summary with { IsWithheld = !AllStand(Summary.Cites) },
        ProposalsForAll = Proposals.RemoveAll(proposal => !IsShown(proposal)),
        SubmissionsForAll = Submissions.Any(submission => submission.Brief is { IsWithdrawn: true })
            ? [.. Submissions.Select(WithoutWithdrawnBrief)]
            : Submissions,
    };

    private static Submission WithoutWithdrawnBrief(Submission submission) =>
        submission.Brief is { IsWithdrawn: true } brief ? submission with { Brief = brief with { Text = "" } } : submission;

    /// <summary>The view without the text of hidden and withdrawn posts, except for the posts that the viewer wrote.</summary>
    internal ThreadView CutFor(MemberId viewer)
    {
        if (ReferenceEquals(Posts, PostsForAll))
        {
            return this;
        }

        var posts = PostsForAll;
        foreach (var key in Removed.Where(key => Posts[Places[key]].Author == viewer))
        {
            var place = Places[key];
            posts = posts.SetItem(place, Posts[place]);
        }

        return this with { Posts = posts, PostsForAll = posts, BeforeCut = BeforeCut ?? Posts };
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

        // The two lists stay one object until a post is hidden or withdrawn, which CutFor relies on.
        var isOneList = ReferenceEquals(view.Posts, view.PostsForAll);
        var posts = view.Posts.Add(post);
        var withStance = view.WithStance(post.Author, new MemberStance(e.Stance, e.By, e.Post));
        return withStance with
        {
            Posts = posts,
            PostsForAll = isOneList ? posts : view.PostsForAll.Add(post),
            Places = view.Places.Add(e.Post.Value, view.Posts.Count),
            Replies = view.RepliesWith(post),
        };
    }

    /// <summary>
    /// Lists a new reply under the post that it answers. A reply to a reply has the first post of the exchange as its parent,
    /// so only its quote says which post it answers.
    /// </summary>
    private ImmutableDictionary<PostId, ImmutableList<PostId>> RepliesWith(PostView post)
    {
        if (post.InReplyTo is not { } parent)
            return Replies;
        var answered = post.Quote is { Of: var quoted } && Find(quoted)?.InReplyTo == parent ? quoted : parent;
        return Replies.SetItem(answered, Replies.GetValueOrDefault(answered, []).Add(post.Id));
    }

    private ThreadView WithRepair(Recorded<ThreadEvent> recorded, ThreadHead head) =>
        this with { Head = head, Repairs = Repairs.Add(recorded) };

    private ImmutableArray<(GroupQuestion, PostId?, DateTimeOffset)> CardsAfter(Recorded<ThreadEvent> recorded) => recorded.Event switch
    {
        ThreadEvent.Proposed e => Cards.Add((GroupQuestion.Motion(e.Proposal), Posts.LastOrDefault()?.Id, recorded.Time)),
        ThreadEvent.PollOpened e => Cards.Add((GroupQuestion.Poll(e.Poll), Posts.LastOrDefault()?.Id, recorded.Time)),
        _ => Cards,
    };

    private static ThreadView AnswerMarked(ThreadView view, ThreadEvent.AnswerMarked e)
    {
        if (view.Find(e.Question)!.Answer is { } earlierAnswer)
            view = view.With(earlierAnswer, post => post with { AnswerOf = post.AnswerOf.Remove(e.Question) });
        if (e.Answer is { } answer)
            view = view.With(answer, post => post with { AnswerOf = post.AnswerOf.Add(e.Question) });
        return view.With(e.Question, post => post with { Answer = e.Answer });
    }

    private ThreadView With(PostId id, Func<PostView, PostView> change)
    {
        var place = Places[id.Value];
        var post = change(Posts[place]);
        var isStanding = post.State == PostState.Standing;
        var removed = isStanding ? Removed.Remove(id.Value) : Removed.Add(id.Value);
        var posts = Posts.SetItem(place, post);
        return this with
        {
            Posts = posts,
            PostsForAll = removed.IsEmpty ? posts : PostsForAll.SetItem(place, isStanding ? post : post.WithoutWords()),
            Removed = removed,
        };
    }

    private static MemberId Author(Recorded<ThreadEvent> recorded) =>
        recorded.Actor.Member ?? throw new UnreachableException("A thread's events are all acts of a person.");
}

/// <summary>What a thread is about, and who opened it.</summary>
public sealed record ThreadHead(
    string Title, GroupId Group, string GroupName, BillId? Bill, string? BillNumber, Readers Readers, MemberId OpenedBy, Byline By,
    DateTimeOffset At)
{
    /// <summary>True if the thread began open to all members, and was later limited to its group.</summary>
    public bool WasNarrowed { get; init; }

    /// <summary>True if the thread was opened for its bill's item on an agenda, and not by its first post.</summary>
    public bool IsForAgenda { get; init; }
}

public sealed record ThreadClosing(Byline By, DateTimeOffset At)
{
    /// <summary>What came of the thread, in the chair's words; empty if she gave none.</summary>
    public string Outcome { get; init; } = "";

    public ThreadId? DuplicateOf { get; init; }

    /// <summary>True if the thread was removed while empty. A removed thread appears in no list.</summary>
    public bool IsRemoved { get; init; }
}
