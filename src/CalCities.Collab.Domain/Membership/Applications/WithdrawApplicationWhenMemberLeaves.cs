namespace CalCities.Collab.Applications;

/// <summary>The applications and requests to join of someone who leaves office come off the desks where they wait.</summary>
public sealed class WithdrawApplicationWhenMemberLeaves : IPolicy<MemberEvent, RoundCommand>
{
    public static string Name => "withdraw-application-when-member-leaves";

    public static ImmutableArray<PolicyCommand<RoundCommand>> When(Recorded<MemberEvent> recorded)
    {
        if (recorded.Event is not MemberEvent.LeftOffice left)
            return [];
        var withdraw = new RoundCommand.WithdrawDeparted(new(recorded.Stream.Key));
        return [.. left.Rounds.Select(round => new PolicyCommand<RoundCommand>(round.Stream, withdraw))];
    }
}
