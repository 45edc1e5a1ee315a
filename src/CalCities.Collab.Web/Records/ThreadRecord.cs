using System.Globalization;
using System.Text;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Attachments;
using CalCities.Collab.Threads.Proposals;

namespace CalCities.Collab.Records;

/// <summary>
/// A thread as the record has it: what these people did in it, in order, with every text that they wrote, the withdrawn and hidden ones too.
/// What two people have withheld is listed with their reason.
/// Of others' posts only the office and the date stand in it. The stream is read twice, so that no more than a page of it is held.
/// </summary>
internal sealed class ThreadRecord(ThreadId thread, KnownTitles titles, FileStore files)
{
    private readonly Dictionary<string, Written> posts = new(StringComparer.Ordinal);
    private readonly Dictionary<int, PostId?> motionSources = [];
    private readonly List<string?> earlierBills = [];
    private WithholdingState withholding = WithholdingState.None;
    private ThreadEvent.Opened? about;
    private DateTimeOffset opened;

    /// <summary>All that the record's reader may know of what the thread is about.</summary>
    public string Subject => string.Join('\n', [.. titles.All, .. earlierBills, about?.BillNumber]);

    /// <summary>It has or had a title that the record's reader may not know.</summary>
    public bool HasUnknownTitle => !titles.AreComplete;

    private string Title => titles.All.LastOrDefault() ?? "Thread";

    /// <summary>Why an event's words are left out, if they are.</summary>
    public Withheld? Covering(object happened) => withholding.Covering(happened, motionSources.GetValueOrDefault);

    /// <summary>An event without the names of erased files.</summary>
    public KeptEvent Redacted(KeptEvent kept) => withholding.Redacted(kept.Recorded.Event) is { } redacted ? kept.With(redacted) : kept;

    /// <summary>"2026-11-23 What we recommend (ab12).md"</summary>
    public string FileName(StreamId stream) =>
        string.Create(CultureInfo.InvariantCulture, $"{California.Day(opened):yyyy-MM-dd} {RecordZip.NameOf(Title)} ({stream.Key}).md");

    /// <summary>First reading: who wrote which post when, and what became of it.</summary>
    public async Task Survey(IAsyncEnumerable<KeptEvent> events)
    {
        await foreach (var kept in events)
        {
            var recorded = kept.Recorded;
            titles.Note(kept);
            switch (recorded.Event)
            {
                case ThreadEvent.Opened e:
                    (about, opened) = (e, recorded.Time);
                    break;
                case ThreadEvent.ReadersSet e:
                    about = about! with { Readers = e.Readers };
                    break;
                case ThreadEvent.BillSet e:
                    earlierBills.Add(about!.BillNumber);
                    about = about with { Bill = e.Bill, BillNumber = e.BillNumber };
                    break;
                case ThreadEvent.Moved e:
                    var left = $"moved on {California.Date(recorded.Time)} to {e.GroupName}";
                    about = about! with { GroupName = $"{about.GroupName}; {left}" };
                    break;
                case ThreadEvent.Edited e:
                    posts[e.Post.Value] = posts[e.Post.Value] with { LastEdit = recorded.Version };
                    break;
                case ThreadEvent.Proposed e:
                    motionSources[e.Proposal] = e.From;
                    break;
                case IAboutWithholding:
                    withholding = withholding.After(recorded.With((ThreadEvent)recorded.Event));
                    break;
                case ThreadEvent.Posted e:
                    posts[e.Post.Value] = new Written(posts.Count + 1, e.By.DisplayName, recorded.Time, null)
                    { Files = e.Attachments ?? [] };
                    break;
                case ThreadEvent.Withdrawn e:
                    Mark(e.Post, $"withdrawn by its author on {California.DateAndTime(recorded.Time)}");
                    break;
                case ThreadEvent.Hidden e:
                    Mark(e.Post, $"hidden by {e.By.DisplayName} on {California.DateAndTime(recorded.Time)}");
                    break;
                case ThreadEvent.Unhidden e:
                    Mark(e.Post, null);
                    break;
            }
        }
    }

