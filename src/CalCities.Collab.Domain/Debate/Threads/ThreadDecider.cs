using System.Diagnostics;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>The rules of a thread: who reads and writes (<see cref="ThreadRights"/>), and the limits of everything that grows.</summary>
public sealed class ThreadDecider : IDecider<DiscussionThread, ThreadCommand, ThreadEvent>
{
    /// <summary>A post of two thousand words, in UTF-16 units, as a browser's writing box counts.</summary>
    public const int MaxBodyLength = 10_000;

    /// <summary>Ten times the longest debate of a session; the state of so many posts is a few megabytes.</summary>
    public const int MaxPosts = 10_000;

    /// <summary>Two lines on a phone.</summary>
    public const int MaxTitleLength = 160;

    /// <summary>A quote is a sentence or two; a whole post is linked.</summary>
    public const int MaxQuoteLength = 300;

    /// <summary>Each mention is a fact to read and a person to notify; whoever means all writes to all.</summary>
    public const int MaxMentions = 10;

    /// <summary>Every revision stays readable on the page.</summary>
    public const int MaxEdits = 50;

    /// <summary>The largest division has 86 cities, so some 450 officials; a policy committee has about 60.</summary>
    public const int MaxAgreements = 1_000;

    /// <summary>What is pinned stands above everything else on every screen.</summary>
    public const int MaxPins = 5;

    /// <summary>A sentence or two, shown in the hidden post's place.</summary>
    public const int MaxReasonLength = 300;

    /// <summary>A short paragraph, shown above the posts.</summary>
    public const int MaxOutcomeLength = 600;

    public static DiscussionThread Initial => new DiscussionThread.Unopened();

    public static Decision<ThreadEvent> Decide(DiscussionThread state, ThreadCommand command, DecisionContext context) =>
        (command, context.Actor) switch
        {
            (ThreadCommand.FollowMeasure c, _) => RepairRules.FollowMeasure(state, c, context),
            (_, Actor.Person person) => DecideUnlessRevealing(state, command, person, context),
            _ => ThreadRefusals.OnlyPeople,
        };

    private static Decision<ThreadEvent> DecideUnlessRevealing(
        DiscussionThread state, ThreadCommand command, Actor.Person by, DecisionContext context)
    {
        var decision = Decide(state, command, by, context);
        if (decision.Refusal is not null)
            return decision;
        if (!decision.Events.IsEmpty && RecusedWriters.Validate(state, command, by, context) is { } recused)
            return recused;
        if (!decision.Events.IsEmpty && NamingRules.Validate(state, command, by, context) is { } refusal)
            return refusal;
        if (command.Knew is null || state is DiscussionThread.Unopened)
            return decision;
        return ChoiceRules.InOrder(BookOf(state), command, by, decision);
    }

