using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>The notes for the minutes that are being typed. They follow the meeting to its next item only once they are saved.</summary>
public sealed class NotesDraft
{
    private const string FirstHint = "Guests, reports, reasons …";

    private Room? latest;
    private int? followed;
    private Task saving = Task.CompletedTask;

    /// <summary>An item, or <see cref="MinutesNotes.Opening"/> or <see cref="MinutesNotes.Closing"/>.</summary>
    public int Item { get; private set; }

    public string Text { get; set; } = "";

    /// <summary>The writer has typed and is still in the box. It stays with its item, also once the notes are saved.</summary>
    public bool IsWriting { get; set; }

    /// <summary>The saved notes that the writer began from.</summary>
    public string Saved { get; private set; } = "";

    /// <summary>What someone else saved meanwhile, which the next save replaces.</summary>
    public string? Theirs { get; private set; }

    /// <summary>What the empty box says. When it turns to another item, it tells where the last notes went.</summary>
    public string Hint { get; private set; } = FirstHint;

    public Sending Sending { get; } = new();

    public bool IsUnsaved => PlainText.Lines(Text) != Saved;

    private string Stored => latest!.Plan.Minutes.Notes.GetValueOrDefault(Item, "");

    public static IEnumerable<(int Item, string Name)> Subjects(MeetingPlan plan) =>
    [
        (MinutesNotes.Opening, "Opening"), .. plan.Items.Select(item => (item.Item, $"{plan.NumberOf(item.Item)}. {item.Text.Title}")),
        (MinutesNotes.Closing, "Adjournment"),
    ];

    /// <summary>Call it with each new room.</summary>
    public void Follow(Room room)
    {
        latest = room;
        if (IsUnsaved || IsWriting || room.Session is not { } session)
            return;

        // Between items, the notes stay with the last one.
        var isAtEnd = session.Phase == Phase.InSession && room.Plan.Next(session) is null;
        var due = session.Item ?? (isAtEnd ? MinutesNotes.Closing : followed);
        if (due != followed)
            Open((followed = due)!.Value);
        else if (Stored != Saved)
            Open(Item);
    }

    /// <summary>Turns to another item's notes, unless these can't be saved.</summary>
    public async Task Choose(int item)
    {
        await SaveChanges();
        if (!IsUnsaved)
            Open(item);
    }

    public void StopWriting()
    {
        IsWriting = false;
        Follow(latest!);
    }

    /// <summary>Without a press of the button, so it never replaces what someone else wrote.</summary>
    public Task SaveChanges() => SaveInTurn(isByButton: false);

    public Task Save() => SaveInTurn(isByButton: true);

    /// <summary>Each save names the one before it, so it waits for that one's answer.</summary>
    private Task SaveInTurn(bool isByButton) => saving = SaveAfter(saving, Theirs, Item, isByButton);

    private async Task SaveAfter(Task earlier, string? shown, int item, bool isByButton)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        // Only the button replaces what someone else wrote, and only if that was shown when it was pressed.
        var isDue = isByButton ? Theirs == shown : IsUnsaved && Theirs is null;
        if (!isDue || item != Item)
            return;

        var (room, text) = (latest!, Text);
        if (await room.Send(Sending, new MeetingCommand.TakeNotes(Item, Theirs ?? Saved, text), "Saved."))
        {
            (Saved, Theirs) = (PlainText.Lines(text), null);
            Follow(latest!);
        }
        else if (Sending.Refused == MinutesNotes.Changed)
        {
            Theirs = Stored;
        }
    }

    private void Open(int item)
    {
        Hint = item != Item && Saved.Length > 0 ? "Your last notes are saved. New ones go here." : FirstHint;
        (Item, Theirs, IsWriting) = (item, null, false);
        Text = Saved = Stored;
        Sending.Forget();
    }
}