    /// <summary>Second reading: their acts, in order, with their places in the log as far as those are told now.</summary>
    public async Task Write(TextWriter to, IAsyncEnumerable<KeptEvent> theirs, long told)
    {
        await to.WriteLineAsync($"# {Line(Title)}");
        await to.WriteLineAsync();
        if (about is not null)
        {
            await to.WriteLineAsync($"- Group: {Line(about.GroupName)}");
            await to.WriteLineAsync(about.BillNumber is { } number ? $"- Bill: {Line(number)} ({about.Bill})" : "- Bill: none, a topic of the group's own");
            await to.WriteLineAsync($"- Opened by {Line(about.By.DisplayName)} on {California.DateAndTime(opened)}");
            await to.WriteLineAsync($"- Read by {(about.Readers == Readers.AllMembers ? "all members" : "the group only")}");
        }

        await foreach (var kept in theirs)
        {
            if (kept.Recorded.Event is not ThreadEvent happened)
                continue;
            await to.WriteLineAsync();
            await to.WriteLineAsync($"## {Heading(happened)}");
            await to.WriteLineAsync();
            await to.WriteLineAsync($"- {Source(kept.Recorded, told)}");
            if (happened is ThreadEvent.Agreed agreed && posts.GetValueOrDefault(agreed.Post.Value)?.LastEdit > kept.Recorded.Version)
                await to.WriteLineAsync("- That post was edited afterward");
            foreach (var line in Details(happened))
                await to.WriteLineAsync($"- {line}");
            if (Covering(happened) is { } withheld)
                await to.WriteLineAsync($"- Text withheld {Line(withheld.InWords())}");
            else if (Words(happened) is { } words)
                await to.WriteLineAsync($"\n{Fenced(words)}");
            if (happened is ThreadEvent.Posted { Passage: { } passage })
            {
                var quoted = Fenced(await WordsOf(passage, files));
                await to.WriteLineAsync($"\nIt quotes version {Line(passage.Version)} of the bill:\n\n{quoted}");
            }
        }
    }

    private string NameOf(Attachment file) => withholding.Files.ContainsKey(file.Hash) ? "a file" : Line(file.Name);

    internal static async Task<string> WordsOf(Passage passage, FileStore files)
    {
        var text = await files.ReadBillText(passage.Text, CancellationToken.None) is { } stored ? new BillParagraphs(stored) : null;
        return text?.WholeWords(passage.Start, passage.Length) is { } stretch ? text.Quote(stretch) : "(not found in the bill's text)";
    }

    /// <summary>When and by whom it was done, and where the log has it.</summary>
    private static string Source(Recorded<object> recorded, long told)
    {
        var office = recorded.Event is ISigned { By: var by } ? $", as {Line(by.DisplayName)}" : "";
        var who = $"{California.DateAndTime(recorded.Time)} (Pacific) · member {recorded.Actor.Member}{office}";
        var source = string.Create(CultureInfo.InvariantCulture, $"{who} · version {recorded.Version} of the thread");
        return recorded.Position <= told
            ? string.Create(CultureInfo.InvariantCulture, $"{source} · position {recorded.Position} of the log")
            : source;
    }

    private string Heading(ThreadEvent happened) => happened switch
    {
        ThreadEvent.Opened => "Opened the thread",
        ThreadEvent.Posted e => $"Post {Named(e.Post)}{(posts[e.Post.Value].Became is { } became ? $" ({became})" : "")}",
        ThreadEvent.Edited e => $"Edited post {Named(e.Post)}",
        ThreadEvent.Withdrawn e => $"Withdrew post {Named(e.Post)}",
        ThreadEvent.AttachmentRemoved e =>
            $"Removed {NameOf(posts[e.Post.Value].Files.First(file => file.Hash == e.Hash))} from post {Named(e.Post)}",
        ThreadEvent.Agreed e => $"Agreed with {OfAnother(e.Post)}",
        ThreadEvent.AgreementTakenBack e => $"Took back the agreement with {OfAnother(e.Post)}",
        ThreadEvent.ChoiceRepeated => "Gave the same answer again",
        ThreadEvent.Closed => "Closed the thread",
        ThreadEvent.Reopened => "Reopened the thread",
        ThreadEvent.StanceSet e => e.Stance == Stance.None ? "Took back the stance" : $"Took the stance {StanceWords.Name(e.Stance)}",
        ThreadEvent.BillSet e => e.BillNumber is { } number ? $"Set the bill to {Line(number)}" : "Removed the bill",
        ThreadEvent.Moved e => $"Moved the thread to {Line(e.GroupName)}",
        ThreadEvent.DuplicateMarked e => $"Marked the thread as a duplicate of thread {Line(e.Of.Value)}",
        ThreadEvent.Removed => "Removed the empty thread",
        ThreadEvent.Restored => "Restored the thread",
        ThreadEvent.Announced e => $"Sent post {Named(e.Post)} to the whole group",
        ThreadEvent.Pinned e => $"Pinned {OfAnother(e.Post)}",
        ThreadEvent.Unpinned e => $"Unpinned {OfAnother(e.Post)}",
        ThreadEvent.Hidden e => $"Hid {OfAnother(e.Post)}",
        ThreadEvent.Unhidden e => $"Showed {OfAnother(e.Post)} again",
        ThreadEvent.Retitled => "Corrected the title",
        ThreadEvent.ReadersSet e => e.Readers == Readers.GroupOnly ? "Limited the thread to its group" : "Opened the thread to all members",
        ThreadEvent.WithholdingRequested e => $"Asked to withhold, release or erase something of {OfAnother(e.Post)}",
        ThreadEvent.WithholdingDecided e => $"{(e.IsConfirmed ? "Confirmed" : "Canceled")} the request on {OfAnother(e.Post)}",
        ThreadEvent.TextWithheld e => $"Withheld the text of {OfAnother(e.Post)}",
        ThreadEvent.TextReleased e => $"Released the text of {OfAnother(e.Post)}",
        ThreadEvent.FileErased e => $"Erased a file of {OfAnother(e.Post)}",
        ThreadEvent.OutcomeStated => "Said what came of the thread",
        ThreadEvent.Summarized e => e.Text.Length == 0 ? "Removed the summary" : "Wrote the summary",
        ThreadEvent.AnswerMarked { Answer: { } answer } e => $"Marked {OfAnother(answer)} as the answer to {OfAnother(e.Question)}",
        ThreadEvent.AnswerMarked e => $"Reopened the question in {OfAnother(e.Question)}",
        IAboutProposal or IAboutPoll or IAboutRequest or IAboutSubmission => ProposalRecord.Heading(happened),
        _ => Kinds.OfTheHub.NameOf(happened),
    };