    private static Decision<ThreadEvent> Decide(DiscussionThread state, ThreadCommand command, Actor.Person by, DecisionContext context) =>
        (state, command) switch
        {
            (DiscussionThread.Unopened, ThreadCommand.Open c) => Open(c, by, context),
            (DiscussionThread.Unopened, _) => ThreadRefusals.NoSuchThread,
            (_, _) when !ThreadRights.MayRead(by.Profile, BookOf(state).About.Group, BookOf(state).About.Readers) => ThreadRefusals.NoSuchThread,
            (_, ThreadCommand.Open) => ThreadRefusals.AlreadyOpened,
            (_, _) when !ThreadRights.MayWrite(by.Profile, BookOf(state).About.Group) => ThreadRefusals.NoSeat,

            (DiscussionThread.Closed t, ThreadCommand.Reopen) => RepairRules.Reopen(t.Book, by),
            (_, ThreadCommand.Close or ThreadCommand.Reopen or ThreadCommand.Pin or ThreadCommand.Unpin)
                when !ThreadRights.MayChair(by.Profile, BookOf(state).About.Group) => ThreadRefusals.OnlyTheChair,
            (_, ThreadCommand.Hide or ThreadCommand.Unhide)
                when !ThreadRights.MayHide(by.Profile, BookOf(state).About.Group) => ThreadRefusals.OnlyChairOrStaff,

            (_, ThreadCommand.Close c) => Close(state, c, by),
            (DiscussionThread.Open, ThreadCommand.Reopen) => Decision<ThreadEvent>.Accept(),

            (_, ThreadCommand.Pin c) => Pin(BookOf(state), c, by),
            (_, ThreadCommand.Unpin c) => Unpin(BookOf(state), c, by),
            (_, ThreadCommand.Hide c) => Hide(BookOf(state), c, by),
            (_, ThreadCommand.Unhide c) => Unhide(BookOf(state), c, by),
            (_, ThreadCommand.Summarize c) => OverviewRules.Summarize(BookOf(state), c, by),
            (_, ThreadCommand.MarkAnswer c) => OverviewRules.MarkAnswer(BookOf(state), c, by),
            (_, ThreadCommand.UnmarkAnswer c) => OverviewRules.UnmarkAnswer(BookOf(state), c, by),
            (_, ThreadCommand.SendToAgenda c) => SubmissionRules.Send(BookOf(state), c, by, context),
            (_, ThreadCommand.TakeOffAgenda c) => SubmissionRules.TakeOff(BookOf(state), c, by),
            (_, ThreadCommand.ApproveBrief c) => SubmissionRules.ApproveBrief(BookOf(state), c, by),
            (_, ThreadCommand.WithdrawProposal c) => ProposalRules.Withdraw(BookOf(state), c, by),
            (_, ThreadCommand.WithdrawChange c) => SuggestionRules.Withdraw(BookOf(state), c, by),
            (_, ThreadCommand.RemovePoll c) => StrawPollRules.Remove(BookOf(state), c, by),
            (_, ThreadCommand.RemoveCondition c) => ConditionRules.Remove(BookOf(state), c, by),
            (_, ThreadCommand.RemoveAttachment c) => AttachmentRules.Remove(BookOf(state), c, by),
            (_, ThreadCommand.Retitle c) => HeadRules.Retitle(BookOf(state), c, by),
            (_, ThreadCommand.SetReaders c) => HeadRules.SetReaders(BookOf(state), c, by),
            (_, ThreadCommand.SetBill c) => RepairRules.SetBill(BookOf(state), c, by, context),
            (_, ThreadCommand.Move c) => RepairRules.Move(BookOf(state), c, by, context),
            (_, ThreadCommand.CloseAsDuplicate c) => RepairRules.CloseAsDuplicate(state, c, by, context),
            (_, ThreadCommand.Remove { OnlyIfUnused: true }) when IsUsed(state) => RepairRefusals.NotEmpty,
            (_, ThreadCommand.Remove) => RepairRules.Remove(state, by),
            (_, ThreadCommand.StopAsking c) => AskingRules.Stop(BookOf(state), c, by),
            (_, ThreadCommand.RequestWithholding c) => WithholdingRules.Request(BookOf(state), c, by),
            (_, ThreadCommand.DecideWithholding c) => WithholdingRules.Decide(BookOf(state), c, by),

            (DiscussionThread.Closed, _) => ThreadRefusals.NotOpen,

            (DiscussionThread.Open t, ThreadCommand.Post c) => Post(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.Edit c) => Edit(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.Withdraw c) => Withdraw(t.Book, c, by),
            (DiscussionThread.Open t, ThreadCommand.Announce c) => AnnouncementRules.Announce(t.Book, c, by),
            (DiscussionThread.Open t, ThreadCommand.Agree c) => Agree(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.TakeBackAgreement c) => TakeBackAgreement(t.Book, c, by),
            (DiscussionThread.Open t, ThreadCommand.SetStance c) => SetStance(t.Book, c, by),
            (DiscussionThread.Open t, ThreadCommand.AskGroup c) => AskingRules.Ask(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.RemindGroup c) => AskingRules.Remind(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.Propose c) => ProposalRules.Propose(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.Reword c) => ProposalRules.Reword(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.RestoreProposal c) => ProposalRules.Restore(t.Book, c, by),
            (DiscussionThread.Open t, ThreadCommand.Sound c) => ProposalRules.Sound(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.SuggestChange c) => SuggestionRules.Suggest(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.AcceptChange c) => SuggestionRules.Accept(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.DeclineChange c) => SuggestionRules.Decline(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.OpenPoll c) => StrawPollRules.Open(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.AnswerPoll c) => StrawPollRules.Answer(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.Pick c) => StrawPollRules.Pick(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.NameCondition c) => ConditionRules.Name(t.Book, c, by, context),
            (DiscussionThread.Open t, ThreadCommand.MergeConditions c) => ConditionRules.Merge(t.Book, c, by),
            (DiscussionThread.Open t, ThreadCommand.SetPoll c) => StrawPollRules.Set(t.Book, c, by),

            (_, ThreadCommand.FollowMeasure) => throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };

