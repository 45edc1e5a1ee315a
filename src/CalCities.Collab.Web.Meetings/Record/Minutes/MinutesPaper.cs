using CalCities.Collab.Ledger;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Meetings.Record.Minutes;

/// <summary>
/// The action minutes on paper, for the page, PDF and Word alike. The text reads clean, and a number in brackets leads to each change of
/// the clerk's in a list at the end.
/// </summary>
internal sealed class MinutesPaper
{
    private readonly ImmutableArray<MinutesBlock> changed;
    private readonly List<RecordLine> correctedLines;

    /// <param name="isClean">For the public: without the words that the clerk took out, and those of a dispute.</param>
    public MinutesPaper(MeetingView view, IReadOnlyDictionary<MemberId, Byline> holders, bool isClean = false)
    {
        var minutes = ActionMinutes.DocumentOf(view, holders);
        if (isClean)
            minutes = minutes with { Body = DisputeMinutes.ForThePublic(view, minutes.Body) };
        correctedLines = [.. view.Record.Where(line => !line.Corrections.IsEmpty)];
        changed = minutes.Body.RemoveAll(block => isClean || (block.Changes.IsEmpty && !correctedLines.Exists(block.Repeats)));
        var state = ActionMinutes.StateOf(view) + (view.IsSitting ? ". The meeting is still under way." : ".");
        Head = [.. minutes.Head.Select(line => new PaperPart.Paragraph([RunOf(line)])), PaperPart.Bold(state)];
        Body = [.. BodyOf(minutes.Body)];
        End = [.. SignaturesOf(minutes), .. Changes()];
        Paper = new(minutes.Title, [.. Head, .. Body.Select(row => row.Part).OfType<PaperPart>(), .. End]) { IsCompact = true };
    }

    public Paper Paper { get; }

    public ImmutableArray<PaperPart> Head { get; }

    /// <summary>A removed paragraph has no part. A list is one part, with its last block.</summary>
    public ImmutableArray<(MinutesBlock Block, PaperPart? Part)> Body { get; }

    public ImmutableArray<PaperPart> End { get; }

    public static async Task<MinutesPaper> Of(
        MeetingView view, LiveTopics topics, Viewer? viewer, CancellationToken cancel, bool isClean = false) =>
        new(view, view.StoredMinutes is null ? await HoldersOf(view, topics, viewer, cancel) : [], isClean);

    public static async Task<Paper> Clean(MeetingView view, LiveTopics topics, CancellationToken cancel) =>
        (await Of(view, topics, PastViews.AnyMember, cancel, isClean: true)).Paper;

    /// <summary>How the log and the roll call those who never checked in, by member.</summary>
    public static async Task<IReadOnlyDictionary<string, string>> NamesOf(MeetingView view, LiveTopics topics, CancellationToken cancel)
    {
        var holders = await HoldersOf(view, topics, PastViews.AnyMember, cancel);
        return view.Attendance.Where(seat => holders.ContainsKey(seat.Holder)).DistinctBy(seat => seat.Holder)
            .ToDictionary(seat => seat.Holder.Value, seat => (seat with { Name = holders[seat.Holder] }).Called!, StringComparer.Ordinal);
    }

    /// <summary>Those who never checked in are named as they were at the meeting, so that a later office changes no record.</summary>
    public static async Task<Dictionary<MemberId, Byline>> HoldersOf(
        MeetingView view, LiveTopics topics, Viewer? viewer, CancellationToken cancel)
    {
        const int AtOnce = 32;
        var (began, names) = (ActionMinutes.Began(view), new Dictionary<MemberId, Byline>());
        foreach (var some in ActionMinutes.Unnamed(view).Chunk(AtOnce))
        {
            var reads = some.Select(member => topics.Read(member, viewer, cancel));
            foreach (var seen in await Task.WhenAll(reads))
            {
                if (seen.View?.NamedAt(began) is { } name)
                    names[seen.View.Member] = name;
            }
        }

        return names;
    }

    private IEnumerable<(MinutesBlock, PaperPart?)> BodyOf(ImmutableArray<MinutesBlock> blocks)
    {
        List<ImmutableArray<PaperRun>> points = [];
        foreach (var (place, block) in blocks.Index())
        {
            if (block.Kind != MinutesBlockKind.Point)
            {
                yield return (block, PartOf(block));
                continue;
            }

            points.Add(RunsOf(block));
            if (blocks.ElementAtOrDefault(place + 1)?.Kind == MinutesBlockKind.Point)
                continue;
            yield return (block, new PaperPart.Points(false, [.. points]));
            points.Clear();
        }
    }

    private PaperPart? PartOf(MinutesBlock block) => block switch
    {
        { IsRemoved: true } => null,
        { Kind: MinutesBlockKind.Heading } => new PaperPart.Heading(1, block.Text),
        _ => new PaperPart.Paragraph(RunsOf(block)),
    };

    private ImmutableArray<PaperRun> RunsOf(MinutesBlock block)
    {
        var runs = block.Runs.Select(RunOf).ToImmutableArray();
        return changed.IndexOf(block) is >= 0 and var note ? runs.Add(new($" [{note + 1}]")) : runs;
    }

    private static PaperRun RunOf(MinutesRun run) => new(run.Text, run.IsBold ? PaperLook.Bold : PaperLook.Plain);

    private static PaperPart[] SignaturesOf(MinutesDocument minutes) =>
        minutes.Signatures.IsEmpty ? [] : [new PaperPart.Heading(2, "Attest"), .. minutes.Signatures.Select(PaperPart.Plain)];

    private IEnumerable<PaperPart> Changes()
    {
        var isByMember = changed.SelectMany(block => block.Changes).Any(change => change.By is { Duty: Duty.None, Role: not Role.Clerk });
        if (!changed.IsEmpty)
            yield return new PaperPart.Heading(1, isByMember ? "Changes to the text" : "Changes by the clerk");
        foreach (var (note, block) in changed.Index())
        {
            ImmutableArray<PaperRun> corrected =
                correctedLines.Find(block.Repeats) is { } line ? [new(" The log "), .. MinutesText.RunsOf(line)] : [];
            var changes = block.Changes.SelectMany((change, place) => RunsOf(change, place == 0));
            yield return new PaperPart.Paragraph([new($"[{note + 1}]"), .. corrected, .. changes]);
        }
    }

    private static ImmutableArray<PaperRun> RunsOf(ParagraphChange change, bool isFirst)
    {
        var by = $"by {change.By.DisplayName} on {California.Date(change.At)}{(change.Reason.Length > 0 ? $" ({change.Reason})" : "")}";
        if (change.After.Length == 0)
            return [new($" Removed {by}: "), new(change.Before, PaperLook.Struck)];
        if (change.Before.Length == 0)
            return [new($" {(isFirst ? "Added" : "Put back")} {by}.")];
        var (before, now) = WordChanges.Of(change.Before, change.After);
        return [new($" Edited {by}. Was: “"), .. before, new("” Now: “"), .. now, new("”")];
    }
}
