using CalCities.Collab.BillNumbers;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// One version of a proposed motion that a chair sent from a thread, under the title she gave it. Its brief stays in the thread.
/// </summary>
public sealed record DebatedMotion(ThreadId Thread, int Proposal, int Version, string Title, MotionWords Words)
{
    /// <summary>What the docket knows a motion by, in all its versions.</summary>
    public static string SourceOf(ThreadId thread, int proposal) => FormattableString.Invariant($"proposed:{thread}:{proposal}");

    public string Source() => SourceOf(Thread, Proposal);

    /// <summary>As it waits on a docket, and as it reads on an agenda that has no item on its bill.</summary>
    public ItemText AsItem(BillId? bill) => new(ItemKind.Action, Title, bill, null, []) { Proposed = [this] };
}
