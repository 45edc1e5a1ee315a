using System.Text.RegularExpressions;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Proposals;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>A brief for the chair to edit, and the posts that it was drawn from. It can become public, so it names nobody.</summary>
internal sealed partial record BriefDraft(string Text, ImmutableArray<PostId> Cites)
{
    private const int MaxPoints = 3;

    /// <summary>Of a post or of a group's reasons: a few sentences.</summary>
    private const int MaxQuoteLength = 400;

    /// <summary>Less than this says nothing, and is left out.</summary>
    private const int MinQuoteLength = 40;

    /// <summary>A thread that only its group reads keeps its title to itself.</summary>
    public static string TitleOf(ThreadHead head)
    {
        if (head.BillNumber is { } bill)
            return $"{bill}: proposed motion";
        return head.Readers == Readers.AllMembers ? head.Title : "Proposed motion";
    }

    /// <summary>Each post keeps its number in the text, so the brief is refused until a removed post is taken out.</summary>
    public static BriefDraft Of(ThreadView view, ImmutableArray<ViewInWords> views, Proposal? motion = null)
    {
        var (names, summary) = (NamesIn(view), view.Summary is { IsWithheld: false } shown ? shown : null);
        var cites = summary?.Cites ?? [];
        var points = CommonGround.Of(view).Points.Select(point => point.Post).Take(Math.Min(MaxPoints, Citations.Max - cites.Length))
            .ToArray();
        var leading = LeadingPosts.Of(view).Where(one => !points.Contains(one.Post)).Take(Citations.Max - cites.Length - points.Length)
            .ToArray();
        string[] parts =
        [
            Section("Summary", summary is null ? [] : Paragraphs(summary.Text, names)),
            Section("Stances in the discussion, which are not a vote", Counts(StanceTally.Of(view))),
            motion is null ? "" : AnswersTo(motion),
            Section("A post from each side", leading.Select(one => $"- {StanceWords.Name(one.Side)}: {Cited(one.Post)}")),
            Section("Posts that at least half of every side agreed with", points.Select(post => $"- {Cited(post)}")),
        ];
        var room = Brief.MaxLength - parts.Sum(part => part.Length + 2);
        var text = string.Join("\n\n", parts.Append(Views(views, room)).Where(part => part.Length > 0));
        return new(text, [.. cites.Union(points.Concat(leading.Select(one => one.Post)).Select(post => post.Id))]);

        string Cited(PostView post) => $"“{Quoted(Unnamed(post.Text!.Body, names), MaxQuoteLength)}” (post #{post.Number})";
    }

    /// <summary>A count belongs to its wording, so a brief that goes with a new one gets that one's answers.</summary>
    public static string WithAnswersTo(Proposal motion, string text) =>
        AnswersSection().Replace(text, _ => AnswersTo(motion) is { Length: > 0 } answers ? $"{answers}\n\n" : "").TrimEnd();

    public BriefDraft WithoutRemoved(ThreadView view) =>
        this with { Cites = Cites.RemoveAll(post => view.Find(post) is not { State: PostState.Standing }) };

    private static string AnswersTo(Proposal motion) => SoundingCounts.Of(motion) is { Total: > 0 } counts
        ? Section(FormattableString.Invariant($"Answers to version {motion.Version} of the motion"), [$"{counts.InWords()}."])
        : "";

    /// <summary>Briefs of earlier releases say "this wording".</summary>
    [GeneratedRegex(@"^Answers to (this wording|version \d+ of the motion)\r?\n.*(\r?\n)*",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex AnswersSection();

    private static string Section(string heading, IEnumerable<string> lines) =>
        string.Join('\n', lines) is { Length: > 0 } body ? $"{heading}\n{body}" : "";

    private static IEnumerable<string> Paragraphs(string markdown, string[] names) =>
        from paragraph in Unnamed(markdown, names).Split("\n\n")
        let words = Citations.Replace(PostWords.Marked(paragraph), number => FormattableString.Invariant($"post #{number}"))
        where words.Length > 0
        select words;

    private static string[] Counts(StanceTally tally) => tally.Total == 0 ? [] : [$"{StanceWords.Counts(tally)}."];

    /// <summary>The groups share the room that is left for their reasons.</summary>
    private static string Views(ImmutableArray<ViewInWords> views, int room)
    {
        const string Heading = "What our groups say, as advice";
        if (views.IsEmpty)
            return "";
        string[] lines = [.. views.Select(one => $"- {one.Group}: {one.Stance}. {one.Source}.")];
        var each = Math.Min(MaxQuoteLength, (room - Heading.Length - lines.Sum(line => line.Length + 2)) / views.Length);
        return Section(Heading,
            lines.Zip(views, (line, one) => each < MinQuoteLength ? line : $"{line} {Quoted(one.Reasons, each)}".TrimEnd()));
    }

    /// <summary>In someone else's words "#1" is no citation, and must not become one.</summary>
    private static string Quoted(string markdown, int max) =>
        PostWords.Short(Citations.Replace(markdown, number => FormattableString.Invariant($"No. {number}")), max);

    private static string Unnamed(string text, string[] names) =>
        names.Aggregate(text, (rest, name) => rest.Replace(name, "[a member]", StringComparison.Ordinal));

    /// <summary>What the thread calls its people, the longest first. An office alone, such as "Clerk", is also an ordinary word.</summary>
    private static string[] NamesIn(ThreadView view)
    {
        var people = view.Posts.Select(post => post.By).Where(by => by.Name is not null || by.City is not null).Distinct();
        var mentioned = view.Posts.SelectMany(post => post.Text?.Mentions ?? []).Select(mention => $"@{mention.Name}");
        return
        [
            .. people.SelectMany(by => new[] { by.DisplayName, by.Name }).OfType<string>().Concat(mentioned)
                .Distinct(StringComparer.Ordinal).OrderByDescending(name => name.Length),
        ];
    }
}
