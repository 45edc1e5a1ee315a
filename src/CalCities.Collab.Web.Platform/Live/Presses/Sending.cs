using CalCities.Collab.Design;
using CalCities.Collab.Security;

namespace CalCities.Collab.Live.Presses;

/// <summary>
/// What a form or a button has sent and what came of it. The same command keeps its id until it is recorded, so a retry is recorded
/// once. After that it is a new request, with a new id.
/// </summary>
public sealed class Sending
{
    private byte[]? last;
    private CommandId id;
    private (byte[] Fingerprint, Task Answered) newest = ([], Task.CompletedTask);
    private SendForm? submitting;

    /// <summary>The form that showed the refusal is gone, so a <see cref="SendingState"/> has to show it.</summary>
    internal event EventHandler? FormRemoved;

    public bool IsUnderWay => !newest.Answered.IsCompleted;

    /// <summary>For its button's aria-disabled: one that were disabled while it is under way would lose the keyboard's focus.</summary>
    public string? Waits => IsUnderWay ? "true" : null;

    /// <summary>Why it was not done; null when it was, or nothing was sent.</summary>
    public Refusal? Refused { get; private set; }

    /// <summary>The same in words.</summary>
    public string? Refusal => Refused?.Sentence;

    /// <summary>What was done, in words.</summary>
    public string? Done { get; private set; }

    /// <summary>The form whose submit was refused; null for a button outside a form.</summary>
    internal SendForm? RefusedForm { get; private set; }

    /// <summary>The id of the field that the form's own check named.</summary>
    internal string? RefusedField { get; private set; }

    /// <summary>
    /// Sends it; true when it is recorded. The command that is under way is not sent again. Another one waits for its turn: the page
    /// may show the first one's result, and the next button, before the answer has come.
    /// </summary>
    public async Task<bool> Send<TCommand>(TCommand command, Func<CommandId, TCommand, Task<Outcome>> execute, string done)
        where TCommand : class, ICommand
    {
        // What it says counts: lists in it are equal only to themselves.
        var fingerprint = Kinds.OfTheHub.Fingerprint(command);
        if (!IsUnderWay)
            Forget();
        else if (fingerprint.AsSpan().SequenceEqual(newest.Fingerprint))
            return false;
        var (earlier, answered) = (newest.Answered, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        newest = (fingerprint, answered.Task);
        var form = submitting;
        try
        {
            await earlier;
            if (!fingerprint.AsSpan().SequenceEqual(last))
                (last, id) = (fingerprint, new CommandId(Guid.CreateVersion7().ToString("N")));
            var outcome = await execute(id, command);
            if (outcome is not Outcome.Recorded)
            {
                Show((outcome as Outcome.Refused)?.Refusal ?? WebRefusals.NotReached, form, field: null);
                return false;
            }

            // The refusal of a command that this one waited for stays to be read.
            (last, Done) = (null, done);
            return true;
        }
        finally
        {
            answered.SetResult();
        }
    }

    /// <summary>Says what the form itself misses, before anything is sent: at the field with this id, or else at the button.</summary>
    public void Refuse(string sentence, string? field = null) => Show(new("NotSent", sentence), submitting, field);

    /// <summary>The same for a rule that the form checks ahead. It is shown at the field that lists it.</summary>
    public void Refuse(Refusal refusal) => Show(refusal, submitting, field: null);

    public void Forget() => Show(null, form: null, field: null);

    /// <summary>Runs a form's handler, so that what is refused meanwhile is shown in that form.</summary>
    internal async Task From(SendForm form, Func<Task> handler)
    {
        var outer = submitting;
        (submitting, Done) = (form, null);
        try
        {
            await handler();
        }
        finally
        {
            // A second press may end while the first is still at work.
            if (outer != form && submitting == form)
                submitting = null;
        }
    }

    /// <summary>A call of the form's handler failed, before its command or after it.</summary>
    internal void Interrupt(SendForm form) =>
        Show(new("Interrupted", "The hub couldn’t finish that. If the page doesn’t show your change, try again."), form, field: null);

    internal void Release(SendForm form)
    {
        if (RefusedForm == form)
            FormRemoved?.Invoke(this, EventArgs.Empty);
    }

    private void Show(Refusal? refusal, SendForm? form, string? field) =>
        (Refused, RefusedForm, RefusedField, Done) = (refusal, form, field, null);
}
