using CalCities.Collab.Following;

namespace CalCities.Collab.PolicyAreas;

/// <summary>Whoever is named a bill's lead lobbyist follows it, so that its news reaches them. They can stop like any follower.</summary>
public sealed class FollowWhenLeading : IPolicy<BillReviewEvent, FollowingCommand>
{
    public static string Name => "follow-when-leading";

    public static ImmutableArray<PolicyCommand<FollowingCommand>> When(Recorded<BillReviewEvent> recorded)
    {
        if (recorded.Event is not BillReviewEvent.Assigned { Lead: { } lead } assigned)
            return [];
        return [new(FollowingId.Of(lead).Stream, new FollowingCommand.FollowBills([assigned.Bill]))];
    }
}
