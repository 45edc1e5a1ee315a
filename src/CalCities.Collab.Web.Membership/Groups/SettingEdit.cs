using CalCities.Collab.Cities;
using CalCities.Collab.Design;
using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Groups;

/// <summary>
/// A live form's edit of a group's or city's setting. It is a <see cref="TextEdit"/> whose text is the command that sets the setting.
/// </summary>
internal sealed class SettingEdit
{
    private readonly TextEdit edit = new();

    /// <summary>Someone else has saved meanwhile. The form shows what, and its next save replaces that.</summary>
    public bool HasConflict => edit.Theirs is not null;

    /// <summary>Takes what is saved now. The first call says what the writer began from.</summary>
    public void Track(ICommand? saved) => edit.Track(Edits.TextOf(saved));

    /// <summary>The form has filled its fields from this setting.</summary>
    public void Begin(ICommand? from)
    {
        Track(from);
        edit.Begin(Edits.TextOf(from));
    }

    /// <summary>False for what the writer left as it was, which must not be sent: it would take back someone else's change.</summary>
    public bool IsChanged(ICommand entered) => !Edits.AreSame(Edits.TextOf(entered), edit.Replaces);

    public Task<bool> Save(Sending sending, GroupCommand entered, Func<CommandId, GroupCommand, Task<Outcome>> execute, string done) =>
        Finish(sending, entered, sending.Send(entered with { Replaces = edit.Replaces }, execute, done));

    public Task<bool> Save(Sending sending, CityCommand entered, Func<CommandId, CityCommand, Task<Outcome>> execute, string done) =>
        Finish(sending, entered, sending.Send(entered with { Replaces = edit.Replaces }, execute, done));

    /// <summary>For <see cref="SavedVersion"/>: these words for what is saved, once there is a conflict.</summary>
    public string? Theirs(string words) => HasConflict ? words : null;

    private async Task<bool> Finish(Sending sending, ICommand entered, Task<bool> sent)
    {
        var isRecorded = await edit.Save(sending, sent);
        if (isRecorded)
            edit.Begin(Edits.TextOf(entered));
        return isRecorded;
    }
}
