namespace CalCities.Collab.Elections;

/// <summary>Someone who leaves office is no longer a candidate.</summary>
public sealed class WithdrawNomineeWhenMemberLeaves : IPolicy<MemberEvent, ElectionCommand>
{
    public static string Name => "withdraw-nominee-when-member-leaves";

    public static ImmutableArray<PolicyCommand<ElectionCommand>> When(Recorded<MemberEvent> recorded)
    {
        if (recorded.Event is not MemberEvent.LeftOffice left)
            return [];
        var withdraw = new ElectionCommand.WithdrawDeparted(new(recorded.Stream.Key));
        return [.. left.Elections.Select(election => new PolicyCommand<ElectionCommand>(election.Stream, withdraw))];
    }
}
