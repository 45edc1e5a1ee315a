using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Posts;
using static System.FormattableString;

namespace CalCities.Collab.Records;

/// <summary>
/// A year of a discussion as all of its readers see it. The clerk's view also has removed posts, and the summary and motions that may
/// repeat them, so nothing is taken from it without asking.
/// </summary>
/// <param name="then">See <see cref="ThreadAtYearEnd"/>.</param>
internal sealed class ArchivedDiscussion(ThreadView view, ThreadView then, int year, FileStore files)
{
    private readonly ArchivedOverview overview = new(view, then, year);

    /// <summary>The names of the attachments that the file store no longer has.</summary>
    public HashSet<string> MissingFiles { get; } = new(StringComparer.Ordinal);

    /// <summary>Nobody said anything in it that can be shown.</summary>
    public bool IsEmpty => Posts.IsEmpty && !overview.Contents().Any();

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
            PaperPart.Plain($"Opened by {head.By.DisplayName} on {California.Date(head.At)}."),
            PaperPart.Plain(Invariant($"These are its posts of {year}. Stances and answers are the last that members gave by then.")),
            .. overview.History(),
            .. overview.Contents(),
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

    private IEnumerable<PaperPart> PartsOf(PostView post, string? passage)
    {
        yield return new PaperPart.Heading(1, Invariant($"{post.Number}. {post.By.DisplayName}"));
        string?[] facts =
        [
            California.DateAndTime(post.At),
            post.Stance == Stance.None ? null : StanceWords.Name(post.Stance),
            post.InReplyTo is { } parent ? Invariant($"Reply to post {view.Find(parent)?.Number}") : null,
            post.Revisions.Length > 1 ? $"Edited on {California.Date(post.Text!.At)}" : null,
            view.Pins.Contains(post.Id) ? "Pinned" : null,
            post.IsAnnounced ? "Announced to the group" : null,
            post.IsByEmail ? "By email" : null,
            post.IsDuringMeeting ? "During a meeting" : null,
            view.AnswerTo(post) is { } answer ? Invariant($"Answered in post {answer.Number}") : null,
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
        {
            var link = MissingFiles.Contains(name) ? new($"{file.Name} (the hub no longer has it)") : YearPapers.Link(file.Name, name);
            yield return new PaperPart.Paragraph([new("Attached: ", PaperLook.Bold), link]);
        }

        if (post.Attachments.Count(post.IsRemoved) is > 0 and var removed)
            yield return PaperPart.Plain($"Left out: {Plural.Of(removed, "file that was removed", "files that were removed")}.");
        if (!post.Agreements.IsEmpty)
            yield return PaperPart.Labeled("Agreed", string.Join("; ", post.Agreements.Select(one => one.By.DisplayName)));
    }
}
