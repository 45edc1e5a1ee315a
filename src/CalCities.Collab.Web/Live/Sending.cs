using CalCities.Collab.Kernel;
using CalCities.Collab.Security;

namespace CalCities.Collab.Live;

/// <summary>What a form has sent and what came of it. The same command keeps its id until it is recorded, so pressing twice records once; what was typed stays where it is.</summary>
public sealed class Sending
{
    private byte[]? last;
    private CommandId id;
    private (byte[] Fingerprint, Task Answered) newest = ([], Task.CompletedTask);

    public bool IsUnderWay => !newest.Answered.IsCompleted;

    /// <summary>For its button's aria-disabled: one that were disabled while it is under way would lose the keyboard's focus.</summary>
    public string? Waits => IsUnderWay ? "true" : null;

    /// <summary>Why it was not done, in words; null when it was, or nothing was sent.</summary>
    public string? Refusal { get; private set; }

    /// <summary>What was done, in words.</summary>
    public string? Done { get; private set; }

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
        try
        {
            await earlier;
            if (!fingerprint.AsSpan().SequenceEqual(last))
                (last, id) = (fingerprint, new CommandId(Guid.CreateVersion7().ToString("N")));
            var outcome = await execute(id, command);
            // The refusal of a command that this one waited for stays to be read.
            (last, Refusal, Done) = outcome switch
            {
                Outcome.Recorded => (null, Refusal, done),
                Outcome.Refused refused => (last, refused.Refusal.Sentence, null),
                _ => (last, WebRefusals.NotReached.Sentence, (string?)null),
            };
            return outcome is Outcome.Recorded;
        }
        finally
        {
            answered.SetResult();
        }
    }

    /// <summary>Says what the form itself misses, before anything is sent.</summary>
    public void Refuse(string sentence) => (Refusal, Done) = (sentence, null);

    public void Forget() => (Refusal, Done) = (null, null);
}
