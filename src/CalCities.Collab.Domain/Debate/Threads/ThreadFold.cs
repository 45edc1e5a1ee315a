using System.Diagnostics;

namespace CalCities.Collab.Threads;

/// <summary>
/// Applies each event to the state that <see cref="ThreadDecider"/> reads. An opened thread's state is held in a
/// <see cref="ThreadBook"/>, which has an <see cref="Entry"/> for each post.
/// </summary>
internal static class ThreadFold
{
    private static readonly ImmutableHashSet<string> NoIds = ImmutableHashSet.Create<string>(StringComparer.Ordinal);

    public static ThreadBook NewBook(ThreadEvent.Opened e, MemberId by)
    {
        var about = new ThreadFact(e.Group, e.Bill, e.Title, e.Readers) { StartedFor = e.ForItem };
        var noPosts = ImmutableDictionary.Create<string, Entry>(StringComparer.Ordinal);
        return new ThreadBook(about, noPosts, Pins: NoIds)
        {
            OpenedBy = by,
            Participants = NoIds.Add(by.Value),
        };
    }

    public static DiscussionThread After(DiscussionThread state, Recorded<ThreadEvent> recorded) => (state, recorded.Event) switch
    {
        (DiscussionThread.Unopened, ThreadEvent.Opened e) => new DiscussionThread.Open(NewBook(e, ThreadDecider.AuthorOf(recorded))),
        (DiscussionThread.Open open, ThreadEvent.Closed) => new DiscussionThread.Closed(BookAfter(open.Book, recorded), Outcome: ""),
        (DiscussionThread.Open open, _) => new DiscussionThread.Open(BookAfter(open.Book, recorded)),
        (DiscussionThread.Closed ended, ThreadEvent.Reopened) => new DiscussionThread.Open(BookAfter(ended.Book, recorded)),
        (DiscussionThread.Closed ended, ThreadEvent.OutcomeStated e) =>
            new DiscussionThread.Closed(BookAfter(ended.Book, recorded), Outcome: e.Text),
        (DiscussionThread.Closed ended, _) => ended with { Book = BookAfter(ended.Book, recorded) },
        (DiscussionThread.Unopened, _) =>
            throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
    };

    private static ThreadBook BookAfter(ThreadBook book, Recorded<ThreadEvent> recorded)
    {
        var happened = recorded.Event;
        var by = ThreadDecider.AuthorOf(recorded);

        // A thread in which only its starter has taken part counts as unused, and can be removed.
        if (CountsAsTakingPart(happened))
            book = book with { Participants = book.Participants.Add(by.Value) };

        // A thread that was just made group-only can be opened to all again, but only until the next event other than a new title.
        if (book.MayUndoGroupOnly && happened is not ThreadEvent.Retitled)
            book = book with { MayUndoGroupOnly = false };

        // A member's latest stance, agreements and poll answers are remembered, so that a delayed press can't override them.
        book = ChoiceRules.RememberChoice(book, recorded);
        book = WithStanceAfter(book, happened, by);
        return happened switch
        {
            ThreadEvent.Posted e => WithNewPost(book, e, by),
            ThreadEvent.Edited e => book.With(e.Post, post => Edited(post, e)),
            ThreadEvent.Withdrawn e => book.With(e.Post, post => post with { State = PostState.Withdrawn }),
            ThreadEvent.Hidden e => book.With(e.Post, post => post with { State = PostState.Hidden }),
            ThreadEvent.Unhidden e => book.With(e.Post, post => post with { State = PostState.Standing }),
            ThreadEvent.Announced e => book.With(e.Post, post => post with { IsAnnounced = true }),
            ThreadEvent.Agreed e => book.With(e.Post, post => post with { Agreed = post.Agreed.Add(by.Value) }),
            ThreadEvent.AgreementTakenBack e => book.With(e.Post, post => WithoutAgreementOf(by, post)),
            ThreadEvent.AnswerMarked e => book.With(e.Question, post => post with { Answer = e.Answer }),
            ThreadEvent.AttachmentRemoved e =>
                book.With(e.Post, post => post with { Attachments = post.Attachments.Remove(e.Hash, StringComparer.Ordinal) }),
            ThreadEvent.Pinned e => book with { Pins = book.Pins.Add(e.Post.Value) },
            ThreadEvent.Unpinned e => book with { Pins = book.Pins.Remove(e.Post.Value) },
            ThreadEvent.Summarized => book with { SummaryRevision = book.SummaryRevision + 1 },

            ThreadEvent.Retitled e => book with { About = book.About with { Title = e.Title } },
            ThreadEvent.ReadersSet e =>
                book with { About = book.About with { Readers = e.Readers }, MayUndoGroupOnly = e.Readers == Readers.GroupOnly },
            ThreadEvent.BillSet e => book with
            {
                About = book.About with { Bill = e.Bill },
                ProposalCountWhenBillChanged = book.Proposals.Length,
                EarlierBill = e.Before,
            },
            ThreadEvent.Moved e => book with { About = book.About with { Group = e.Group } },
            ThreadEvent.Closed => book with { ClosedBy = by },
            ThreadEvent.DuplicateMarked => book with { About = book.About with { IsDuplicate = true } },
            ThreadEvent.Removed => book with { About = book.About with { IsRemoved = true } },
            ThreadEvent.Reopened => book with { About = book.About with { IsDuplicate = false, IsRemoved = false } },

            ThreadEvent.Restored => book, // It comes with Reopened, which clears IsRemoved.
            ThreadEvent.StanceSet => book, // WithStanceAfter has applied it.
            ThreadEvent.ChoiceRepeated => book, // RememberChoice has applied it.
            ThreadEvent.OutcomeStated => book, // The outcome is in the Closed state, not in the book.

            IAboutWithholding => book with { Withholding = book.Withholding.After(recorded) },
            IAboutProposal => book with { Proposals = Proposal.Fold(book.Proposals, recorded) },
            IAboutPoll => book with { Polls = StrawPoll.Fold(book.Polls, recorded) },
            IAboutRequest => book with { Requests = AnswerRequest.Fold(book.Requests, recorded) },
            IAboutSubmission => book with { Submissions = Submission.Fold(book.Submissions, recorded) },
            ThreadEvent.Opened => throw new UnreachableException("A thread is opened only once."),
        };
    }

