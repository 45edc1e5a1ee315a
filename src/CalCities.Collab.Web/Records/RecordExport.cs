using System.Collections.Immutable;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Meetings;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Records;

/// <summary>Writes a record as a ZIP: threads to read (Markdown), the events themselves (JSON), and a note on what it is. Read from the log as it stood at one position, which the indexes have reached; a page of events is held at a time.</summary>
internal sealed class RecordExport(RecordQueries records, MeetingQueries meetings, FileStore files, TimeProvider clock)
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    public async Task Write(Stream to, RecordOf whose, long head, CancellationToken cancel)
    {
        await using var held = new HeldBack(to);
        await WriteZip(held, whose, head, cancel);
        await held.FlushAsync(cancel);
    }

    private async Task WriteZip(Stream to, RecordOf whose, long head, CancellationToken cancel)
    {
        var made = clock.GetUtcNow();
        var (told, hiding) = await Untold(head, cancel);
        var streams = await whose.Streams(records, cancel);
        await using var zip = await ZipArchive.CreateAsync(to, ZipArchiveMode.Create, leaveOpen: true, entryNameEncoding: null, cancel);

        var threads = 0;
        foreach (var stream in streams.Where(stream => stream.Type == "thread"))
        {
            var thread = new ThreadRecord(new(stream.Key), files);
            if (!await thread.Survey(records.Events(stream, head, cancel), whose.Begin()))
                continue;
            threads++;
            await using var file = await Entry(zip, $"threads/{thread.FileName(stream)}", made, cancel);
            await using var text = new StreamWriter(file, Utf8) { NewLine = "\n" };
            await thread.Write(text, records.Events(stream, head, cancel), whose.Begin(), told);
        }

        var events = 0L;
        await using (var file = await Entry(zip, "events.json", made, cancel))
        {
            await using var json = new Utf8JsonWriter(file, new JsonWriterOptions { Indented = true, Encoder = Kinds.Json.Encoder });
            json.WriteStartArray();
            foreach (var stream in streams)
            {
                var judge = whose.Begin();
                await foreach (var kept in records.Events(stream, head, cancel))
                {
                    if (!judge.IsTheirs(kept.Recorded) || (kept.Recorded.Position > told && hiding.Contains(stream)))
                        continue;
                    events++;
                    WriteEvent(json, kept, told);
                    await json.FlushAsync(cancel);
                }
            }

            json.WriteEndArray();
        }

        await using (var file = await Entry(zip, "README.txt", made, cancel))
        {
            await using var text = new StreamWriter(file, Utf8) { NewLine = "\r\n" };
            await text.WriteAsync(Note(whose.Name, made, told, threads, events).ReplaceLineEndings("\r\n").AsMemory(), cancel);
        }
    }

    /// <summary>
    /// Up to which position the log may be told now, and the meetings that hold back what came later: in them a vote is open that its body hides until the close, and the places of
    /// acts after its opening would count its ballots.
    /// </summary>
    private async Task<(long Told, ImmutableHashSet<StreamId> Hiding)> Untold(long head, CancellationToken cancel)
    {
        var (told, hiding) = (head, ImmutableHashSet<StreamId>.Empty);
        foreach (var stream in (await meetings.All(cancel)).Rows.Where(row => row.IsLive).Select(row => row.Meeting.Stream))
        {
            var (meeting, opened) = (MeetingDecider.Initial, 0L);
            await foreach (var (e, _, _) in records.Events(stream, head, cancel))
            {
                if (e.Event is MeetingEvent.VoteOpened && !MeetingSight.HiddenIn(meeting).Any())
                    opened = e.Position;
                meeting = MeetingDecider.Fold(meeting, e.With((MeetingEvent)e.Event));
            }

            if (MeetingSight.HiddenIn(meeting).Any())
                (told, hiding) = (Math.Min(told, opened), hiding.Add(stream));
        }

        return (told, hiding);
    }

    private static void WriteEvent(Utf8JsonWriter json, KeptEvent kept, long told)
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
        json.WriteRawValue(kept.Body);
        json.WriteEndObject();
    }

    private static string Note(string name, DateTimeOffset made, long told, int threads, long events) => string.Create(CultureInfo.InvariantCulture,
        $"""
        The record of {name}
        Made on {Pacific.DateAndTime(made)} (Pacific), with the places of acts up to position {told} of the hub's log.

        What is here
        threads/      {threads} threads, a file each, to read: what was written and done in them by those whose record this is.
        events.json   The same {events} acts as the hub's log holds them, and acts outside threads: what was done, its stream and the version there,
                      its position in the whole log, and its time (UTC).

        What is not here
        Other people's words. Where a post answers or quotes another's, only that person's office and the date are shown.
        In the record of a city: what its officials follow, and the titles of threads that others opened. Its letters, its own positions and the
        warnings of the open-meeting law that its officials took note of are in the copies that its own clerk makes.
        So is what they did on shared lists of bills. Their private lists are only in their own records.
        What was done in a meeting since a vote was opened there that is not closed yet, where the body hides its ballots until then, and meanwhile
        the positions of all acts: they would count the ballots. The next export has them.

        How long it is kept
        Posts are kept; nothing vanishes. An edited post keeps every text it had. A withdrawn or hidden post stays in the record, with its words,
        and is marked so here. The hub has no messages that delete themselves.

        How to check that it is complete
        Every act has a position in the hub's log. Positions run from 1 without a gap and are never given twice, and each stream's versions do too;
        the hub's log can be checked as a whole (its command "verify"). Two exports of the same record, up to the same position, hold the same acts.

        """);

    private static async Task<Stream> Entry(ZipArchive zip, string name, DateTimeOffset made, CancellationToken cancel)
    {
        var entry = zip.CreateEntry(name, CompressionLevel.Fastest);
        entry.LastWriteTime = made;
        return await entry.OpenAsync(cancel);
    }
}
