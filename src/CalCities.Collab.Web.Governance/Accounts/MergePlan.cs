using CalCities.Collab.Groups;

namespace CalCities.Collab.Accounts;

/// <summary>What a merge would do. Staff see it before they confirm.</summary>
/// <param name="Source">The account that is closed.</param>
/// <param name="Target">The account that stays.</param>
/// <param name="Groups">The groups in which the source has a seat, in this term or the next.</param>
/// <param name="Obstacle">The meeting or vote for which the merge must wait, if any.</param>
internal sealed record MergePlan(AccountRow Source, AccountRow Target, ImmutableArray<GroupView> Groups, Refusal? Obstacle)
{
    public bool DiffersInCityOrOffice { get; init; }

    /// <summary>Null if the source has no council seat, or the target has the same one.</summary>
    public CouncilSeat? Council { get; init; }
}

/// <summary>The closed account's seat on a local body, and what the merge does with it.</summary>
internal sealed record CouncilSeat(LocalBody Body, string Name, LocalSeatOutcome Outcome)
{
    /// <summary>The refusal for a merge in which the outcome is unclear, and staff haven't chosen one.</summary>
    public Refusal ChoiceNeeded => new("CouncilSeatUndecided", $"Choose whether this person is still on {Name}.");
}

/// <summary>Who asks for a merge.</summary>
/// <param name="IdOf">Gives a command the same id each time the request is sent, so that no step is recorded twice.</param>
internal sealed record MergeRequest(Viewer By, Caller Caller, Func<ICommand, CommandId> IdOf)
{
    /// <summary>Staff's choice for the council seat. It counts only where the offices don't decide.</summary>
    public LocalSeatOutcome CouncilChoice { get; init; } = LocalSeatOutcome.Unclear;
}