    public static DiscussionThread Fold(DiscussionThread state, Recorded<ThreadEvent> recorded) => ThreadFold.After(state, recorded);

    public static Fact? GetFact(DiscussionThread state) => state is DiscussionThread.Unopened ? null : BookOf(state).About;

    private static Decision<ThreadEvent> Open(ThreadCommand.Open c, Actor.Person by, DecisionContext context)
    {
        if (context.GetFact<GroupFact>(c.Group.Stream) is not { HasEnded: false } group)
            return ThreadRefusals.NoSuchGroup;
        if (!ThreadRights.MayWrite(by.Profile, c.Group))
            return ThreadRefusals.NoSeat;
        var bill = c.Bill is { } id ? context.GetFact<BillFact>(id.Stream) : null;
        if (bill?.ValidateOldNumber() is { } renumbered)
            return renumbered;
        if (c.Bill is not null && bill is null)
            return ThreadRefusals.NoSuchBill;
        var title = PlainText.Line(c.Title);
        if (!PlainText.Fits(title, MaxTitleLength))
            return ThreadRefusals.BadTitle;

        var opened = new ThreadEvent.Opened(Byline.Of(by.Profile, c.Group), c.Group, group.Name, c.Bill, bill?.Number, title, c.Readers)
        {
            IsForAgenda = c.IsForAgenda,
            ForItem = c.ForItem,
        };
        if (c.FirstPost is null)
            return opened;
        var posted = Post(ThreadFold.NewBook(opened, by.Member), c.FirstPost, by, context);
        return posted.Refusal is null ? Decision<ThreadEvent>.Accept([opened, .. posted.Events]) : posted;
    }

    /// <summary>Someone other than its starter has written, answered or taken a stance in it.</summary>
    private static bool IsUsed(DiscussionThread state) => BookOf(state).Writers.Any(writer => writer != BookOf(state).OpenedBy.Value);

    private static Decision<ThreadEvent> Close(DiscussionThread state, ThreadCommand.Close c, Actor.Person by)
    {
        var (line, closed) = (Line(BookOf(state), by), state as DiscussionThread.Closed);
        var outcome = PlainText.Line(c.Outcome);
        if (outcome.Length > MaxOutcomeLength)
            return ThreadRefusals.OutcomeTooLong;
        if (c.Outcome is not null && closed is not null && Edits.WouldOverwrite(c.Replaces, closed.Outcome, outcome))
            return Edits.SavedMeanwhile;
        ImmutableArray<ThreadEvent> events = closed is null ? [new ThreadEvent.Closed(line)] : [];
        if (c.Outcome is not null && outcome != (closed?.Outcome ?? ""))
            events = events.Add(new ThreadEvent.OutcomeStated(line, outcome));
        return Decision<ThreadEvent>.Accept(events);
    }

