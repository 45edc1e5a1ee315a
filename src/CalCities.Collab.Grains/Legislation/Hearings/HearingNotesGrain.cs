using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>A member's own note at a moment of a bill's hearing; Entry: the report from the room that it stands at, 0 for the bill as a whole.</summary>
[GenerateSerializer, Immutable, Alias("hearings.note")]
public sealed record HearingNote(HearingId Hearing, BillId Bill, int Entry, string Text);

/// <summary>What one member notes at hearings, for nobody but them; its key is the member's id. Only the latest words matter, so it is grain storage and no log.</summary>
[Alias("hearings.IHearingNotesGrain")]
public interface IHearingNotesGrain : IGrainWithStringKey
{
    /// <summary>The longest note.</summary>
    public const int MaxTextLength = 2_000;

    [Alias("Of")]
    Task<ImmutableArray<HearingNote>> Of(HearingId hearing);

    /// <summary>Keeps a note in the place of the one that stood there; an empty one goes. False: it is too long.</summary>
    [Alias("Save")]
    Task<bool> Save(HearingNote note);
}

/// <inheritdoc />
[GrainType("hearing-notes")]
internal sealed class HearingNotesGrain([PersistentState("notes", GrainLog.StorageName)] IPersistentState<HearingNotes> notes) : Grain, IHearingNotesGrain
{
    /// <summary>Some sessions' hearings of someone who writes at each; the oldest goes.</summary>
    public const int MaxNotes = 1_000;

    public Task<ImmutableArray<HearingNote>> Of(HearingId hearing) => Task.FromResult(notes.State.Notes.Where(note => note.Hearing == hearing).ToImmutableArray());

    public async Task<bool> Save(HearingNote note)
    {
        if (note.Text is not { Length: <= IHearingNotesGrain.MaxTextLength } || !note.Hearing.IsWellFormed)
            return false;
        var kept = notes.State.Notes.RemoveAll(other => (other.Hearing, other.Bill, other.Entry) == (note.Hearing, note.Bill, note.Entry));
        if (!string.IsNullOrWhiteSpace(note.Text))
            kept = kept.Add(note);
        notes.State = new(kept.Count > MaxNotes ? kept.RemoveAt(0) : kept);
        await notes.WriteStateAsync();
        return true;
    }
}

/// <summary>Notes, the one last written last.</summary>
[GenerateSerializer, Immutable, Alias("hearings.notes")]
internal sealed record HearingNotes(ImmutableList<HearingNote> Notes)
{
    public HearingNotes() : this([]) { }
}
