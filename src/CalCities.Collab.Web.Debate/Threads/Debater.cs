using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

/// <summary>
/// Whoever has a thread's page open, for the parts above its posts. It stays equal until their rights or refusals change. A part is drawn
/// again only when its own piece of the view changes, so a handler that needs more asks for the latest view.
/// </summary>
/// <param name="Execute">Sends a command to the thread, and returns once the page's view shows it.</param>
public sealed record Debater(Viewer Viewer, Func<ThreadView> LatestView, Func<CommandId, ThreadCommand, Task<Outcome>> Execute)
{
    /// <inheritdoc cref="ReaderRowState.Refusals"/>
    public ImmutableDictionary<string, Refusal> Refusals { get; init; } = [];
}

/// <summary>One press that drafts a motion, from a post or from given words. A second press is another object.</summary>
public sealed class ProposalSource
{
    public PostView? Post { get; init; }

    public Voting.MotionWords? Words { get; init; }
}
