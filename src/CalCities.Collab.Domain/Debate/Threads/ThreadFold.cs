using System.Diagnostics;

namespace CalCities.Collab.Threads;

/// <summary>What each event does to the state that <see cref="ThreadDecider"/> decides by.</summary>
internal static class ThreadFold
{
    private static readonly ImmutableHashSet<string> NoIds = ImmutableHashSet.Create<string>(StringComparer.Ordinal);

    public static ThreadBook NewBook(ThreadEvent.Opened e, MemberId by) =>
        new(new(e.Group, e.Bill, e.Title, e.Readers) { StartedFor = e.ForItem },
            ImmutableDictionary.Create<string, Entry>(StringComparer.Ordinal), NoIds)
        {
            OpenedBy = by,
            Writers = NoIds.Add(by.Value),
        };

    public static DiscussionThread After(DiscussionThread state, Recorded<ThreadEvent> recorded) => (state, recorded.Event) switch
    {
        (DiscussionThread.Unopened, ThreadEvent.Opened e) => new DiscussionThread.Open(NewBook(e, ThreadDecider.AuthorOf(recorded))),
        (DiscussionThread.Open t, ThreadEvent.Closed) => new DiscussionThread.Closed(After(t.Book, recorded), ""),
        (DiscussionThread.Open t, _) => new DiscussionThread.Open(After(t.Book, recorded)),
        (DiscussionThread.Closed t, ThreadEvent.Reopened) => new DiscussionThread.Open(After(t.Book, recorded)),
        (DiscussionThread.Closed t, ThreadEvent.OutcomeStated e) => new DiscussionThread.Closed(After(t.Book, recorded), e.Text),
        (DiscussionThread.Closed t, _) => t with { Book = After(t.Book, recorded) },
        (DiscussionThread.Unopened, _) =>
            throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
    };

    private static ThreadBook After(ThreadBook book, Recorded<ThreadEvent> recorded)
    {
        var (happened, by) = (recorded.Event, ThreadDecider.AuthorOf(recorded));
        if (happened.SpeaksToOthers() || happened is ThreadEvent.Retitled or ThreadEvent.OutcomeStated or ThreadEvent.Hidden
            or IAboutWithholding or IAboutSubmission)
            book = book with { Writers = book.Writers.Add(by.Value) };
        if (book.MayWiden && happened is not ThreadEvent.Retitled)
            book = book with { MayWiden = false };
        book = ChoiceRules.After(book, recorded);
        book = WithStanceAfter(book, happened, by);
        return happened switch
        {
            ThreadEvent.Posted e => book with { Posts = book.Posts.Add(e.Post.Value, NewEntry(e, by, book.Posts.Count + 1)) },
            ThreadEvent.Edited e => book.With(e.Post, post => Edited(post, e)),
            ThreadEvent.Withdrawn e => book.With(e.Post, post => post with { State = PostState.Withdrawn }),
            ThreadEvent.Hidden e => book.With(e.Post, post => post with { State = PostState.Hidden }),
            ThreadEvent.Unhidden e => book.With(e.Post, post => post with { State = PostState.Standing }),
            ThreadEvent.Announced e => book.With(e.Post, post => post with { IsAnnounced = true }),
            ThreadEvent.Agreed e => book.With(e.Post, post => post with { Agreed = post.Agreed.Add(by.Value) }),
            ThreadEvent.AgreementTakenBack e => book.With(e.Post,
                post => post with { Agreed = post.Agreed.Remove(by.Value), AgreedEarlier = post.AgreedEarlier.Remove(by.Value) }),
            ThreadEvent.AnswerMarked e => book.With(e.Question, post => post with { Answer = e.Answer }),
            ThreadEvent.AttachmentRemoved e =>
                book.With(e.Post, post => post with { Attachments = post.Attachments.Remove(e.Hash, StringComparer.Ordinal) }),
            ThreadEvent.Pinned e => book with { Pins = book.Pins.Add(e.Post.Value) },
            ThreadEvent.Unpinned e => book with { Pins = book.Pins.Remove(e.Post.Value) },
            ThreadEvent.Summarized => book with { SummaryRevision = book.SummaryRevision + 1 },

            ThreadEvent.Retitled e => book with { About = book.About with { Title = e.Title } },
            ThreadEvent.ReadersSet { Readers: var to } =>
                book with { About = book.About with { Readers = to }, MayWiden = to == Readers.GroupOnly },
            ThreadEvent.BillSet e => book with
            {
                About = book.About with { Bill = e.Bill },
                ProposalsBeforeBill = book.Proposals.Length,
                EarlierBill = e.Before,
            },
            ThreadEvent.Moved e => book with { About = book.About with { Group = e.Group } },
            ThreadEvent.Closed => book with { ClosedBy = by },
            ThreadEvent.DuplicateMarked => book with { About = book.About with { IsDuplicate = true } },
            ThreadEvent.Removed => book with { About = book.About with { IsRemoved = true } },
            ThreadEvent.Reopened => book with { About = book.About with { IsDuplicate = false, IsRemoved = false } },
            ThreadEvent.StanceSet or ThreadEvent.ChoiceRepeated or ThreadEvent.OutcomeStated or ThreadEvent.Restored => book,

            IAboutWithholding => book with { Withholding = book.Withholding.After(recorded) },
            IAboutProposal => book with { Proposals = Proposal.Fold(book.Proposals, recorded) },
            IAboutPoll => book with { Polls = StrawPoll.Fold(book.Polls, recorded) },
            IAboutRequest => book with { Requests = AnswerRequest.Fold(book.Requests, recorded) },
            IAboutSubmission => book with { Submissions = Submission.Fold(book.Submissions, recorded) },
            ThreadEvent.Opened => throw new UnreachableException("A thread is opened only once."),
        };
    }

