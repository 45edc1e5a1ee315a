using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>A legislator's vote as a reporter entered it. Round tells a bill's roll calls apart when the bill is reconsidered.</summary>
public sealed record RollMark(int Round, MemberVote Vote, bool IsByStaff)
{
    /// <summary>The ayes and noes of the bill's latest roll.</summary>
    public static ImmutableArray<MemberVote> VotesOn(BillHeard bill) =>
        [.. bill.Marks.Where(mark => mark.Round == bill.Round).Select(mark => mark.Vote)];

    internal static bool HasResultOrOpenRoll(BillHeard bill) => bill.HasReportedResult || OpenRoll.Reports(bill).Count > 0;

    /// <summary>Removes the votes of the bill's latest roll call. Only staff can remove the votes that staff entered.</summary>
    internal static BillHeard WithoutVotesOfRoll(BillHeard bill, bool isRemovedByStaff)
    {
        var remaining = bill.Marks.RemoveAll(mark => mark.Round == bill.Round && (isRemovedByStaff || !mark.IsByStaff));
        return bill with { Marks = remaining };
    }

    /// <summary>A mark replaces the same legislator's earlier one in the same roll.</summary>
    internal bool Replaces(RollMark other)
    {
        if (Round != other.Round || Vote.Legislator != other.Vote.Legislator)
            return false;

        // Legislators whom the Legislature's extract doesn't have yet can be told apart only by name.
        return Vote.Legislator is not null || Vote.Name == other.Vote.Name;
    }

    /// <summary>Replaces the legislator's earlier mark with this one. A mark of "not voting" only removes the earlier mark.</summary>
    internal BillHeard ApplyTo(BillHeard bill)
    {
        var marks = bill.Marks.RemoveAll(Replaces);
        if (Vote.Ballot != Ballot.NotVoting)
            marks = marks.Add(this);
        return bill with { Marks = marks };
    }
}
