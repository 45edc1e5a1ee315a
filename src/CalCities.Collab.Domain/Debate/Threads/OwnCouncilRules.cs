namespace CalCities.Collab.Threads;

/// <summary>
/// The open-meeting law limits what members of one city council may say to each other outside a public meeting
/// (docs/domain/open-meetings.md). The dispatcher's guard tells the decider who on the sender's council takes part here.
/// </summary>
internal static class OwnCouncilRules
{
    /// <summary>Refuses to reply to, quote, mention or agree with such a member.</summary>
    public static Refusal? ValidateNotAddressing(DecisionContext context, ImmutableArray<MemberId> addressed)
    {
        foreach (var member in addressed)
        {
            // A group can choose a warning in place of the ban. Once she has acknowledged it, the guard names nobody.
            var isOnOwnCouncil = context.IsColleague(member, out var isOnlyWarning);
            if (isOnOwnCouncil)
                return isOnlyWarning ? ThreadRefusals.AddressesOwnCouncilWarning : ThreadRefusals.AddressesOwnCouncil;
        }

        return null;
    }
}
