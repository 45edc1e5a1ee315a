using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Design;

/// <summary>A live form's edit of a saved text: what its writer has typed, and which saved text they know of.</summary>
/// <param name="conflict">The refusal for an edit that would replace an unseen text, if the command has its own.</param>
public sealed class TextEdit(Refusal? conflict = null)
{
    private string saved = "";
    private string? seen, suggested;
    private bool isAsked;

    public string Text { get; set; } = "";

    /// <summary>The hub hears of typing only when the field is left, so a field with the focus may hold more than the text.</summary>
    public bool HasFocus { get; set; }

    /// <summary>For the command: the saved text that the writer began from, or was shown after a conflict.</summary>
    public string Replaces => Theirs ?? seen ?? saved;

    /// <summary>After a conflict, the text that the next save replaces. Otherwise null.</summary>
    public string? Theirs => isAsked ? saved : null;

    /// <summary>Fills the field where nothing is saved yet.</summary>
    public void Suggest(string text) => (Text, suggested, seen) = (text, text, "");

    /// <summary>Takes what is saved now. An untouched field shows it.</summary>
    public void Follow(string now)
    {
        var isUntouched = !HasFocus && (Edits.AreSame(Text, seen ?? "") || Text == suggested);
        if (seen is null || (now != saved && isUntouched))
            (Text, seen, suggested) = (now, now, null);
        else if (Edits.AreSame(Text, now))
            seen = now;
        Track(now);
    }

    /// <summary>Takes what is saved now, for a form that fills its fields itself.</summary>
    public void Track(string now)
    {
        saved = now;
        seen ??= now;
    }

    /// <summary>The writer begins from this saved text.</summary>
    public void Begin(string from) => (seen, isAsked) = (from, false);

    /// <summary>For a private note, which is saved without a command. On a conflict it is false, and the writer is asked.</summary>
    public bool MayReplace(string now, string text, Sending sending)
    {
        var isConflict = Edits.WouldOverwrite(Replaces, now, text);
        (saved, isAsked) = (now, isConflict);
        if (isConflict)
            sending.Refuse(Edits.SavedMeanwhile);
        return !isConflict;
    }

    /// <summary>Waits for the command that carries <see cref="Replaces"/>. True if it was recorded.</summary>
    public async Task<bool> Save(Sending sending, Task<bool> sent)
    {
        var isRecorded = await sent;
        if (isRecorded)
            Begin(saved);
        else if (sending.Refused == (conflict ?? Edits.SavedMeanwhile))
            isAsked = true;
        return isRecorded;
    }
}
