using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <summary>Checks that the ayes and noes in a report are possible, and that they agree with its result.</summary>
internal static class VoteTotalRules
{
    /// <summary>The largest committee, Assembly Budget, has about 30 members.</summary>
    private const int MaxCommitteeSeats = 40;

    /// <param name="committee">Null if the committee's members aren't known.</param>
    public static Refusal? Validate(Moment moment, HearingId hearing, HearingMembers? committee)
    {
        var hasTotals = moment.Ayes is not null || moment.Noes is not null;
        var needsTotals = moment.Kind == MomentKind.VotesSoFar;
        if (!hasTotals && !needsTotals)
            return null;
        if (moment is not { Ayes: { } ayes, Noes: { } noes } || !IsPossibleTotal(ayes) || !IsPossibleTotal(noes))
            return HearingRefusals.BadTotals;

        var seats = CountSeats(hearing, committee);
        if (ayes + noes > seats)
            return HearingRefusals.TooManyVotes(seats);
        if (moment.Kind == MomentKind.Passed && ayes <= noes)
            return HearingRefusals.TooFewAyes;
        if (committee is null)
            return null;
        if (moment.Kind == MomentKind.Passed && ayes < committee.AyesToPass)
            return HearingRefusals.NoMajority(committee.AyesToPass, seats);

        // The hub's list may lack a vacant seat, which can raise the majority by one. So a failure gets a margin of one aye.
        var ayesThatSurelyPass = committee.AyesToPass + 1;
        if (moment.Kind == MomentKind.Failed && ayes >= ayesThatSurelyPass)
            return HearingRefusals.EnoughAyes(committee.AyesToPass);
        return null;
    }

    private static bool IsPossibleTotal(int votes) => votes is >= 0 and <= HearingDecider.MaxVotes;

    private static int CountSeats(HearingId hearing, HearingMembers? committee)
    {
        if (hearing.IsFloor)
            return District.SeatsIn(Enum.Parse<Chamber>(hearing.House));
        return committee?.Seats ?? MaxCommitteeSeats;
    }
}
