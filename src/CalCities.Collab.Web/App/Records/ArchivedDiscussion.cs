using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;
using CalCities.Collab.Threads;
using static System.FormattableString;

namespace CalCities.Collab.Records;

/// <summary>
/// A year of a discussion as all of its readers see it. The clerk's view also has removed posts, and the summary and motions that may
/// repeat them, so nothing is taken from it without asking.
/// </summary>
internal sealed class ArchivedDiscussion(ThreadView view, int year, FileStore files)
{
    public ImmutableArray<PostView> Posts { get; } =
        [.. view.Posts.Where(post => post is { State: PostState.Standing, Text: not null } && California.Day(post.At).Year == year)];

    /// <summary>The posts' attachments, each with the name that it has beside the page.</summary>
    public IEnumerable<(PostView Post, Attachment File, string Name)> Files => Posts.SelectMany(FilesOf);

    public async Task<Paper> ToPaper()
    {
        var head = view.Head!;
        var readers = head.Readers == Readers.AllMembers ? "all members" : "the group only";
        List<PaperPart> parts =
        [
            PaperPart.Plain($"{head.GroupName}{(head.BillNumber is { } bill ? $", on {bill}" : "")}. For {readers}."),
            PaperPart.Plain(Invariant($"Opened by {head.By.DisplayName} on {California.Date(head.At)}. These are its posts of {year}.")),
            .. Overview(),
        ];
        foreach (var post in Posts)
            parts.AddRange(PartsOf(post, post.Passage is { } passage ? await ThreadRecord.WordsOf(passage, files) : null));
        return new(head.Title, [.. parts]);
    }

    private static IEnumerable<(PostView Post, Attachment File, string Name)> FilesOf(PostView post) =>
        from file in post.Attachments
        where !post.IsRemoved(file)
        let title = RecordZip.NameOf(Path.GetFileNameWithoutExtension(file.Name))
        select (post, file, Invariant($"{post.Number} {title} {file.Hash[..8]}{FileNames.ExtensionsOf(file.Format)[0]}"));

    private bool IsOfYear(DateTimeOffset time) => California.Day(time).Year == year;

    private IEnumerable<PaperPart> Overview()
    {
        if (view.Closing is { Outcome.Length: > 0 } closing && IsOfYear(closing.At))
            yield return PaperPart.Labeled("Outcome", closing.Outcome);
        if (view.Summary is { IsWithheld: false, Text.Length: > 0 } summary && IsOfYear(summary.At))
            yield return PaperPart.Labeled($"Summary by {summary.By.DisplayName}", summary.Text);
        foreach (var proposal in view.Proposals.Where(one => view.IsShown(one) && one.Wordings.Any(wording => IsOfYear(wording.At))))
            yield return PaperPart.Labeled($"Motion proposed by {proposal.By.DisplayName}", proposal.Words.InWords());
        var asked = view.Questions.Where(question => IsOfYear(question.At)).Select(question => question.Question).ToHashSet();
        foreach (var poll in view.Polls.Where(one => !one.IsRemoved && asked.Contains(GroupQuestion.Poll(one.Poll.Number))))
        {
            var answers = poll.OpenChoices.Select(choice => Invariant($"{poll.Poll.Choices[choice]} ({poll.Poll.Counts[choice]})"));
            yield return PaperPart.Labeled("Straw poll", $"{poll.Poll.Words} {string.Join("; ", answers)}");
        }
    }

    private IEnumerable<PaperPart> PartsOf(PostView post, string? passage)
    {
        yield return new PaperPart.Heading(1, Invariant($"{post.Number}. {post.By.DisplayName}"));
        string?[] facts =
        [
            California.DateAndTime(post.At),
            post.Stance == Stance.None ? null : StanceWords.Name(post.Stance),
            post.InReplyTo is { } parent ? Invariant($"Reply to post {view.Find(parent)?.Number}") : null,
            post.Revisions.Length > 1 ? $"Edited on {California.Date(post.Text!.At)}" : null,
            post.Agreements.IsEmpty ? null : Invariant($"{post.Agreements.Length} agreed"),
        ];
        yield return PaperPart.Plain(string.Join(" · ", facts.OfType<string>()));
        if (post.Quote is { } quote && view.Excerpt(quote) is { } quoted)
            yield return PaperPart.Labeled(Invariant($"Quotes post {view.Find(quote.Of)!.Number}"), $"“{quoted}”");
        if (passage is not null)
            yield return PaperPart.Labeled("Quotes the bill", $"“{passage}”");
        foreach (var part in PostPaper.Parts(post.Text!.Body))
            yield return part;
        foreach (var (_, file, name) in FilesOf(post))
            yield return new PaperPart.Paragraph([new("Attached: ", PaperLook.Bold), YearPapers.Link(file.Name, name)]);
    }
}
