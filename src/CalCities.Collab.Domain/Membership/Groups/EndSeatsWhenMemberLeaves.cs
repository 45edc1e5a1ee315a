namespace CalCities.Collab.Groups;

/// <summary>Someone who leaves office loses their seats. The same policy gives them back, to keep the two in order.</summary>
public sealed class EndSeatsWhenMemberLeaves : IPolicy<MemberEvent, GroupCommand>
{
    public static string Name => "end-seats-when-member-leaves";

    public static ImmutableArray<PolicyCommand<GroupCommand>> When(Recorded<MemberEvent> recorded)
    {
        var member = new MemberId(recorded.Stream.Key);
        return recorded.Event switch
        {
            MemberEvent.LeftOffice e => ToEach(e.Groups, new GroupCommand.EndSeats(member)),
            MemberEvent.LeavingUndone e => ToEach(e.Groups, new GroupCommand.RestoreSeats(member, e.DisplayName)),
            _ => [],
        };
    }

    private static ImmutableArray<PolicyCommand<GroupCommand>> ToEach(ImmutableArray<GroupId> groups, GroupCommand command) =>
        [.. groups.Select(group => new PolicyCommand<GroupCommand>(group.Stream, command))];
}