    private IEnumerable<string> Details(ThreadEvent happened)
    {
        if (happened is ThreadEvent.Posted posted)
        {
            if (posted.IsByEmail)
                yield return "Sent by email";
            if (posted.InReplyTo is { } parent)
                yield return $"Replying to {OfAnother(parent)}";
            if (posted.Quote is { } quote)
                yield return string.Create(CultureInfo.InvariantCulture, $"Quotes {quote.Length} characters of {OfAnother(quote.Of)}");
            foreach (var file in posted.Attachments ?? [])
            {
                var where = withholding.Files.GetValueOrDefault(file.Hash) is { } erased ? $"erased {Line(erased.InWords())}"
                    : Covering(posted) is not null ? "withheld with the post"
                    : $"in the hub at {AttachmentFiles.AddressOf(thread, posted.Post, file)}";
                yield return $"Attached {NameOf(file)} ({FileFormats.Describe(file.Format, file.Length)}), {where}";
            }

            if (posted.Stance is not Stance.None)
                yield return $"Stance: {posted.Stance switch { Stance.For => "for", Stance.Against => "against", Stance.IfAmended => "if amended", _ => "a question" }}";
        }

        if (happened is ThreadEvent.Edited { Stance: { } stance })
            yield return $"Stance: {StanceWords.Name(stance)}";
        if (happened is ThreadEvent.Sounded { IsByEmail: true } or ThreadEvent.PollAnswered { IsByEmail: true })
            yield return "Answered by an emailed link";
        if (happened is ThreadEvent.Posted { Mentions: { IsDefaultOrEmpty: false } mentions })
            yield return $"Mentions {Line(string.Join("; ", mentions.Select(mention => mention.Name)))}";
    }

    private static string? Words(ThreadEvent happened) => happened switch
    {
        ThreadEvent.Posted e => e.Body,
        ThreadEvent.Edited e => e.Body,
        ThreadEvent.Hidden e => e.Reason,
        ThreadEvent.Retitled e => e.Title,
        ThreadEvent.WithholdingRequested e => e.Reason,
        ThreadEvent.OutcomeStated e => e.Text,
        ThreadEvent.Summarized e => e.Text,
        _ => ProposalRecord.Words(happened),
    };

    private string Named(PostId id) => posts.TryGetValue(id.Value, out var post) ? string.Create(CultureInfo.InvariantCulture, $"#{post.Number}") : id.Value;

    /// <summary>A post by number, office and date: nothing of its words.</summary>
    private string OfAnother(PostId id) => posts.TryGetValue(id.Value, out var post)
        ? string.Create(CultureInfo.InvariantCulture, $"post #{post.Number} by {Line(post.By)} of {California.DateAndTime(post.At)}")
        : $"post {id}";

    private void Mark(PostId id, string? became)
    {
        if (posts.TryGetValue(id.Value, out var post))
            posts[id.Value] = post with { Became = became };
    }

    /// <summary>Exactly the text, set off so that nothing in it can pass for a line of this file.</summary>
    internal static string Fenced(string words)
    {
        var (longest, run) = (2, 0);
        foreach (var c in words)
        {
            run = c == '`' ? run + 1 : 0;
            longest = Math.Max(longest, run);
        }

        var fence = new string('`', longest + 1);
        return $"{fence}text\n{words}\n{fence}";
    }

    /// <summary>One line, without what Markdown would read in it.</summary>
    private static string Line(string text)
    {
        var line = new StringBuilder(text.Length);
        foreach (var c in text)
        {
            if (c is '\\' or '`' or '*' or '_' or '[' or ']' or '<' or '>' or '#' or '|' or '~')
                line.Append('\\');
            line.Append(char.IsControl(c) ? ' ' : c);
        }

        return line.ToString();
    }

    private sealed record Written(int Number, string By, DateTimeOffset At, string? Became)
    {
        public IReadOnlyList<Attachment> Files { get; init; } = [];

        public long LastEdit { get; init; }
    }
}
