namespace CalCities.Collab.Threads;

/// <summary>The rules of a thread's summary and of the answers to its questions.</summary>
internal static class OverviewRules
{
    public static Decision<ThreadEvent> Summarize(ThreadBook book, ThreadCommand.Summarize c, Actor.Person by)
    {
        if (ThreadRights.Summarize.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        var text = PlainText.Lines(c.Text);
        if (text.Length > Summary.MaxLength)
            return ThreadRefusals.SummaryTooLong;
        if (c.Replaces != book.SummaryRevision)
            return ThreadRefusals.SummaryChanged;
        if (Citations.Resolve(book, text, [], out var cites) is { } badCitation)
            return badCitation;
        var covers = Math.Clamp(c.Covers, 0, book.Posts.Count);
        return new ThreadEvent.Summarized(ThreadDecider.BylineOf(book, by), PlainText.IsBlank(text) ? "" : text, cites, covers);
    }

    public static Decision<ThreadEvent> MarkAnswer(ThreadBook book, ThreadCommand.MarkAnswer c, Actor.Person by)
    {
        if (book[c.Question] is not { } question)
            return ThreadRefusals.NoSuchPost;
        if (ValidateMarking(book, question, by) is { } forbidden)
            return forbidden;
        if (!question.IsQuestion)
            return ThreadRefusals.NotAQuestion;
        if (c.Answer == c.Question)
            return ThreadRefusals.AnswersItself;
        if (c.Answer is { } answer && (Unreadable(question) ?? Unreadable(book[answer])) is { } gone)
            return gone;
        if (question.Answer == c.Answer)
            return Decision<ThreadEvent>.Accept();

        // A row has its button only while the question is open, so whoever pressed it has not seen the other answer.
        var hasOtherAnswer = question.Answer is { } marked && Unreadable(book[marked]) is null;
        if (c is { KnownAtPress: not null, Answer: not null } && hasOtherAnswer)
            return ThreadRefusals.AnsweredMeanwhile;
        return new ThreadEvent.AnswerMarked(c.Question, c.Answer, ThreadDecider.BylineOf(book, by));
    }

    public static Decision<ThreadEvent> UnmarkAnswer(ThreadBook book, ThreadCommand.UnmarkAnswer c, Actor.Person by)
    {
        if (book[c.Answer] is null)
            return ThreadRefusals.NoSuchPost;

        var hasAsked = book.Posts.Values.Any(post => post.IsQuestion && post.Author == by.Member);
        var kinds = by.Profile.To(book.About.Group) | (hasAsked ? ActorKinds.Oneself : ActorKinds.Nobody);
        if (ThreadRights.MarkAnswer.Validate(kinds) is { } forbidden)
            return forbidden;

        var answered = book.Posts.Where(post => post.Value.Answer == c.Answer).ToList();
        if (answered.Count == 0)
            return Decision<ThreadEvent>.Accept();

        var allowed = answered.FindAll(question => ValidateMarking(book, question.Value, by) is null);
        if (allowed.Count == 0)
            return ThreadRefusals.NotYourQuestion;

        var line = ThreadDecider.BylineOf(book, by);
        var questions = allowed.Select(question => question.Key).Order(StringComparer.Ordinal);
        return Decision<ThreadEvent>.Accept([.. questions.Select(id => new ThreadEvent.AnswerMarked(new PostId(id), null, line))]);
    }

    private static Refusal? ValidateMarking(ThreadBook book, Entry question, Actor.Person by) =>
        ThreadRights.MarkAnswer.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, question.Author));

    /// <summary>Why nothing can be built on this post, if so.</summary>
    public static Refusal? Unreadable(Entry? post) => post?.State switch
    {
        null => ThreadRefusals.NoSuchPost,
        PostState.Hidden => ThreadRefusals.PostHidden,
        PostState.Withdrawn => ThreadRefusals.PostWithdrawn,
        _ => null,
    };
}
