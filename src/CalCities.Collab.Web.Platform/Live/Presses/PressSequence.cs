namespace CalCities.Collab.Live.Presses;

/// <summary>
/// Takes one page's presses in their order, and decides each once. A batch whose answer was lost comes again, perhaps while the first
/// try is still running. The log ignores only repeats of recorded commands. So this class remembers refusals too, or a press that
/// was refused and sent again could succeed after later ones.
/// </summary>
/// <param name="send">Sends a press's command, or returns a refusal where it can't be sent.</param>
/// <param name="show">Tells the page of a press's refusal, or of null if it was recorded.</param>
public sealed class PressSequence(Func<Press, Task<Outcome>> send, Action<Press, Refusal?> show)
{
    /// <summary>Enough for two roll calls of all cities. Only presses that still wait in the browser can come again.</summary>
    public const int MaxRemembered = 1_000;

    /// <summary>Enough for the last few presses, each of which replaces up to <see cref="PressKnowledge.MaxEarlier"/>.</summary>
    private const int MaxSuperseded = 64;

    /// <summary>The decisions by the press's id, oldest first. Some may still be running.</summary>
    private readonly OrderedDictionary<string, Task<Outcome>> decisions = new(StringComparer.Ordinal);

    /// <summary>The ids of presses that a later press on the same choice has replaced, as when she changes her vote.</summary>
    private string[] supersededIds = [];

    /// <summary>
    /// Returns the refusal of each press that was decided, or null if it was recorded or superseded. It stops at the first press
    /// without a decision, so that none passes it. The browser sends the rest again.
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

    /// <summary>A press that only came too fast can succeed a moment later.</summary>
    private static bool IsFinal(Outcome outcome) => outcome switch
    {
        Outcome.Recorded => true,
        Outcome.Refused refused => refused.Refusal != KernelRefusals.TooFast,
        Outcome.Unknown => false,
    };

    private async Task<Outcome> DecideOnce(Press press)
    {
        var id = press.Id ?? "";
        if (decisions.TryGetValue(id, out var earlier))
            return await earlier;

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
            if (!isFinal)
                decisions.Remove(id);
        }
    }

    private async Task<Outcome> Decide(Press press)
    {
        var replacedByThis = press.Earlier ?? [];
        supersededIds = [.. supersededIds.Concat(replacedByThis).TakeLast(MaxSuperseded)];

        var hasNothingToUndo = await WasRefused(press.Undoes);
        var outcome = hasNothingToUndo ? new Outcome.Refused(PressRefusals.NothingToUndo) : await send(press);
        if (IsFinal(outcome) && !IsSuperseded(press))
            show(press, RefusalToShow(press, outcome));
        return outcome;
    }

    private async Task<bool> WasRefused(string? id)
    {
        if (id is null || !decisions.TryGetValue(id, out var decision))
            return false;
        return await decision is Outcome.Refused;
    }

    /// <summary>True if a later press has replaced this one. Its outcome is then not shown, since the page shows the later one's.</summary>
    private bool IsSuperseded(Press press) => supersededIds.Contains(press.Id, StringComparer.Ordinal);

    private Refusal? RefusalToShow(Press press, Outcome outcome) => IsSuperseded(press) ? null : (outcome as Outcome.Refused)?.Refusal;
}
