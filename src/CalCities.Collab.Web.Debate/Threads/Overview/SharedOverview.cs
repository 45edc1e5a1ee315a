using System.Runtime.InteropServices;

namespace CalCities.Collab.Threads.Overview;

/// <summary>A post as the overview or a list of replies names it.</summary>
public sealed record PostLine(PostId Id, int Number, string By, string Words)
{
    /// <summary>Two or three sentences.</summary>
    private const int MaxWords = 200;

    private static readonly Memo<Revision, PostLine> Known = new();

    internal static PostLine Of(PostView post) =>
        Known.Get(post.Text!, text => new(post.Id, post.Number, post.By.DisplayName, PostWords.Short(text.Body, MaxWords)));
}

/// <summary>How many people began with one stance and hold another now.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct StanceMove(Stance From, Stance To, int People);

/// <summary>An open question, how many others would like to know, and how many replies might be its answer.</summary>
public sealed record QuestionLine(PostLine Post, int Others, int Replies);

/// <summary>
/// What every page shows above a thread's posts, worked out once for each version. It holds only posts that all readers see. A list that
/// has not changed stays the same array, so a page can pass over it.
/// </summary>
internal sealed record SharedOverview(
    StanceTally Stances, ImmutableArray<StanceMove> Moves,
    ImmutableArray<QuestionLine> Questions, int OpenQuestions, int AnsweredQuestions)
{
    /// <summary>The filter "Questions" has all of them.</summary>
    public const int MaxQuestions = 30;

    private static readonly Memo<long, SharedOverview> Known = new();

    /// <summary>A thread's head is one object for all its versions and viewers.</summary>
    public static SharedOverview Of(ThreadView view) => Known.GetOrReuse(view.Head!, view.Version, (_, before) => Make(view, before));

    private static SharedOverview Make(ThreadView view, SharedOverview? before)
    {
        var questions = Threads.OpenQuestions.Of(view);
        var moves = view.Stances.Values.Where(held => held.First != held.Stance).CountBy(held => (held.First, held.Stance))
            .Select(move => new StanceMove(move.Key.First, move.Key.Stance, move.Value))
            .OrderByDescending(move => move.People).ThenBy(move => move.From).ThenBy(move => move.To);
        return new(
            StanceTally.Of(view),
            Reuse(before?.Moves, moves),
            Reuse(before?.Questions, Lines(view, [.. questions.Open.Take(MaxQuestions)])),
            questions.Open.Length,
            questions.Answered);
    }

    private static IEnumerable<QuestionLine> Lines(ThreadView view, PostView[] questions)
    {
        var replies = questions.ToDictionary(question => question.Id, _ => 0);
        foreach (var post in questions.Length == 0 ? [] : view.Posts)
        {
            if (post is { InReplyTo: { } question, State: PostState.Standing } && replies.TryGetValue(question, out var count))
                replies[question] = count + 1;
        }

        return questions.Select(question => new QuestionLine(PostLine.Of(question), question.Agreements.Length, replies[question.Id]));
    }

    private static ImmutableArray<T> Reuse<T>(ImmutableArray<T>? before, IEnumerable<T> items)
    {
        var now = items.ToImmutableArray();
        return before is { } known && known.SequenceEqual(now) ? known : now;
    }
}
