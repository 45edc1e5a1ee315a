using CalCities.Collab.Threads.Overview;

namespace CalCities.Collab.Threads.Posts;

/// <summary>
/// What a row shows that isn't in its post: whom it answers or quotes, the words quoted, whether it is pinned, and the day in California
/// (a time of today is written without its date). It is the same for all viewers.
/// </summary>
public sealed record PostSurroundings(string? CitedName, string? Quoted, bool IsPinned, DateOnly Today)
{
    /// <summary>The same array for the same post, so that equal surroundings compare as equal.</summary>
    private static readonly Memo<PostView, LinkedPost[]> QuestionsOf = new();

    /// <summary>For a question, the post that is marked as its answer.</summary>
    public LinkedPost? Answer { get; init; }

    /// <summary>The question that the post replies to, while that has no answer.</summary>
    public LinkedPost? OpenQuestion { get; init; }

    /// <summary>The questions that the post is marked as answering.</summary>
    public IReadOnlyList<LinkedPost> AnswerOf { get; init; } = Array.Empty<LinkedPost>();

    /// <summary>Whom it replies to, if it quotes a post from outside that exchange.</summary>
    public string? RepliedName { get; init; }

    public PostReplies? Replies { get; init; }

    /// <summary>The year by which bill numbers in its text are read, if its thread has a bill.</summary>
    public int? BillYear { get; init; }

    public static PostSurroundings Of(ThreadView view, PostView post, DateOnly today)
    {
        var cited = (post.Quote?.Of ?? post.InReplyTo) is { } id ? view.Find(id) : null;
        var around = new PostSurroundings(cited?.By.DisplayName, WordsOf(view, post, cited), view.Pins.Contains(post.Id), today)
        {
            RepliedName = post.InReplyTo is { } parent && cited?.Id != parent && cited?.InReplyTo != parent
                ? view.Find(parent)?.By.DisplayName
                : null,
            Replies = PostReplies.To(view, post),
            BillYear = view.Head?.Bill?.Number?.FirstYear(),
        };
        if (post.State != PostState.Standing)
            return around;
        return around with
        {
            Answer = LinkedPost.To(view.AnswerTo(post)),
            OpenQuestion = LinkedPost.To(OpenQuestionOf(view, post)),
            AnswerOf = post.AnswerOf.IsEmpty ? around.AnswerOf : Links(view, post),
        };
    }

    /// <summary>A reply to a reply names that one in its quote, and the first post of the exchange as its parent.</summary>
    internal static PostView? OpenQuestionOf(ThreadView view, PostView reply)
    {
        if (reply.InReplyTo is not { } parent)
            return null;
        var question = reply.Quote is { } quote && view.Find(quote.Of) is { Stance: Stance.Question } quoted ? quoted : view.Find(parent);
        return question is { Stance: Stance.Question, State: PostState.Standing } && view.AnswerTo(question) is null ? question : null;
    }

    private static LinkedPost[] Links(ThreadView view, PostView answer) =>
        QuestionsOf.Get(answer, known => [.. known.AnswerOf.Select(question => LinkedPost.To(view.Find(question))!)]);

    private static string? WordsOf(ThreadView view, PostView post, PostView? cited)
    {
        if (cited is null)
            return null;
        return (post.Quote is { } quote ? QuotedWords.Of(view, quote) : PostPreview.Of(cited)) ?? "(no longer shown)";
    }
}

/// <summary>Another post of the thread, without its words.</summary>
public sealed record LinkedPost(PostId Id, int Number, MemberId Author)
{
    public static LinkedPost? To(PostView? post) => post is null ? null : new(post.Id, post.Number, post.Author);
}

/// <summary>The replies to a post that all readers see. Two are equal if they list the same.</summary>
public sealed record PostReplies(IReadOnlyList<PostLine> Lines)
{
    /// <summary>Null if there are none.</summary>
    public static PostReplies? To(ThreadView view, PostView post)
    {
        var standing = view.Replies.GetValueOrDefault(post.Id)?.Select(view.Find).Where(reply => reply!.State == PostState.Standing);
        return standing?.Select(reply => PostLine.Of(reply!)).ToList() is [_, ..] lines ? new(lines) : null;
    }

    public bool Equals(PostReplies? other) => other is not null && Lines.SequenceEqual(other.Lines);

    public override int GetHashCode() => Lines.Count;
}
