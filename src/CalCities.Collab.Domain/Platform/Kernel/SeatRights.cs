using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Members;

namespace CalCities.Collab.Kernel;

/// <summary>Who may know of a seat that a caucus or its holder has hidden.</summary>
public sealed class SeatRights : IRights
{
    private const ActorKinds Seated = ActorKinds.Member | ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.AlternateUnseated
        | ActorKinds.AlternateSeated | ActorKinds.Partner | ActorKinds.GuestSpeaker | ActorKinds.Delegate;

    /// <summary>Admins fill seats, import rosters and merge accounts.</summary>
    private static readonly Right SeeHidden = new("a caucus's hidden seats, and its meetings' rolls",
        Seated | ActorKinds.CommitteeClerk | ActorKinds.Staff | ActorKinds.Admin | ActorKinds.ApiToken, KernelRefusals.NoStanding,
        "see group");

    public static ImmutableArray<Right> Rows { get; } = [SeeHidden];

    public static bool MaySeeHidden(Standing standing, GroupId group) => SeeHidden.Allows(standing.To(group));

    /// <summary>
    /// For a sight that knows a group only by its id. The bodies that make the league's policy are known by theirs, and any other group
    /// may be a caucus.
    /// </summary>
    public static bool SurelySeesAll(Standing standing, GroupId group) => !group.KeepsOwnRecord() || MaySeeHidden(standing, group);
}
