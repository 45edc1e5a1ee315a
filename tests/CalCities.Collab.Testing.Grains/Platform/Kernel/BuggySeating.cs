using CalCities.Collab.Groups;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Testing;

/// <summary>A policy that throws whenever a seat is filled. It isn't an IPolicy, so only a host that adds it runs it.</summary>
public static class BuggySeating
{
    public const string Secret = "what a member wrote";

    public static void AddTo(IServiceCollection services) => services.AddSingleton<PolicyLine, Line>();

    private sealed class Line : PolicyLine
    {
        public override string Name => "buggy-seating";

        public override ImmutableArray<Step> Follow(Recorded<object> recorded) => RuleFailedException.WrapFailures<ImmutableArray<Step>>(
            () => recorded.Event is GroupEvent.SeatFilled ? throw new InvalidOperationException(Secret) : []);
    }
}
