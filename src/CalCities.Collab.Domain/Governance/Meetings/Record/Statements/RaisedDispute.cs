using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

public enum DisputeState
{
    Waiting,
    Declined,
    Withdrawn,

    /// <summary>An officer confirmed it, or another correction changed the entry.</summary>
    Corrected,
}

/// <summary>A member's dispute, and what has come of it.</summary>
/// <param name="Number">The version of the event that proposed it.</param>
public sealed record RaisedDispute(long Number, ProposedCorrection Proposal, string What)
{
    public Dispute Dispute => Proposal.Dispute!;

    public DisputeState State { get; init; }

    /// <summary>Null unless an officer declined it.</summary>
    public CorrectionDropped? Declined { get; init; }

    /// <summary>Once it is declined, an entry that changes can be disputed anew.</summary>
    public bool IsAbout(StatementEntry entry) => (Proposal.Member, Dispute.Entry) == (entry.Member, entry.Key)
        && (Declined is null || Dispute.Words == entry.Words);

    internal static ImmutableList<RaisedDispute> After(ImmutableList<RaisedDispute> all, Recorded<MeetingEvent> step)
    {
        return step.Event switch
        {
            CorrectionProposed { Proposal.Dispute: { } dispute } e =>
                all.RemoveAll(one => one.Number == dispute.Reopens).Add(new(step.Version, e.Proposal, e.What)),
            CorrectionDropped { Reason: not null } e => Ended(e.Proposal, DisputeState.Declined, e),
            CorrectionDropped e => Ended(e.Proposal, e.IsSettled ? DisputeState.Corrected : DisputeState.Withdrawn, null),
            RecordCorrected { Confirmed: { } confirmed } => Ended(confirmed.Proposal, DisputeState.Corrected, null),
            _ => all,
        };

        ImmutableList<RaisedDispute> Ended(long number, DisputeState state, CorrectionDropped? declined) =>
            all.ConvertAll(one => one.Number == number ? one with { State = state, Declined = declined } : one);
    }
}
