namespace CalCities.Collab.PolicyAreas;

/// <summary>Someone who leaves office stops leading policy areas. The same policy gives them back, to keep the two in order.</summary>
public sealed class EndAreaLeadsWhenMemberLeaves : IPolicy<MemberEvent, AreaRulesCommand>
{
    public static string Name => "end-area-leads-when-member-leaves";

    public static ImmutableArray<PolicyCommand<AreaRulesCommand>> When(Recorded<MemberEvent> recorded)
    {
        var member = new MemberId(recorded.Stream.Key);
        return recorded.Event switch
        {
            MemberEvent.LeftOffice => [new(AreaRulesId.League.Stream, new AreaRulesCommand.EndLeads(member))],
            MemberEvent.LeavingUndone => [new(AreaRulesId.League.Stream, new AreaRulesCommand.RestoreLeads(member))],
            _ => [],
        };
    }
}