    private static Decision<ThreadEvent> Post(ThreadBook book, ThreadCommand.Post c, Actor.Person by, DecisionContext context)
    {
        var body = PlainText.Lines(c.Body);
        if (!c.Id.IsAcceptable)
            return ThreadRefusals.BadPostId;
        if (book[c.Id] is not null)
            return ThreadRefusals.PostIdTaken;
        if (book.Posts.Count >= MaxPosts)
            return ThreadRefusals.Full;
        if (c.InReplyTo is { } parent && book[parent] is not { IsReply: false })
            return book[parent] is null ? ThreadRefusals.UnknownParent : ThreadRefusals.ReplyToReply;
        if (c.Quote is { } quote && !IsQuotable(book, quote))
            return ThreadRefusals.BadQuote;
        if (c.Stance != Stance.None && ThreadRights.TakeStance.Validate(by.Profile.To(book.About.Group)) is { } noStance)
            return noStance;
        var against = Unacceptable(book, body, c.Mentions, context)
            ?? AttachmentRules.Validate(c.Attachments)
            ?? WithholdingRules.ValidateAttaching(book, c.Attachments)
            ?? PassageRules.Validate(book, c.Passage, context)
            ?? AnswersFellow(context, [.. Authors(book, c.InReplyTo, c.Quote?.Of), .. c.Mentions.IsDefault ? [] : c.Mentions]);
        if (against is not null)
            return against;
        var meeting = c.During is { IsAcceptable: true } during ? context.GetFact<RoomFact>(during.Stream) : null;
        var isDuringMeeting = meeting?.IsUnderWayFor(book.About.Group) == true;
        return new ThreadEvent.Posted(c.Id, Line(book, by), c.Stance, c.InReplyTo, c.Quote, body, Mentioned(c.Mentions, context))
        {
            Attachments = AttachmentRules.AsRecorded(c.Attachments),
            Passage = c.Passage,
            IsByEmail = c.IsByEmail,
            IsDuringMeeting = isDuringMeeting,
        };
    }

    private static Decision<ThreadEvent> Edit(ThreadBook book, ThreadCommand.Edit c, Actor.Person by, DecisionContext context)
    {
        var body = PlainText.Lines(c.Body);
        if (Unchangeable(book[c.Id], by) is { } refusal)
            return refusal;
        var post = book[c.Id]!;
        if (post.Lengths.Length > MaxEdits)
            return ThreadRefusals.TooManyEdits;
        if (c.Revision is { } replaced && replaced != post.Lengths.Length - 1)
            return Edits.SavedMeanwhile;
        if (c.Stance is { } stance && (post.IsQuestion ? ThreadRefusals.NotASide : ValidateSide(book, stance, by)) is { } noStance)
            return noStance;
        var named = c.Mentions.IsDefault ? [] : c.Mentions;
        if (named.Length > MaxMentions)
            return ThreadRefusals.TooManyMentions;

        // A mention that stays in the text holds, whatever became of that person's office or seat.
        var staying = post.Mentions.RemoveAll(mention => !named.Contains(mention.Member) || !StandsIn(body, mention));
        var added = named.RemoveAll(member => staying.Any(mention => mention.Member == member));
        if ((Unacceptable(book, body, added, context) ?? AnswersFellow(context, named)) is { } against)
            return against;
        return new ThreadEvent.Edited(c.Id, body, [.. staying, .. Mentioned(added, context)]) { Stance = c.Stance };
    }

    private static Decision<ThreadEvent> SetStance(ThreadBook book, ThreadCommand.SetStance c, Actor.Person by)
    {
        if ((ThreadRights.TakeStance.Validate(by.Profile.To(book.About.Group)) ?? ValidateSide(book, c.Stance, by)) is { } refusal)
            return refusal;
        return new ThreadEvent.StanceSet(Line(book, by), c.Stance);
    }

    private static Refusal? ValidateSide(ThreadBook book, Stance stance, Actor.Person by) => stance switch
    {
        Stance.None => null,
        Stance.For or Stance.IfAmended or Stance.Against => ThreadRights.TakeStance.Validate(by.Profile.To(book.About.Group)),
        _ => ThreadRefusals.NotASide,
    };

