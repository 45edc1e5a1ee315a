using System.Reflection;

namespace CalCities.Collab.Kernel;

/// <summary>A policy without its type parameters, for <see cref="PolicyLoop"/>.</summary>
internal abstract class PolicyLine
{
    public abstract string Name { get; }

    public virtual bool CoversWholeLog => false;

    /// <summary>The commands that follow an event; none for events of other slices.</summary>
    /// <exception cref="RuleFailedException">The policy threw.</exception>
    public abstract ImmutableArray<Step> Follow(Recorded<object> recorded);

    public static ImmutableArray<PolicyLine> All(Assembly assembly) =>
        Rules.In<PolicyLine>(assembly, typeof(IPolicy<,>), typeof(PolicyLine<,,>));
}

internal sealed class PolicyLine<TPolicy, TEvent, TCommand> : PolicyLine
    where TPolicy : IPolicy<TEvent, TCommand>
    where TEvent : class
    where TCommand : class, ICommand
{
    public override string Name => TPolicy.Name;

    public override bool CoversWholeLog => TPolicy.CoversWholeLog;

    public override ImmutableArray<Step> Follow(Recorded<object> recorded)
    {
        if (recorded.Event is not TEvent happened)
            return [];
        var actor = new Actor.Policy(Name, recorded.Actor.Member);
        return RuleFailedException.WrapFailures(() => TPolicy.When(recorded.With(happened))
            .Select((command, part) => Step.Of(actor, recorded.Position, part, command) with { Cause = recorded })
            .ToImmutableArray());
    }
}

internal static class Rules
{
    /// <summary>Finds the types that implement a generic interface, and wraps each in a generic class.</summary>
    public static ImmutableArray<TWrapper> In<TWrapper>(Assembly assembly, Type ruleInterface, Type wrapper) =>
    [
        .. from type in assembly.GetTypes()
           from implemented in type.GetInterfaces()
           where implemented.IsGenericType && implemented.GetGenericTypeDefinition() == ruleInterface
           select (TWrapper)Activator.CreateInstance(wrapper.MakeGenericType([type, .. implemented.GetGenericArguments()]))!,
    ];
}
