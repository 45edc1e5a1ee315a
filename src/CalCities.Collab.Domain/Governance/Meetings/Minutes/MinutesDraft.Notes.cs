using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings;

// The notes that were typed during the meeting.
internal partial class MinutesDraft
{
    /// <summary>The latest notes on each item, until they are written.</summary>
    private Dictionary<int, Proceeding> UnwrittenNotes => field ??= view.Proceedings.Where(step => step.Event is NotesTaken)
        .GroupBy(step => ((NotesTaken)step.Event).Item).ToDictionary(saves => saves.Key, saves => saves.Last());

    /// <summary>The notes may tell of a guest whom nobody put on the list.</summary>
    private string NoSpeakers => sectionItems.Any(item => UnwrittenNotes.GetValueOrDefault(item)?.Event is NotesTaken { Text.Length: > 0 })
        ? "No one was on the speakers’ list."
        : "No one spoke.";

    private void WriteNotes(params IEnumerable<int> items)
    {
        foreach (var item in items)
        {
            if (!UnwrittenNotes.Remove(item, out var step))
                continue;
            foreach (var (place, text) in MinutesNotes.Paragraphs(((NotesTaken)step.Event).Text).Index())
                Paragraph(new ParagraphKey(step.Version, place), [new(text)]);
        }
    }

    /// <summary>Notes outlast their section, as when the call of their item was undone. No words are lost.</summary>
    private void WriteRemainingNotes()
    {
        WriteNotes(sectionItems);
        foreach (var (item, step) in UnwrittenNotes.OrderBy(notes => notes.Value.Version).ToList())
        {
            if (step.Event is NotesTaken { Text.Length: 0 })
                continue;
            var subject = item == MinutesNotes.Closing ? "the adjournment" : MinutesWords.ItemOf(Plan, item);
            blocks.Add(new(new(step.Version, ParagraphKey.HeadingPart), MinutesBlockKind.Heading, [new($"Notes on {subject}")]));
            WriteNotes(item);
        }
    }
}
