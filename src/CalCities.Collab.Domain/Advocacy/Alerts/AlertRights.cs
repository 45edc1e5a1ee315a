using CalCities.Collab.Groups;

namespace CalCities.Collab.Alerts;

/// <summary>Who may do what with action alerts: staff ask, whoever is asked answers for themselves, and only staff see who answered what.</summary>
public sealed class AlertRights : IRights
{
    public static readonly Right Call =
        new("any", ActorKinds.Staff, AlertRefusals.OnlyStaff, "alerts.call", "alerts.reword", "alerts.set-deadline", "alerts.withdraw")
        { Never = ActorKinds.Admin | ActorKinds.Follower };

    public static readonly Right Answer =
        new("one was asked", ActorKinds.Oneself, AlertRefusals.NotAsked, "alerts.answer", "alerts.take-back-answer", "alerts.report-call",
            "alerts.take-back-call");

    public static readonly Right Review = new("any", ActorKinds.Rule, AlertRefusals.OnlyTheHub, "alerts.review", "alerts.note-vote");

    public static readonly Right See = new("any", ActorKinds.Staff | ActorKinds.Oneself | ActorKinds.ApiToken, AlertRefusals.NotAsked, "see alert");

    public static ImmutableArray<Right> Rows { get; } = [Call, Answer, Review, See];

    public static bool MayCall(Profile profile) => Call.Allows(Relations.Of(profile));

    /// <summary>Whether they may see which of a division's cities have written or called.</summary>
    public static bool MaySeeCoverage(Profile profile, GroupId division) =>
        MayCall(profile) || profile.RoleIn(division) is Role.Chair or Role.ViceChair;

    internal static ActorKinds To(Profile profile, MemberId member, IEnumerable<Alert> alerts) =>
        Relations.Of(profile) | (alerts.Any(alert => alert.Asks(member)) ? ActorKinds.Oneself : ActorKinds.Nobody);
}
