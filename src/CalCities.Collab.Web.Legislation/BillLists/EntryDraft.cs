using CalCities.Collab.BillNumbers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

/// <summary>What someone has typed about a bill on a list, and what they began from. It outlasts its dialog.</summary>
public sealed class EntryDraft(ListEntry entry)
{
    private ListEntry before = entry;

    public BillId Bill => before.Bill;

    public string Note { get; set; } = entry.Note;
    public string Tags { get; set; } = ListTags.Write(entry.Tags);
    public string Owner { get; set; } = entry.Owner?.Value ?? "";
    public string Position { get; set; } = entry.Position?.ToString() ?? "";

    /// <summary>The revision of the note that this one would replace.</summary>
    public int NoteRevision => before.NoteRevision;

    public bool HasChanges => ToCommand() is not { Note: null, Owner: null, Position: null, AddTags: [], RemoveTags: [] };

    public static Position? PositionOf(string choice) => Enum.TryParse<Position>(choice, out var position) ? position : null;

    public static MemberId? OwnerOf(string choice) => choice == "" ? null : new MemberId(choice);

    public bool ConflictsWith(ListEntry now) => now.NoteRevision != before.NoteRevision && Note != before.Note && Note != now.Note;

    /// <summary>The writer has read this version of the note, and may now replace it.</summary>
    public void Acknowledge(ListEntry read) => before = before with { Note = read.Note, NoteRevision = read.NoteRevision };

    /// <summary>Only what was changed here, so that a colleague's other changes stay.</summary>
    public BillListCommand.Edit ToCommand()
    {
        var tags = ListTags.In(Tags);
        return new([Bill])
        {
            AddTags = [.. tags.Except(before.Tags, StringComparer.Ordinal)],
            RemoveTags = [.. before.Tags.Except(tags, StringComparer.Ordinal)],
            Note = Note == before.Note ? null : new(Note, before.NoteRevision),
            Owner = OwnerOf(Owner) == before.Owner ? null : new(OwnerOf(Owner)),
            Position = PositionOf(Position) == before.Position ? null : new(PositionOf(Position)),
        };
    }
}