    private static ThreadBook WithStanceAfter(ThreadBook book, ThreadEvent happened, MemberId by)
    {
        var before = book.Statements;
        var member = happened switch
        {
            ThreadEvent.Edited e => book.Posts[e.Post.Value].Author,
            ThreadEvent.Withdrawn e => book.Posts[e.Post.Value].Author,
            _ => by,
        };
        var now = happened switch
        {
            ThreadEvent.Posted e => before.With(member, new(e.Stance, e.By, e.Post)),
            ThreadEvent.Edited { Stance: { } stance } e when book.Posts[e.Post.Value].Marked is var marked && marked.Stance != stance =>
                before.With(member, marked with { Stance = stance }),
            ThreadEvent.Withdrawn e => before.WithoutPost(member, e.Post),
            ThreadEvent.StanceSet { Stance: Stance.None } => before.Without(member),
            ThreadEvent.StanceSet e => before.With(member, new(e.Stance, e.By, Post: null)),
            _ => before,
        };
        if (ReferenceEquals(now, before))
            return book;
        return book with { Statements = now, Polls = now.LapseConditions(before, member, book.Polls) };
    }

    private static Entry NewEntry(ThreadEvent.Posted e, MemberId author, int number)
    {
        ImmutableArray<string> files = [.. (e.Attachments ?? []).Select(file => file.Hash)];
        return new(author, e.InReplyTo is not null, [e.Body.Length], PostState.Standing, NoIds)
        {
            Mentions = e.Mentions,
            Number = number,
            IsQuestion = e.Stance == Stance.Question,
            Marked = new(e.Stance, e.By, e.Post),
            Attachments = files,
            AllAttachments = files,
        };
    }

    private static Entry Edited(Entry post, ThreadEvent.Edited e) => post with
    {
        Lengths = post.Lengths.Add(e.Body.Length),
        Mentions = e.Mentions,
        Marked = post.Marked with { Stance = e.Stance ?? post.Marked.Stance },
        Agreed = NoIds,
        AgreedEarlier = post.AgreedEarlier.Union(post.Agreed),
    };

    private static ThreadBook With(this ThreadBook book, PostId id, Func<Entry, Entry> change) =>
        book with { Posts = book.Posts.SetItem(id.Value, change(book.Posts[id.Value])) };
}