    private static Decision<ThreadEvent> Withdraw(ThreadBook book, ThreadCommand.Withdraw c, Actor.Person by) =>
        book[c.Id] is { State: PostState.Withdrawn } gone && gone.Author == by.Member ? Decision<ThreadEvent>.Accept()
        : Unchangeable(book[c.Id], by) is { } refusal ? refusal
        : Decision<ThreadEvent>.Accept([new ThreadEvent.Withdrawn(c.Id), .. SubmissionRules.WithdrawBriefsCiting(book, c.Id)]);

    private static Decision<ThreadEvent> Agree(ThreadBook book, ThreadCommand.Agree c, Actor.Person by, DecisionContext context) =>
        book[c.Id] switch
        {
            null => ThreadRefusals.NoSuchPost,
            { State: PostState.Hidden } => ThreadRefusals.PostHidden,
            { State: PostState.Withdrawn } => ThreadRefusals.PostWithdrawn,
            var post when post.Author == by.Member => ThreadRefusals.OwnPost,
            var post when post.Agreed.Contains(by.Member.Value) => Decision<ThreadEvent>.Accept(),
            var post when c.Revision is { } read && read != post.Lengths.Length - 1 => ThreadRefusals.EditedSince,
            { Agreed.Count: >= MaxAgreements } => ThreadRefusals.TooManyAgreements,
            var post when AnswersFellow(context, [post.Author]) is { } held => held,
            _ => new ThreadEvent.Agreed(c.Id, Line(book, by)),
        };

    /// <summary>One may take back an agreement whatever became of the post.</summary>
    private static Decision<ThreadEvent> TakeBackAgreement(ThreadBook book, ThreadCommand.TakeBackAgreement c, Actor.Person by) =>
        book[c.Id] switch
        {
            null => ThreadRefusals.NoSuchPost,
            var post when post.Agreed.Contains(by.Member.Value) || post.AgreedEarlier.Contains(by.Member.Value) =>
                new ThreadEvent.AgreementTakenBack(c.Id),
            _ => Decision<ThreadEvent>.Accept(),
        };

    private static Decision<ThreadEvent> Pin(ThreadBook book, ThreadCommand.Pin c, Actor.Person by) =>
        book[c.Id] switch
        {
            null => ThreadRefusals.NoSuchPost,
            _ when book.Pins.Contains(c.Id.Value) => Decision<ThreadEvent>.Accept(),
            { State: PostState.Hidden } => ThreadRefusals.PostHidden,
            { State: PostState.Withdrawn } => ThreadRefusals.PostWithdrawn,
            _ when book.Pins.Count >= MaxPins => ThreadRefusals.TooManyPins,
            _ => new ThreadEvent.Pinned(c.Id, Line(book, by)),
        };

    private static Decision<ThreadEvent> Unpin(ThreadBook book, ThreadCommand.Unpin c, Actor.Person by) =>
        book[c.Id] is null ? ThreadRefusals.NoSuchPost
        : !book.Pins.Contains(c.Id.Value) ? Decision<ThreadEvent>.Accept()
        : new ThreadEvent.Unpinned(c.Id, Line(book, by));

    private static Decision<ThreadEvent> Hide(ThreadBook book, ThreadCommand.Hide c, Actor.Person by)
    {
        var reason = PlainText.Line(c.Reason);
        return book[c.Id] switch
        {
            null => ThreadRefusals.NoSuchPost,
            { State: PostState.Withdrawn } => ThreadRefusals.PostWithdrawn,
            { State: PostState.Hidden } => ThreadRefusals.AlreadyHidden,
            _ when reason.Length > MaxReasonLength || PlainText.IsBlank(reason) => ThreadRefusals.BadReason,
            _ => Decision<ThreadEvent>.Accept(
                [new ThreadEvent.Hidden(c.Id, Line(book, by), reason), .. SubmissionRules.WithdrawBriefsCiting(book, c.Id)]),
        };
    }