    /// <summary>True for an event with something that a person wrote or answered, which removing the thread would lose.</summary>
    private static bool CountsAsTakingPart(ThreadEvent happened) =>
        happened.SpeaksToOthers()
        || happened is ThreadEvent.Retitled or ThreadEvent.OutcomeStated or ThreadEvent.Hidden
        || happened is IAboutWithholding or IAboutSubmission;

    /// <summary>A member states her stance with the stance buttons, or by marking a post with it.</summary>
    private static ThreadBook WithStanceAfter(ThreadBook book, ThreadEvent happened, MemberId by)
    {
        var stancesBefore = book.Stances;
        var stancesAfter = happened switch
        {
            ThreadEvent.Posted e => stancesBefore.With(by, new MemberStance(e.Stance, e.By, e.Post)),
            ThreadEvent.Edited e => StancesAfterEdit(stancesBefore, book.Posts[e.Post.Value], e.Stance),
            ThreadEvent.Withdrawn e => stancesBefore.WithoutPost(book.Posts[e.Post.Value].Author, e.Post),
            ThreadEvent.StanceSet { Stance: Stance.None } => stancesBefore.Without(by),
            ThreadEvent.StanceSet e => stancesBefore.With(by, new MemberStance(e.Stance, e.By, Post: null)),
            _ => stancesBefore,
        };
        if (ReferenceEquals(stancesAfter, stancesBefore))
            return book;

        // A member who turns to Oppose is no longer counted for the conditions under which she would have supported the bill.
        var stanceOwner = StanceOwner(book, happened, by);
        var turnsToOppose = StanceStatements.TurnsToOppose(stanceOwner, stancesBefore, stancesAfter);
        var polls = turnsToOppose ? StrawPoll.WithoutConditionsOf(book.Polls, stanceOwner) : book.Polls;
        return book with { Stances = stancesAfter, Polls = polls };
    }

    private static MemberId StanceOwner(ThreadBook book, ThreadEvent happened, MemberId by) => happened switch
    {
        ThreadEvent.Edited e => book.Posts[e.Post.Value].Author,
        ThreadEvent.Withdrawn e => book.Posts[e.Post.Value].Author,
        _ => by,
    };

    private static StanceStatements StancesAfterEdit(StanceStatements before, Entry post, Stance? editedStance)
    {
        // MarkedStance is the stance that the post shows, with its author's byline.
        var marked = post.MarkedStance;
        if (editedStance is not { } stance || stance == marked.Stance)
            return before;
        return before.With(post.Author, marked with { Stance = stance });
    }

    private static ThreadBook WithNewPost(ThreadBook book, ThreadEvent.Posted e, MemberId author)
    {
        var attachments = e.Attachments ?? [];
        ImmutableArray<string> hashes = [.. attachments.Select(file => file.Hash)];
        var post = new Entry(author, IsReply: e.InReplyTo is not null, RevisionLengths: [e.Body.Length], PostState.Standing, Agreed: NoIds)
        {
            Mentions = e.Mentions,
            Number = book.Posts.Count + 1,
            IsQuestion = e.Stance == Stance.Question,
            MarkedStance = new MemberStance(e.Stance, e.By, e.Post),
            Attachments = hashes,
            AttachmentsEver = hashes,
        };
        return book with { Posts = book.Posts.Add(e.Post.Value, post) };
    }

    /// <summary>An edit clears the post's agreements, which were given to the earlier text.</summary>
    private static Entry Edited(Entry post, ThreadEvent.Edited e) => post with
    {
        RevisionLengths = post.RevisionLengths.Add(e.Body.Length),
        Mentions = e.Mentions,
        MarkedStance = post.MarkedStance with { Stance = e.Stance ?? post.MarkedStance.Stance },
        Agreed = NoIds,
        AgreedBeforeEdit = post.AgreedBeforeEdit.Union(post.Agreed),
    };

    private static Entry WithoutAgreementOf(MemberId member, Entry post) => post with
    {
        Agreed = post.Agreed.Remove(member.Value),
        AgreedBeforeEdit = post.AgreedBeforeEdit.Remove(member.Value),
    };

    private static ThreadBook With(this ThreadBook book, PostId id, Func<Entry, Entry> change) =>
        book with { Posts = book.Posts.SetItem(id.Value, change(book.Posts[id.Value])) };
}
