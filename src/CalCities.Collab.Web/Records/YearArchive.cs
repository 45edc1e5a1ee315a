using System.Text;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.LeagueYears;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Settings;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Attachments;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Records;

/// <summary>
/// Writes a year as pages that open without the hub. It reads the views that its reader is handed, so it has every correction and nothing
/// that she may not read. It leaves out what only her duty opens to her: caucuses, and removed posts.
/// </summary>
internal sealed class YearArchive(
    HttpContext http, Viewer reader, YearFigures figures, RecordZip zip, YearQueries years, RecordQueries records, GroupQueries groups,
    LetterQueries letters, LiveTopics topics, FileStore files, PaperPress press, Demonstration demo, TimeProvider clock)
{
    private int Year => figures.Year;

    private CancellationToken Cancel => http.RequestAborted;

    public async Task Write()
    {
        var caucuses = await CaucusActs.Read(groups);
        var streams = (await years.Streams(Year, Cancel)).ToLookup(stream => stream.Type, StringComparer.Ordinal);
        (string Title, List<ImmutableArray<PaperRun>> Lines)[] sections =
        [
            ("Minutes and votes", await AddMeetings()),
            ("Elections and written votes", await AddElections(streams["election"], caucuses)),
            ("Positions", await AddPositions(streams["position"], caucuses)),
            ("Letters", await AddLetters()),
            ("Discussions", await AddDiscussions(streams["thread"], caucuses)),
        ];
        await zip.Add("cities.csv", YearPapers.Cities(figures, demo));
        await AddPage("results.html", YearPapers.Results(figures));
        await AddPage("index.html", YearPapers.Index(figures, zip.Made, sections));
    }

    private async Task<List<ImmutableArray<PaperRun>>> AddMeetings()
    {
        List<ImmutableArray<PaperRun>> lines = [];
        foreach (var id in await years.Meetings(Year, Cancel))
        {
            if ((await topics.Read(id, reader, Cancel)).View is not { Plan: { } plan } view)
                continue;
            var day = California.Day(ActionMinutes.Began(view));
            var folder = Invariant($"meetings/{day:yyyy-MM-dd} {id}");
            var (minutes, name) = (await MeetingFiles.MinutesOf(view, http), plan.Minutes.Approved is null ? "Draft minutes" : "Minutes");
            var group = plan.Title.Contains(plan.GroupName, StringComparison.Ordinal) ? "" : $"{plan.GroupName}: ";
            List<PaperRun> line =
            [
                new($"{California.Date(day)}, {group}{plan.Title}. "), await AddPage($"{folder}/minutes.html", minutes, name),
                new(" · "), await AddFile($"{folder}/minutes.pdf", press.Print(minutes), $"{name} as PDF"),
            ];
            if (view.Session is { Results.IsEmpty: false })
            {
                var votes = ResultPaper.Of(view, await MeetingFiles.LedgerOf(http));
                line.AddRange(new(" · "), await AddPage($"{folder}/votes.html", votes, "Votes"));
                line.AddRange(new(" · "), await AddFile($"{folder}/votes.csv", VotesFile.Of(view, demo), "Votes as CSV"));
            }

            lines.Add([.. line]);
        }

        return lines;
    }

    private async Task<List<ImmutableArray<PaperRun>>> AddElections(IEnumerable<StreamId> streams, CaucusActs caucuses)
    {
        List<ImmutableArray<PaperRun>> lines = [];
        foreach (var stream in streams)
        {
            var election = (await topics.Read(new ElectionId(stream.Key), reader, Cancel)).View;
            if (election is not { Plan: { } plan, Report: not null } || caucuses.IsCaucus(plan.Group))
                continue;
            var paper = YearPapers.Of(election);
            lines.Add([await AddPage($"elections/{FileNameOf(paper.Title, stream)}.html", paper)]);
        }

        return lines;
    }

    private async Task<List<ImmutableArray<PaperRun>>> AddPositions(IEnumerable<StreamId> streams, CaucusActs caucuses)
    {
        List<(BillView Bill, PositionEntry[] Entries)> decided = [];
        foreach (var id in streams.Select(stream => new BillId(stream.Key)).OrderBy(id => id.Number, BillNumber.Order))
        {
            var said = (await topics.Read(PositionId.Of(id), reader, Cancel)).View ?? PositionView.Nothing;
            PositionEntry[] entries = [.. said.Entries.Where(IsKept).OrderBy(entry => entry.At)];
            if (entries.Length > 0 && (await topics.Read(id, reader, Cancel)).View is { Number: not null } bill)
                decided.Add((bill, entries));
        }

        if (decided.Count == 0)
            return [];
        var paper = YearPapers.Positions(Year, decided);
        return [[await AddPage("positions.html", paper, $"Decisions on {Plural.Of(decided.Count, "measure")}")]];

        // An entry with an origin is listed under the number that its measure had then.
        bool IsKept(PositionEntry entry) => California.Day(entry.At).Year == Year && !caucuses.IsCaucus(entry.By?.Group)
            && entry is { Kind: not PositionEntryKind.Recommendation, Standing: not ResolutionStatus.TakenBack, Origin: null };
    }

    private async Task<List<ImmutableArray<PaperRun>>> AddLetters()
    {
        List<ImmutableArray<PaperRun>> lines = [];
        foreach (var row in (await letters.SentIn(Year, Cancel)).Rows.OrderBy(row => row.Bill.Number, BillNumber.Order))
        {
            var (id, number) = (CityLettersId.Of(row.City, row.Bill), Invariant($"{row.Letter}"));
            if (await LetterFiles.Look(topics, http, id, number, clock) is not { } paper)
                continue;
            var sender = row.City == CityLettersId.League ? "The league" : row.CityName;
            var link = await AddFile($"letters/{row.Bill}/{row.City}-{number}.pdf", press.Print(paper), $"{row.Number}: {sender}");
            lines.Add([link, new($" to {LetterWords.To(row)}, {California.Date(row.On!.Value)}. {MotionText.Of(row.Position)}.")]);
        }

        return lines;
    }

    private async Task<List<ImmutableArray<PaperRun>>> AddDiscussions(IEnumerable<StreamId> streams, CaucusActs caucuses)
    {
        List<(ThreadHead Head, ImmutableArray<PaperRun> Line)> lines = [];
        foreach (var stream in streams)
        {
            // The view is read first, so that a move into a caucus in between is found.
            var view = (await topics.Read(new ThreadId(stream.Key), reader, Cancel)).View;
            if (view?.Head is not { } head || await caucuses.Includes(stream, records, long.MaxValue, Cancel))
                continue;
            // What is newer than the view has no text in it.
            var events = await records.Events(stream, long.MaxValue, Cancel).TakeWhile(kept => kept.Recorded.Version <= view.Version)
                .Select(kept => kept.Recorded.With((ThreadEvent)kept.Recorded.Event)).ToListAsync(Cancel);
            var then = ThreadAtYearEnd.For(reader, Year, stream, events) ?? ThreadView.Blank(stream);
            var discussion = new ArchivedDiscussion(view, then, Year, files);
            if (discussion.IsEmpty)
                continue;
            var folder = $"discussions/{FileNameOf(head.Title, stream)}";
            foreach (var (post, file, name) in discussion.Files)
            {
                if (await files.ReadAttachment(view.Id, post.Author, file, Cancel) is { } content)
                    await zip.Add($"{folder}/{name}", content);
                else
                    discussion.MissingFiles.Add(name);
            }

            var link = await AddPage($"{folder}/discussion.html", await discussion.ToPaper());
            var readers = head.Readers == Readers.GroupOnly ? ", for the group only" : "";
            lines.Add((head, [new($"{head.GroupName}: "), link, new($" ({Plural.Of(discussion.Posts.Length, "post")}{readers})")]));
        }

        return [.. lines.OrderBy(one => one.Head.GroupName, SearchText.Alphabetical).ThenBy(one => one.Head.At).Select(one => one.Line)];
    }

    private static string FileNameOf(string title, StreamId stream) => $"{RecordZip.NameOf(title)} ({stream.Key})".TrimStart();

    private Task<PaperRun> AddPage(string path, Paper paper, string? linkText = null)
    {
        var home = path == "index.html" ? null : string.Concat(Enumerable.Repeat("../", path.Count(c => c == '/'))) + "index.html";
        var html = ArchivePage.Html(paper, demo.Labeled(Invariant($"The league’s archive of {Year}")), home);
        return AddFile(path, Encoding.UTF8.GetBytes(html), linkText ?? paper.Title);
    }

    /// <summary>Returns the index's link to it.</summary>
    private async Task<PaperRun> AddFile(string path, byte[] content, string linkText)
    {
        await zip.Add(path, content);
        return YearPapers.Link(linkText, path);
    }
}
