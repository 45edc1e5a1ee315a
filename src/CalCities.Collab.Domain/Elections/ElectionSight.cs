using CalCities.Collab.Kernel;

namespace CalCities.Collab.Elections;

/// <summary>
/// Every member sees an election, how many have voted, and its result. Before the close nobody sees another's ballot, and those of a round
/// that was voided while open are never shown. After the close the group's members and those who run it see who voted how.
/// </summary>
public sealed class ElectionSight : ISight<Election, ElectionEvent>
{
    public static string StreamType => "election";

    public static Election? For(Viewer viewer, Election view) =>
        view.Plan is { } plan ? view with { Rounds = [.. view.Rounds.Select(round => For(viewer, plan, round))] } : null;

    public static Recorded<ElectionEvent>? For(Viewer viewer, Election view, Recorded<ElectionEvent> recorded) =>
        recorded.Event is not ElectionEvent.BallotCast ballot || recorded.Actor.Member == viewer.Member
        || ShowsNames(viewer, view.Plan!, view.Rounds[ballot.Round - 1])
            ? recorded
            : null;

    private static VotingRound For(Viewer viewer, ElectionPlan plan, VotingRound round)
    {
        if (ShowsNames(viewer, plan, round))
            return round;
        var own = ElectionRights.ElectorOf(viewer.Member, viewer.Standing, plan) ?? "";
        return round with
        {
            Ballots = round.Ballots.TryGetValue(own, out var ballot) ? round.Ballots.Clear().Add(own, ballot) : round.Ballots.Clear(),
            Waiting = ElectionRights.MayRun(viewer.Standing, plan.Group) ? round.Waiting : round.Waiting.Clear(),
        };
    }

    private static bool ShowsNames(Viewer viewer, ElectionPlan plan, VotingRound round) =>
        !round.Piles.IsEmpty && (viewer.Standing.RoleIn(plan.Group) is not null || ElectionRights.MayRun(viewer.Standing, plan.Group));
}
