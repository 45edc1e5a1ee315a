using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>A roll that is being called, or is on call.</summary>
/// <param name="Votes">Empty where only totals are known.</param>
public sealed record OpenRoll(int Ayes, int Noes, ImmutableArray<MemberVote> Votes, bool IsOnCall, bool IsConfirmed)
{
    /// <summary>Null before the roll opens and once there is a result.</summary>
    public static OpenRoll? Of(BillHeard bill)
    {
        if (bill.HasReportedResult || bill.HasOfficialResult)
            return null;
        var reports = Reports(bill);
        if (reports.Count == 0)
            return null;

        var isOnCall = reports.Exists(entry => entry.Moment.Kind == MomentKind.OnCall);
        var votes = RollMark.VotesOn(bill);
        var ayes = votes.Count(vote => vote.Ballot == Ballot.Aye);
        var noes = votes.Length - ayes;

        // Totals that were typed without names are shown until the names have caught up with them.
        var lastCount = reports.FindLast(entry => entry.Moment.Ayes is not null);
        if (lastCount is { Votes.IsEmpty: true, Moment: var totals })
        {
            var areNamesBehind = ayes < totals.Ayes || noes < totals.Noes;
            if (areNamesBehind)
                return new OpenRoll(totals.Ayes!.Value, totals.Noes!.Value, Votes: [], isOnCall, lastCount.IsConfirmed);
        }

        var areAllMarksByStaff = bill.Marks.All(mark => mark.IsByStaff || mark.Round != bill.Round);
        var isConfirmed = reports[^1].IsConfirmed && areAllMarksByStaff;
        return new OpenRoll(ayes, noes, votes, isOnCall, isConfirmed);
    }

    /// <summary>The reports of the bill's latest roll, without those that were taken back.</summary>
    internal static List<HearingReport> Reports(BillHeard bill) =>
    [
        .. from entry in bill.Reports
           where entry is { TakenBackBy: null, Moment.Kind: MomentKind.RollOpened or MomentKind.VotesSoFar or MomentKind.OnCall }
           where entry.Number > bill.Round
           select entry,
    ];
}
