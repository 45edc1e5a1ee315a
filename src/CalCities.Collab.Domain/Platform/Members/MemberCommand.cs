using System.Text.Json.Serialization;
using CalCities.Collab.Applications;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Members;

/// <summary>Everything that can be asked of a member's account.</summary>
public closed record MemberCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this is MergeInto { Into.Stream: var into } && into.IsWellFormed() ? [into] : [];

    [Kind("members.join")]
    public sealed record Join(string Office, string? City, Duty Duty) : MemberCommand
    {
        /// <summary>The city's id where its name doesn't tell it; see <see cref="Profile.HomeId"/>.</summary>
        [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull)]
        public CityId? HomeId { get; init; }
    }

    /// <summary>Says anew who the person is: what they are called (null: by office alone), office, city and duty.</summary>
    [Kind("members.describe")]
    public sealed record Describe(string? Name, string Office, string? City, Duty Duty) : MemberCommand
    {
        /// <summary>The city's id where its name doesn't tell it; see <see cref="Profile.HomeId"/>.</summary>
        [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull)]
        public CityId? HomeId { get; init; }

        /// <summary>
        /// Whether the person stays on their council or commission. Left out, a new city or a staff office ends the seat, another title
        /// on the same council keeps it, and a new office that says neither is refused.
        /// </summary>
        [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull)]
        public bool? KeepsBody { get; init; }
    }

    /// <summary>The person sits on this council or commission at home.</summary>
    [Kind("members.sit")]
    public sealed record Sit(LocalBody Body) : MemberCommand;

    /// <summary>The person sits on no council or commission any more.</summary>
    [Kind("members.rise")]
    public sealed record Rise : MemberCommand;

    /// <summary>Suspends the account until it is reinstated: nothing is read or done with it.</summary>
    [Kind("members.suspend")]
    public sealed record Suspend(string Reason) : MemberCommand;

    [Kind("members.reinstate")]
    public sealed record Reinstate : MemberCommand;

    /// <summary>
    /// Suspends the account and ends its council seat. Policies then end what the person holds in the groups, elections and rounds
    /// named, and in every group where the account has a seat. It can be sent again for anything that is left.
    /// </summary>
    [Kind("members.leave-office")]
    public sealed record LeaveOffice(ImmutableArray<GroupId> Groups, ImmutableArray<ElectionId> Elections, ImmutableArray<RoundId> Rounds)
        : MemberCommand
    {
        /// <summary>The legislative sessions, by their years, in which they are the lead lobbyist of a bill.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Sessions { get; init; }
    }

    /// <summary>Takes back a mistaken <see cref="LeaveOffice"/>. Each group gives back the seats that are still free.</summary>
    [Kind("members.undo-leaving")]
    public sealed record UndoLeaving : MemberCommand;

    /// <summary>Suspends a person's second account, whose address then leads to the other. Reinstating it undoes that.</summary>
    [Kind("members.merge-into")]
    public sealed record MergeInto(MemberId Into) : MemberCommand;

    /// <summary>Takes note of a seat that a group has filled; only the policy that follows the group's log may say so.</summary>
    [Kind("members.take-seat")]
    public sealed record TakeSeat(GroupId Group, Role Role) : MemberCommand;

    /// <summary>Takes note of a seat that a group has vacated.</summary>
    [Kind("members.leave-seat")]
    public sealed record LeaveSeat(GroupId Group) : MemberCommand;

    /// <summary>Takes note that a group has made them its secretary, or someone else.</summary>
    [Kind("members.set-secretary")]
    public sealed record SetSecretary(GroupId Group, bool IsSecretary) : MemberCommand;
}
