namespace CalCities.Collab.Kernel;

/// <summary>What a decision may rest on beside the state: who acts, when, and the facts of other streams that the command asked for.</summary>
public sealed record DecisionContext(Actor Actor, DateTimeOffset Time, ImmutableArray<KnownFact> Facts)
{
    /// <summary>The stream that decides, for what only its owner may ask.</summary>
    public StreamId To { get; init; }

    /// <summary>The fact that a stream told, or null when the stream has nothing to tell yet (it doesn't exist).</summary>
    public TFact? GetFact<TFact>(StreamId stream) where TFact : Fact =>
        Facts.FirstOrDefault(known => known.Stream == stream)?.Fact as TFact;

    /// <summary>Whether someone is a member of the actor's own council who takes part here, so that answering them is held (or, warns, held until the actor has taken note).</summary>
    public bool IsColleague(MemberId member, out bool warns)
    {
        var colleagues = Facts.Select(known => known.Fact).OfType<CouncilColleagues>().FirstOrDefault();
        warns = colleagues is { Warns: true };
        return colleagues?.Members.Contains(member) is true;
    }
}

/// <summary>What other slices may know of an aggregate when they decide (a group's kind, a member's profile); each slice derives its own.</summary>
public abstract record Fact
{
    /// <summary>The streams that its aggregate belongs to, such as a thread's group. See <see cref="ICommand.NeedsParents"/>.</summary>
    public virtual ImmutableArray<StreamId> Parents() => [];

    /// <summary>The group whose hidden seats and recusals bear on an act here. See <see cref="ICommand.ShowsSendersName"/>.</summary>
    public virtual StreamId? SendersGroup() => null;
}

/// <summary>A fact, the stream that told it, and that stream's version then; no fact when nothing is there to tell.</summary>
[GenerateSerializer, Immutable]
public sealed record KnownFact(StreamId Stream, long Version, Fact? Fact);

/// <summary>A command, which names the streams whose facts its decision needs and how often a person may send its like.</summary>
public interface ICommand
{
    /// <summary>The most streams that one command may ask after: a post that mentions a whole committee.</summary>
    public const int MaxNeeds = 64;

    ImmutableArray<StreamId> Needs => [];

    /// <summary>The same where it depends on the stream that the command is sent to: a bill's position needs that bill.</summary>
    ImmutableArray<StreamId> NeedsFor(StreamId to) => Needs;

    /// <summary>Whether deciding also needs the facts of its aggregate's <see cref="Fact.Parents"/>.</summary>
    bool NeedsParents => false;

    /// <summary>Whether its readers see who sent it, so that deciding needs the fact of <see cref="Fact.SendersGroup"/>.</summary>
    bool ShowsSendersName => false;

    /// <summary>True if the fact of the stream that the command goes to names further streams whose facts it needs.</summary>
    sealed bool NeedsTargetFact => NeedsParents || ShowsSendersName;

    /// <summary>What it needs beside <see cref="NeedsFor"/>, once its aggregate's own fact is known.</summary>
    ImmutableArray<StreamId> NeedsNamedByTarget(Fact? own)
    {
        var parents = NeedsParents ? own?.Parents() ?? [] : [];
        return ShowsSendersName && own?.SendersGroup() is { } group ? parents.Add(group) : parents;
    }

    /// <summary>What it also needs once all of those facts are known, because one of them names it.</summary>
    ImmutableArray<StreamId> NeedsNamedByFacts(ImmutableArray<KnownFact> facts) => [];

    Pace Pace => Pace.Ordinary;

    /// <summary>What the command, sent to this stream that tells this fact, would say something in between meetings; null when it says nothing to others, or in a noticed meeting.</summary>
    ConversationTopic? ConversationTopicIn(StreamId to, Fact? told) => null;
}

/// <summary>
/// How often a person may send a command: each pace has a bucket of its own in the dispatcher, with a setting under Limits.
/// </summary>
public enum Pace
{
    /// <summary>A click: agreeing, pinning, asking to speak.</summary>
    Ordinary = 0,
    /// <summary>A text that others are asked to read.</summary>
    Writing = 1,
}
