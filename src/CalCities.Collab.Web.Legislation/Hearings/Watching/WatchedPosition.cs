using CalCities.Collab.Bills;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>The league's position on a bill.</summary>
/// <param name="BillVersions">The bill's printed versions, which say whether it was amended after the position was taken.</param>
public sealed record WatchedPosition(PositionView View, ImmutableArray<BillPrint> BillVersions)
{
    /// <summary>True if the league asks legislators for an aye, false if for a no, and null if it asks for neither.</summary>
    public bool? AsksForAye()
    {
        var fact = PositionDecider.GetFact(View) as PositionFact;
        var position = fact?.PositionForLegislators(BillVersions);
        return position is null ? null : PositionFact.AsksForAye(position.Value);
    }

    /// <summary>A sentence such as "The league opposes it." Empty unless the league asks for a vote.</summary>
    public string InWords()
    {
        var currentPosition = View.InForce?.Words.Position;
        return AsksForAye() switch
        {
            true => "The league supports it.",
            false when currentPosition == Voting.Position.OpposeUnlessAmended => "The league opposes it unless it is amended.",
            false => "The league opposes it.",
            null => "",
        };
    }
}
