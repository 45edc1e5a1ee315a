using System.Reflection;

namespace CalCities.Collab.Kernel;

/// <summary>A deadline rule without its type parameters, for <see cref="DueIndex"/> and <see cref="DeadlineLoop"/>.</summary>
internal abstract class DeadlineLine
{
    public abstract string Name { get; }

    /// <summary>The deadlines that an event sets or takes back; none for events of other slices.</summary>
    /// <exception cref="RuleFailedException">The rule threw.</exception>
    public abstract ImmutableArray<DueChange> Follow(Recorded<object> recorded, Kinds kinds);

    /// <exception cref="RuleFailedException">The stored command can't be read.</exception>
    public abstract Step Read(Due due, Kinds kinds);

    public static ImmutableArray<DeadlineLine> All(Assembly assembly) =>
        Rules.In<DeadlineLine>(assembly, typeof(IDeadline<,>), typeof(DeadlineLine<,,>));
}

/// <summary>A row of the due index. Position and part say which event set it.</summary>
internal sealed record Due(string Rule, string Key, string Stream, string Kind, string Body, long Position, long Part, string? Member);

/// <summary>A key's new row and its time; no row if the deadline is taken back.</summary>
internal sealed record DueChange(string Key, DateTimeOffset At, Due? Row);

internal sealed class DeadlineLine<TRule, TEvent, TCommand> : DeadlineLine
    where TRule : IDeadline<TEvent, TCommand>
    where TEvent : class
    where TCommand : class, ICommand
{
    public override string Name => TRule.Name;

    public override ImmutableArray<DueChange> Follow(Recorded<object> recorded, Kinds kinds)
    {
        if (recorded.Event is not TEvent happened)
            return [];
        return RuleFailedException.WrapFailures(() => TRule.When(recorded.With(happened))
            .Select((deadline, part) => new DueChange(deadline.Key, deadline.At, RowOf(deadline, part)))
            .ToImmutableArray());

        Due? RowOf(Deadline<TCommand> deadline, int part) => deadline.Command is not var (to, command) ? null : new Due(
            Name, deadline.Key, to.ToString(), kinds.NameOf(command), Kinds.Write(command), recorded.Position, part,
            recorded.Actor.Member?.Value);
    }

    public override Step Read(Due due, Kinds kinds) => RuleFailedException.WrapFailures(() => Step.Of(
        new Actor.Policy(Name, due.Member is null ? null : new MemberId(due.Member)), due.Position, due.Part,
        new PolicyCommand<TCommand>(StreamId.Parse(due.Stream), kinds.Read<TCommand>(due.Kind, due.Body))));
}
