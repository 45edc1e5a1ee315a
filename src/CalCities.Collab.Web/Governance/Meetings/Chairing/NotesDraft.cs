using CalCities.Collab.Kernel;
using CalCities.Collab.Live;

namespace CalCities.Collab.Meetings;

/// <summary>The notes for the minutes that are being typed. They follow the meeting to its next item only once they are saved.</summary>
public sealed class NotesDraft
{
    private const string FirstHint = "Guests, reports, reasons …";

    private Room? latest;
    private int? followed;
    private string saved = "";

    /// <summary>An item, or <see cref="MinutesNotes.Opening"/> or <see cref="MinutesNotes.Closing"/>.</summary>
    public int Item { get; private set; }

    public string Text { get; set; } = "";

    /// <summary>What someone else saved meanwhile, which the next save replaces.</summary>
    public string? Theirs { get; private set; }

    /// <summary>What the empty box says. When it turns to another item, it tells where the last notes went.</summary>
    public string Hint { get; private set; } = FirstHint;

    public Sending Sending { get; } = new();

    public bool IsUnsaved => PlainText.Lines(Text) != saved;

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
        if (IsUnsaved || room.Session is not { } session)
            return;

        // Between items, the notes stay with the last one.
        var isAtEnd = session.Phase == Phase.InSession && room.Plan.Next(session) is null;
        var due = session.Item ?? (isAtEnd ? MinutesNotes.Closing : followed);
        if (due != followed)
            Open((followed = due)!.Value);
        else if (Stored != saved)
            Open(Item);
    }

    /// <summary>Turns to another item's notes, unless these can't be saved.</summary>
    public async Task Choose(int item)
    {
        if (IsUnsaved)
            await Save();
        if (!IsUnsaved)
            Open(item);
    }

    public async Task Save()
    {
        var (room, text) = (latest!, Text);
        if (await room.Send(Sending, new MeetingCommand.TakeNotes(Item, saved, text), "Saved."))
        {
            (saved, Theirs) = (PlainText.Lines(text), null);
            Follow(latest!);
        }
        else if (Sending.Refused == MinutesNotes.Changed)
        {
            Theirs = saved = Stored;
        }
    }

    private void Open(int item)
    {
        Hint = item != Item && saved.Length > 0 ? "Your last notes are saved. New ones go here." : FirstHint;
        (Item, Theirs) = (item, null);
        Text = saved = Stored;
        Sending.Forget();
    }
}
