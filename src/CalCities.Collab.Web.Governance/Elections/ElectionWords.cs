using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

/// <summary>Elections in plain words.</summary>
internal static class ElectionWords
{
    public static string Of(ElectionMethod method) => method switch
    {
        ElectionMethod.Majority => "Majority, voting again until someone has one",
        ElectionMethod.Plurality => "Plurality: the most votes win",
        ElectionMethod.TopTwo => "Majority, or a runoff between the top two",
        ElectionMethod.Approval => "Approval: vote for as many as you like",
        ElectionMethod.InstantRunoff => "Instant runoff, with ranked ballots",
        _ => "Single transferable vote (Scottish rules), with ranked ballots",
    };

    public static string Of(ElectionStage stage) => stage switch
    {
        ElectionStage.Voting => "Voting is open",
        ElectionStage.Counted => "Voting has closed",
        ElectionStage.Ended => "Ended",
        _ => "Voting isn’t open",
    };

    public static string Of(NomineeState state) => state switch
    {
        NomineeState.Accepted => "Candidate",
        NomineeState.Withdrawn => "Withdrew",
        NomineeState.Elected => "Elected",
        _ => "Hasn’t answered",
    };

    public static string Of(ElectionEvent.VoidRequested request) =>
        $"{request.By.DisplayName} asked to void this round: “{request.Reason}”";

    public static string Of(SecondVote second) =>
        $"{(second.IsRunoff ? "" : "This is a second vote. ")}Everyone who could vote in the earlier one still can, unless they left the "
        + $"meeting by their own press. It can’t close before {California.Time(second.Until)} unless they have all voted.";

    /// <summary>What to ask before closing a round; null if nobody is missing.</summary>
    public static string? Missing(int missing, int voters) => missing <= 0
        ? null
        : FormattableString.Invariant($"{missing} of {voters} {(missing == 1 ? "hasn’t" : "haven’t")} voted. Close without them?");

    /// <summary>"President", "Director, 3 seats".</summary>
    public static string Of(Office office, int seats) =>
        seats == 1 ? office.Title : FormattableString.Invariant($"{office.Title}, {seats} seats");

    public static string Of(Election election, Race race) =>
        election.Plan!.Question is null ? Of(election.OfficeOf(race.Office), race.Seats) : "Your answer";

    public static string Instruction(Race race) => race switch
    {
        _ when IsRanked(race) => "Rank as many as you like. A later choice never hurts an earlier one.",
        { Method: ElectionMethod.Approval } => "Mark all whom you approve.",
        { Seats: 1 } => "Mark one.",
        _ => FormattableString.Invariant($"Mark up to {race.Seats}."),
    };

    /// <summary>What tells one printed sheet from another: the public key's last digits. inspector.js prints the same.</summary>
    public static string NumberOf(InspectorKey key) => key.PublicKey[^4..];

    public static bool IsRanked(Race race) => IsRanked(race.Method);

    public static bool IsRanked(ElectionMethod method) => method is ElectionMethod.InstantRunoff or ElectionMethod.Stv;

    /// <summary>One race of a ballot.</summary>
    public static string Of(Election election, IReadOnlyCollection<int> marks) =>
        marks.Count == 0 ? "blank" : string.Join(IsRanked(election.Plan!.Method) ? ", then " : "; ", marks.Select(election.NameOf));
}
