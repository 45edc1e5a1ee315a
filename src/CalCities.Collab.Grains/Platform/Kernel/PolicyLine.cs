using System.Collections.Immutable;
using System.Reflection;

namespace CalCities.Collab.Kernel;

/// <summary>One …When… policy as the runner drives it.</summary>
internal abstract class PolicyLine
{
    public abstract string Name { get; }

    /// <summary>The commands that follow one event, each sent with the id that derives from it; none for events of other slices.</summary>
    public abstract IEnumerable<PolicySend> Follow(Recorded<object> recorded, Door door);

    /// <summary>All policies of the hub, found by their interface.</summary>
    public static ImmutableArray<PolicyLine> All(Assembly assembly) => Rules.In<PolicyLine>(assembly, typeof(IPolicy<,>), typeof(PolicyLine<,,>));
}

/// <summary>A command of a policy's that is to be sent.</summary>
internal sealed record PolicySend(StreamId To, CommandId Id, Func<CancellationToken, Task<Outcome>> Send);

/// <summary>Finds the rules of an assembly by their interface and wraps each for the runner.</summary>
internal static class Rules
{
    public static ImmutableArray<TLine> In<TLine>(Assembly assembly, Type face, Type line) where TLine : class =>
    [
        .. from type in assembly.GetTypes()
           from own in type.GetInterfaces()
           where own.IsGenericType && own.GetGenericTypeDefinition() == face
           select (TLine)Activator.CreateInstance(line.MakeGenericType([type, .. own.GetGenericArguments()]))!,
    ];
}

internal sealed class PolicyLine<TPolicy, TEvent, TCommand> : PolicyLine
    where TPolicy : IPolicy<TEvent, TCommand>
    where TEvent : class
    where TCommand : class, ICommand
{
    public override string Name => TPolicy.Name;

    public override IEnumerable<PolicySend> Follow(Recorded<object> recorded, Door door)
    {
        if (recorded.Event is not TEvent happened)
            yield break;
        var actor = new Actor.Policy(TPolicy.Name, recorded.Actor.Member);
        foreach (var (index, command) in TPolicy.When(recorded.With(happened)).Index())
        {
            var id = new CommandId($"{CommandId.PolicyPrefix}{TPolicy.Name}:{recorded.Position}:{index}");
            yield return new(command.To, id, cancel => door.Execute(actor, command.To, id, command.Command, cancel));
        }
    }
}
