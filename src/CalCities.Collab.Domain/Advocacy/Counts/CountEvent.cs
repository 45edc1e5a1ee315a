using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

public closed record CountEvent
{
    [Kind("counts.lean-set.v1")]
    public sealed record LeanSet(LegislatorId Legislator, Lean Lean, Byline By) : CountEvent;

    [Kind("counts.party-lean-set.v1")]
    public sealed record PartyLeanSet(string Party, ImmutableArray<LegislatorId> Legislators, Lean Lean, Byline By) : CountEvent;

    /// <summary>The lean is the legislator's own from then on, even if it came with their party's.</summary>
    [Kind("counts.reason-given.v1")]
    public sealed record ReasonGiven(LegislatorId Legislator, Lean Lean, string Reason, Byline By) : CountEvent;

    /// <summary>A new note, or a correction of the one with this number.</summary>
    [Kind("counts.meeting-noted.v1")]
    public sealed record MeetingNoted(int Number, LegislatorId Legislator, DateOnly Day, string Note, Byline By) : CountEvent;

    [Kind("counts.meeting-removed.v1")]
    public sealed record MeetingRemoved(int Number) : CountEvent;

    /// <inheritdoc cref="CountCommand.ChooseNext"/>
    [Kind("counts.next-chosen.v1")]
    public sealed record NextChosen(string After, string Name, Byline By) : CountEvent;
}
