using CalCities.Collab.Bills;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>The league's position on a bill, with the bill's versions, which say whether it was amended since.</summary>
public sealed record WatchedPosition(PositionView View, ImmutableArray<BillPrint> Prints)
{
    /// <summary>
    /// True if the league asks legislators for an aye, and false if for a no. Null if it asks for neither, as when the position
    /// doesn't hold on the bill's current text, or the bill has become a ballot measure.
    /// </summary>
    public bool? AsksForAye()
    {
        if (PositionDecider.GetFact(View) is not PositionFact { Words.Position: { } position } fact)
            return null;

        var isBallotMeasure = fact.OnBallot is not "";
        var wasNotReaffirmed = fact.IsDeclined;
        if (isBallotMeasure || wasNotReaffirmed)
            return null;

        var holdsOnCurrentText = fact.IsFreshOn(Prints);
        return holdsOnCurrentText ? PositionFact.AsksForAye(position) : null;
    }

    /// <summary>A sentence such as "The league opposes it." Empty unless the league asks for a vote.</summary>
    public string InWords() => AsksForAye() switch
    {
        true => "The league supports it.",
        false when View.InForce!.Words.Position == Voting.Position.OpposeUnlessAmended => "The league opposes it unless it is amended.",
        false => "The league opposes it.",
        null => "",
    };
}
