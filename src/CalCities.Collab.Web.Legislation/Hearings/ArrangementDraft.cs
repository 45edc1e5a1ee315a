using CalCities.Collab.Design;

namespace CalCities.Collab.Hearings;

/// <summary>A hearing's settings as staff type them. Fields that the writer hasn't touched take what a colleague saves meanwhile.</summary>
internal sealed class ArrangementDraft
{
    /// <summary>For each field, the saved value that the writer began from.</summary>
    private Arrangement seen = Arrangement.None;

    public TextEdit Edit { get; } = new();

    public TextEdit Time { get; } = new();

    public TextEdit Room { get; } = new();

    public TextEdit Note { get; } = new();

    /// <summary>In Pacific time.</summary>
    public DateTime? LettersDue { get; set; }

    public bool IsCancelled { get; set; }

    public bool IsSubcommittee { get; set; }

    public void Follow(Arrangement saved)
    {
        Time.Follow(saved.Time);
        Room.Follow(saved.Room);
        Note.Follow(saved.Note);
        if (Due == seen.LettersDue || Due == saved.LettersDue)
        {
            LettersDue = saved.LettersDue is { } due ? California.Local(due) : null;
            seen = seen with { LettersDue = Due };
        }

        // A checkbox that both have changed has the same value for both.
        if (IsCancelled == seen.IsCancelled)
            IsCancelled = saved.IsCancelled;
        if (IsSubcommittee == seen.IsSubcommittee)
            IsSubcommittee = saved.IsSubcommittee;
        seen = saved with { Time = Time.Replaces, Room = Room.Replaces, Note = Note.Replaces, LettersDue = seen.LettersDue };
        Edit.Track(saved.InWords());
    }

    public HearingCommand.Arrange ToCommand()
    {
        // Pages show the time as it is stored, so "1:30" is stored as it was understood.
        var isBare = Time.Text.Trim().All(sign => char.IsAsciiDigit(sign) || sign is ':' or '.');
        if (isBare && HearingClock.In(Time.Text) is { } clock)
            Time.Text = HearingWords.Time(clock);
        var typed = new Arrangement(Time.Text, Room.Text, Note.Text, Due, IsCancelled) { IsSubcommittee = IsSubcommittee };
        return new(typed) { Replaces = Edit.Theirs ?? seen.InWords() };
    }

    /// <summary>The writer goes on from what they have saved.</summary>
    public void Begin(Arrangement sent)
    {
        Time.Begin(sent.Time);
        Room.Begin(sent.Room);
        Note.Begin(sent.Note);
        seen = sent;
    }

    private DateTimeOffset? Due => LettersDue is { } at ? California.At(DateOnly.FromDateTime(at), TimeOnly.FromDateTime(at)) : null;
}