    private static Decision<ThreadEvent> Unhide(ThreadBook book, ThreadCommand.Unhide c, Actor.Person by) =>
        book[c.Id] switch
        {
            null => ThreadRefusals.NoSuchPost,
            _ when WithholdingRules.ValidateShowing(book, c.Id) is { } refusal => refusal,
            { State: PostState.Hidden } => new ThreadEvent.Unhidden(c.Id, Line(book, by)),
            _ => Decision<ThreadEvent>.Accept(),
        };

    /// <summary>Why this person may not change this post, if so.</summary>
    private static Refusal? Unchangeable(Entry? post, Actor.Person by) => post switch
    {
        null => ThreadRefusals.NoSuchPost,
        _ when ThreadRights.ChangePost.Validate(post.Author == by.Member ? ActorKinds.Oneself : ActorKinds.Nobody) is { } refusal =>
            refusal,
        { State: PostState.Hidden } => ThreadRefusals.PostHidden,
        { State: PostState.Withdrawn } => ThreadRefusals.PostWithdrawn,
        _ => null,
    };

    /// <summary>
    /// What stands against answering these people, if one of them sits on the actor's own council (docs/domain/open-meetings.md).
    /// </summary>
    internal static Refusal? AnswersFellow(DecisionContext context, ImmutableArray<MemberId> answered)
    {
        foreach (var member in answered)
        {
            if (context.IsColleague(member, out var warns))
            {
                return warns ? ThreadRefusals.AnswersFellowWarning : ThreadRefusals.AnswersFellow;
            }
        }

        return null;
    }

    private static IEnumerable<MemberId> Authors(ThreadBook book, params IEnumerable<PostId?> posts) =>
        posts.OfType<PostId>().Select(post => book[post]).OfType<Entry>().Select(entry => entry.Author);

    /// <summary>What stands against a text and its mentions, if anything.</summary>
    private static Refusal? Unacceptable(ThreadBook book, string body, ImmutableArray<MemberId> mentions, DecisionContext context) =>
        body.Length > MaxBodyLength ? ThreadRefusals.BodyTooLong
        : PlainText.IsBlank(body) ? ThreadRefusals.EmptyBody
        : mentions.IsDefaultOrEmpty ? null
        : mentions.Length > MaxMentions ? ThreadRefusals.TooManyMentions
        : mentions.Any(m => context.GetFact<MemberFact>(m.Stream) is not { } fact || !ThreadRights.MayRead(fact.Profile, book.About.Group, book.About.Readers))
            ? ThreadRefusals.MentionCannotRead
        : Mentioned(mentions, context).Any(m => !StandsIn(body, m)) ? ThreadRefusals.MentionNotInText
        : null;

    private static bool StandsIn(string body, Mention mention) => body.Contains("@" + mention.Name, StringComparison.Ordinal);

    private static ImmutableArray<Mention> Mentioned(ImmutableArray<MemberId> mentions, DecisionContext context) =>
        mentions.IsDefaultOrEmpty ? [] : [.. mentions.Distinct().Select(m => new Mention(m, PlainText.Line(context.GetFact<MemberFact>(m.Stream)!.Profile.DisplayName)))];

    private static bool IsQuotable(ThreadBook book, Quote quote) =>
        book[quote.Of] is { State: PostState.Standing } post
        && quote.Revision >= 0 && quote.Revision < post.Lengths.Length
        && quote is { Start: >= 0, Length: >= 1 and <= MaxQuoteLength }
        && quote.Start <= post.Lengths[quote.Revision] - quote.Length;

    internal static Byline Line(ThreadBook book, Actor.Person by) => Byline.Of(by.Profile, book.About.Group);

    internal static ThreadBook BookOf(DiscussionThread state) => state switch
    {
        DiscussionThread.Open t => t.Book,
        DiscussionThread.Closed t => t.Book,
        _ => throw new UnreachableException("A thread that nobody opened keeps nothing."),
    };

    internal static MemberId AuthorOf(Recorded<ThreadEvent> recorded) =>
        recorded.Actor.Member ?? throw new UnreachableException("A thread's events are all acts of a person.");
}
