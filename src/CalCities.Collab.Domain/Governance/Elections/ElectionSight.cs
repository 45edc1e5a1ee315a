using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Elections;

/// <summary>
/// Every member sees an election, how many have voted, and its result. Before the close nobody sees another's ballot, and those of a round
/// that was voided while open are never shown. After the close the group's members and those who run it see who voted how.
/// Whose an encrypted ballot is, only its voter ever sees.
/// </summary>
public sealed class ElectionSight : ISight<Election, ElectionEvent>
{
    public static Election? For(Viewer viewer, Election view) =>
        view.Plan is { } plan ? view with { Rounds = [.. view.Rounds.Select(round => For(viewer, plan, round))] } : null;

    public static Recorded<ElectionEvent>? For(Viewer viewer, Election view, Recorded<ElectionEvent> recorded) => recorded.Event switch
    {
        _ when recorded.Actor.Member == viewer.Member => recorded,
        ElectionEvent.BallotCast ballot when !ShowsNames(viewer, view.Plan!, view.Rounds[ballot.Round - 1]) => null,
        ElectionEvent.SecretBallotCast => null,
        _ => recorded,
    };

    private static VotingRound For(Viewer viewer, ElectionPlan plan, VotingRound round)
    {
        if (ShowsNames(viewer, plan, round))
            return round;
        var own = ElectionRights.ElectorOf(viewer.Member, viewer.Standing, plan) ?? "";
        return round with
        {
            Ballots = Only(own, round.Ballots),
            Secret = round.Secret is { } secret ? secret with { Ballots = Only(own, secret.Ballots) } : null,
            Waiting = ElectionRights.MayRun(viewer.Standing, plan.Group) ? round.Waiting : round.Waiting.Clear(),
        };
    }

    private static ImmutableSortedDictionary<string, T> Only<T>(string elector, ImmutableSortedDictionary<string, T> ballots) =>
        ballots.TryGetValue(elector, out var ballot) ? ballots.Clear().Add(elector, ballot) : ballots.Clear();

    private static bool ShowsNames(Viewer viewer, ElectionPlan plan, VotingRound round) =>
        !round.Piles.IsEmpty && (viewer.Standing.RoleIn(plan.Group) is not null || ElectionRights.MayRun(viewer.Standing, plan.Group));
}
