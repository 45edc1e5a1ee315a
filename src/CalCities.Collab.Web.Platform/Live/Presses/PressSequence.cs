namespace CalCities.Collab.Live.Presses;

/// <summary>
/// Takes one page's presses in their order, and decides each once. The browser resends a batch whose answer was lost, perhaps while
/// the first try is still running. The log ignores a repeat only if the command was recorded, so this class remembers refusals too.
/// Otherwise a refused press could succeed when it is resent, after later presses.
/// </summary>
/// <param name="send">Sends a press's command, or returns a refusal where it can't be sent.</param>
/// <param name="show">Tells the page that a press was decided. The refusal is null if the press was recorded.</param>
public sealed class PressSequence(Func<Press, Task<Outcome>> send, Action<Press, Refusal?> show)
{
    /// <summary>A clerk who enters every city's vote makes about 500 presses a roll call. This remembers two such roll calls.</summary>
    public const int MaxRemembered = 1_000;

    /// <summary>Only the last few presses can still be on their way.</summary>
    private const int MaxReplacedIds = 64;

    /// <summary>The decisions by the press's id, oldest first. Some may still be running.</summary>
    private readonly OrderedDictionary<string, Task<Outcome>> decisions = new(StringComparer.Ordinal);

    /// <summary>
    /// The ids of presses that a later press has replaced, as when she changes her vote. A slow press can still be running when
    /// its replacement comes. Its outcome is then of no interest to her.
    /// </summary>
    private string[] replacedIds = [];

    /// <summary>
    /// Returns one item for each decided press: the refusal to show her, or null if there is none. The list ends before
    /// the first undecided press, so that no later press overtakes that one. The browser sends the rest again.
    /// </summary>
    public async Task<IReadOnlyList<Refusal?>> Receive(IEnumerable<Press> presses)
    {
        var refusals = new List<Refusal?>();
        foreach (var press in presses)
        {
            var outcome = await DecideOnce(press);
            if (!IsFinal(outcome))
                break;

            refusals.Add(RefusalToShow(press, outcome));
        }

        return refusals;
    }

    /// <summary>A refusal by the rate limit isn't final, because the same press can succeed a moment later.</summary>
    private static bool IsFinal(Outcome outcome) => outcome switch
    {
        Outcome.Recorded => true,
        Outcome.Refused refused => refused.Refusal != KernelRefusals.TooFast,
        Outcome.Unknown => false,
    };

    private async Task<Outcome> DecideOnce(Press press)
    {
        // Only a forged press has no id, and it is refused.
        var id = press.Id ?? "";
        if (decisions.TryGetValue(id, out var earlierDecision))
            return await earlierDecision;

        var decision = Decide(press);
        decisions.Add(id, decision);
        if (decisions.Count > MaxRemembered)
            decisions.RemoveAt(0);

        var isFinal = false;
        try
        {
            var outcome = await decision;
            isFinal = IsFinal(outcome);
            return outcome;
        }
        finally
        {
            // A press that failed or has no final outcome is forgotten, so that it is decided again when it is resent.
            if (!isFinal)
                decisions.Remove(id);
        }
    }

    private async Task<Outcome> Decide(Press press)
    {
        replacedIds = [.. replacedIds.Concat(press.ReplacedIds).TakeLast(MaxReplacedIds)];

        // An Undo button's press names the press that it takes back. If that one was refused, the undo must not remove something else.
        var hasNothingToUndo = await WasRefused(press.Undoes);
        var outcome = hasNothingToUndo ? new Outcome.Refused(PressRefusals.NothingToUndo) : await send(press);
        if (IsFinal(outcome) && !IsReplaced(press))
            show(press, RefusalToShow(press, outcome));
        return outcome;
    }

    private async Task<bool> WasRefused(string? id)
    {
        if (id is null || !decisions.TryGetValue(id, out var decision))
            return false;
        return await decision is Outcome.Refused;
    }

    /// <summary>True if a later press has replaced this one. The page then shows only the later press's outcome.</summary>
    private bool IsReplaced(Press press) => replacedIds.Contains(press.Id, StringComparer.Ordinal);

    private Refusal? RefusalToShow(Press press, Outcome outcome) => IsReplaced(press) ? null : (outcome as Outcome.Refused)?.Refusal;
}
