using System.Globalization;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Settings;
using CalCities.Collab.StoredFiles;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Records;

/// <summary>
/// Writes a record as a ZIP: threads to read (Markdown), the events themselves (JSON), and a note on what it is. It reads the log as it
/// stood at one position, which the indexes have reached. It holds a page of events at a time, and these people's acts in meetings.
/// </summary>
internal sealed class RecordExport(
    RecordQueries records, MeetingQueries meetings, GroupQueries groups, FileStore files, LiveTopics topics, Demonstration demo)
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    public async Task Write(RecordZip zip, RecordOf whose, Profile reader, RecordLimits limits, long head, CancellationToken cancel)
    {
        var (told, hiding) = await Untold(head, cancel);
        // A copy without caucuses goes to the city, so its clerk's own seats count for nothing.
        var appointers = await SeenAppointers.Read(whose.Omitted is null ? reader : reader with { Seats = [] }, groups);
        var erased = new ErasedNames(await topics.ReadAs(StoredFilesId.League, who: null, cancel));

        List<(StreamId Stream, ThreadRecord? Thread)> chosen = [];
        Dictionary<StreamId, List<KeptEvent>> inMeetings = [];
        var unsearched = 0;
        foreach (var stream in await whose.Streams(records, cancel))
        {
            if (whose.Omitted is { } omitted && await omitted.Includes(stream, records, head, cancel))
                continue;
            var thread = stream.Type == "thread" ? new ThreadRecord(new(stream.Key), new(whose, reader), files) : null;
            if (thread is not null)
                await thread.Survey(records.Events(stream, head, cancel));
            if (stream.Type == "meeting")
                inMeetings[stream] = await ActsInMeeting(stream, whose, head, cancel);
            if (!await Theirs(stream).AnyAsync(cancel))
                continue;
            if (!await IsOnSubject(stream, thread))
            {
                if (thread is { HasUnknownTitle: true })
                    unsearched++;
                continue;
            }

            chosen.Add((stream, thread));
            if (thread is null)
                continue;
            await using var file = await zip.Open($"threads/{thread.FileName(stream)}");
            await using var text = new StreamWriter(file, Utf8) { NewLine = "\n" };
            if (demo.IsOn)
                await text.WriteAsync($"{Demonstration.Label}.\n\n".AsMemory(), cancel);
            await thread.Write(text, Theirs(stream), told);
        }

        var events = 0L;
        await using (var file = await zip.Open("events.json"))
        {
            await using var json = new Utf8JsonWriter(file, new JsonWriterOptions { Indented = true, Encoder = Kinds.Json.Encoder });
            json.WriteStartArray();
            foreach (var (stream, thread) in chosen)
            {
                await foreach (var kept in Theirs(stream))
                {
                    events++;
                    WriteEvent(json, thread?.Redacted(kept) ?? whose.Redacted(kept), told, thread?.Covering(kept.Recorded.Event));
                    await json.FlushAsync(cancel);
                }
            }

            json.WriteEndArray();
        }

        await using (var file = await zip.Open("README.txt"))
        {
            await using var text = new StreamWriter(file, Utf8) { NewLine = "\r\n" };
            var note = Note(whose.Name, limits, zip.Made, told, chosen.Count(one => one.Thread is not null), events, unsearched);
            await text.WriteAsync(demo.Labeled(note).ReplaceLineEndings("\r\n").AsMemory(), cancel);
        }

        IAsyncEnumerable<KeptEvent> Theirs(StreamId stream) => TheirsOfAnyDay(stream).Where(kept => limits.Includes(kept.Recorded.Time));

        IAsyncEnumerable<KeptEvent> TheirsOfAnyDay(StreamId stream)
        {
            var judge = whose.Begin();
            var acts = inMeetings.GetValueOrDefault(stream)?.ToAsyncEnumerable()
                ?? records.Events(stream, head, cancel).Where(kept => judge.IsTheirs(kept.Recorded));
            return from kept in acts
                   where kept.Recorded.Position <= told || !hiding.Contains(stream)
                   select kept with { Body = erased.HideIn(appointers.InEvent(kept.Body)) };
        }

        // Only words that the reader may know are searched, or trying subjects would reveal the others. An agenda is every member's.
        async Task<bool> IsOnSubject(StreamId stream, ThreadRecord? thread) => limits.Subject.Length == 0
            || limits.IsNamedIn(thread?.Subject ?? stream.Key)
            || await TheirsOfAnyDay(stream).Select(kept => thread?.Redacted(kept) ?? kept).AnyAsync(
                kept => thread?.Covering(kept.Recorded.Event) is null && limits.IsNamedInEvent(kept.Body), cancel)
            || (stream.Type == "meeting" && await records.Events(stream, head, cancel)
                .AnyAsync(kept => IsOfAgenda(kept.Recorded.Event) && limits.IsNamedInEvent(erased.HideIn(kept.Body)), cancel));
    }

    /// <summary>
    /// Up to which position the log may be told now, and the meetings that hold back what came later: in them a vote is open that its body hides until the close, and the places of
    /// acts after its opening would count its ballots.
    /// </summary>
    private async Task<(long Told, ImmutableHashSet<StreamId> Hiding)> Untold(long head, CancellationToken cancel)
    {
        var (told, hiding) = (head, ImmutableHashSet<StreamId>.Empty);
        foreach (var stream in (await meetings.Current(cancel)).Rows.Where(row => row.IsLive).Select(row => row.Meeting.Stream))
        {
            var (meeting, opened) = (MeetingDecider.Initial, 0L);
            await foreach (var (e, _, _) in records.Events(stream, head, cancel))
            {
                if (e.Event is MeetingEvent.VoteOpened)
                    opened = e.Position;
                meeting = MeetingDecider.Fold(meeting, e.With((MeetingEvent)e.Event));
            }

            if (MeetingVisibility.HiddenIn(meeting) is not null)
                (told, hiding) = (Math.Min(told, opened), hiding.Add(stream));
        }

        return (told, hiding);
    }

    /// <summary>Without others' unannounced ballots. Most of a meeting is other people's acts, so it is read only once.</summary>
    private async Task<List<KeptEvent>> ActsInMeeting(StreamId meeting, RecordOf whose, long head, CancellationToken cancel)
    {
        var (judge, hidden) = (whose.Begin(), UnannouncedBallots.None);
        List<KeptEvent> acts = [];
        await foreach (var kept in records.Events(meeting, head, cancel))
        {
            hidden = hidden.After(kept.Recorded.With((MeetingEvent)kept.Recorded.Event));
            if (judge.IsTheirs(kept.Recorded))
                acts.Add(kept);
        }

        return
        [
            .. from kept in acts
               where whose.IsOwn || !hidden.Contains(kept.Recorded.Version)
               select hidden.Redacted(kept.Recorded.Event) is { } redacted ? kept.With(redacted) : kept,
        ];
    }

    private static bool IsOfAgenda(object happened) => happened
        is MeetingEvent.Scheduled or MeetingEvent.ItemAdded or MeetingEvent.ItemChanged or MeetingEvent.ItemTakenOver;

    private static void WriteEvent(Utf8JsonWriter json, KeptEvent kept, long told, Withheld? withheld)
    {
        json.WriteStartObject();
        if (kept.Recorded.Position <= told)
            json.WriteNumber("position", kept.Recorded.Position);
        json.WriteString("stream", kept.Recorded.Stream.ToString());
        json.WriteNumber("version", kept.Recorded.Version);
        json.WriteString("time", kept.Recorded.Time);
        json.WriteString("kind", kept.Kind);
        json.WriteString("member", kept.Recorded.Actor.Member!.Value.Value);
        json.WritePropertyName("body");
        json.WriteRawValue(withheld is null ? kept.Body : "null");
        if (withheld is not null)
            json.WriteString("withheld", withheld.InWords());
        json.WriteEndObject();
    }

    private static string Note(
        string name, RecordLimits limits, DateTimeOffset made, long told, int threads, long events, int unsearched) =>
        string.Create(CultureInfo.InvariantCulture, $"""
        The record of {name}
        Made on {California.DateAndTime(made)} (Pacific), with log positions up to position {told} of the hub's log.
        {limits.InWords() ?? "It is not limited by dates or subject."}{Unsearched(limits, unsearched)}

        What is here
        threads/      {Plural.Of(threads, "thread")}, one readable file each, with what the people in this record wrote and did there.
        events.json   {events} actions in all, in threads and outside them, as the hub's log holds them. Each lists what was done,
                      its stream and version, its position in the whole log, and its time (UTC).

        What is not here
        Other people's words. Where a post replies to or quotes someone else, only that person's office and the date are shown.
        What is not in the log: sign-ins, email settings, unsent posts, text trimmed from emails, private notes and read marks.
        A city's record leaves out its officials' election ballots, follows, saved searches, applications and briefings,
        and their ballots in a vote that was voided while its tally was hidden. A thread that you may not read is called
        "Thread", unless the people in this record wrote its title, or you saw it when you took part. Only copies made by
        the city's own clerk include its letters, its own positions, the open-meeting warnings that its officials acknowledged,
        and what they did on shared lists of bills. Their private lists are only in their own records.
        Copies made by a city's own clerk leave out whether any official belongs to a caucus, and everything done in or for one,
        such as posts, meetings and elections. This note is the same for every city. If a request may cover those, ask every
        official: each can download a record of their own that has them. The league's clerk's copies have them too, so they
        should not be passed on to a city whole.
        While a vote with hidden ballots is open, everything done in that meeting since the vote opened is left out, as are the
        log positions of all actions, which would reveal the number of ballots. A later export includes them.

        How long it is kept
        Posts are never deleted. An edited post keeps every version. A withdrawn or hidden post stays in the record, with its text,
        and is labeled as such. Where two people have withheld a text or erased a file, their reason stands in its place.
        The hub has no messages that delete themselves.

        How to check that it is complete
        Every action has a position in the hub's log. Positions start at 1, have no gaps and are never reused; the same is true of
        each stream's versions. The "verify" command checks the whole log. Two exports of the same record, up to the same position,
        contain the same actions.

        """);

    private static string Unsearched(RecordLimits limits, int discussions)
    {
        if (limits.Subject.Length == 0)
            return "";
        if (discussions == 0)
            return "\nNo discussion was left out because its title couldn't be searched.";
        return $"\n{Plural.Of(discussions, "discussion")} couldn't be searched by title, since you may not read the title. The bill and "
            + "what the people\nin this record wrote there didn't match. To get those too, download the record without a subject.";
    }
}
