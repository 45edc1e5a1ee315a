namespace CalCities.Collab.PolicyAreas;

/// <summary>Someone who leaves office stops leading bills. The same policy gives them back, to keep the two in order.</summary>
public sealed class EndBillLeadsWhenMemberLeaves : IPolicy<MemberEvent, BillReviewCommand>
{
    public static string Name => "end-bill-leads-when-member-leaves";

    public static ImmutableArray<PolicyCommand<BillReviewCommand>> When(Recorded<MemberEvent> recorded)
    {
        var member = new MemberId(recorded.Stream.Key);
        return recorded.Event switch
        {
            MemberEvent.LeftOffice { Sessions: { } sessions } => ToEach(sessions, new BillReviewCommand.EndLeads(member)),
            MemberEvent.LeavingUndone { Sessions: { } sessions } => ToEach(sessions, new BillReviewCommand.RestoreLeads(member)),
            _ => [],
        };
    }

    private static ImmutableArray<PolicyCommand<BillReviewCommand>> ToEach(ImmutableArray<string> sessions, BillReviewCommand command) =>
        [.. sessions.Select(years => new PolicyCommand<BillReviewCommand>(new BillReviewId(years).Stream, command))];
}
