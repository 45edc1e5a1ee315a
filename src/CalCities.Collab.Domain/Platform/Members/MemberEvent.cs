using System.Text.Json.Serialization;
using CalCities.Collab.Applications;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Members;

/// <summary>Everything that can have happened to a member's account. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record MemberEvent
{
    [Kind("members.joined.v1")]
    public sealed record Joined(string Office, string? City, Duty Duty) : MemberEvent
    {
        /// <summary>The city's id where its name doesn't tell it; see <see cref="Profile.HomeId"/>.</summary>
        [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull)]
        public CityId? HomeId { get; init; }
    }

    [Kind("members.described.v1")]
    public sealed record Described(string? Name, string Office, string? City, Duty Duty) : MemberEvent
    {
        /// <summary>The city's id where its name doesn't tell it; see <see cref="Profile.HomeId"/>.</summary>
        [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull)]
        public CityId? HomeId { get; init; }
    }

    [Kind("members.sits.v1")]
    public sealed record Sits(LocalBody Body) : MemberEvent;

    [Kind("members.rose.v1")]
    public sealed record Rose : MemberEvent;

    [Kind("members.suspended.v1")]
    public sealed record Suspended(string Reason) : MemberEvent;

    [Kind("members.reinstated.v1")]
    public sealed record Reinstated : MemberEvent;

    /// <param name="Body">The council or commission whose seat ended with it.</param>
    /// <param name="WasSuspended">The account was already suspended.</param>
    [Kind("members.left-office.v1")]
    public sealed record LeftOffice(
        ImmutableArray<GroupId> Groups, ImmutableArray<ElectionId> Elections, ImmutableArray<RoundId> Rounds, LocalBody? Body,
        bool WasSuspended) : MemberEvent
    {
        /// <inheritdoc cref="MemberCommand.LeaveOffice.Sessions"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Sessions { get; init; }
    }

    [Kind("members.leaving-undone.v1")]
    public sealed record LeavingUndone(string DisplayName, ImmutableArray<GroupId> Groups) : MemberEvent
    {
        /// <inheritdoc cref="MemberCommand.LeaveOffice.Sessions"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Sessions { get; init; }
    }

    [Kind("members.merged.v1")]
    public sealed record Merged(MemberId Into) : MemberEvent;

    [Kind("members.seated.v1")]
    public sealed record Seated(GroupId Group, Role Role) : MemberEvent;

    [Kind("members.unseated.v1")]
    public sealed record Unseated(GroupId Group) : MemberEvent;

    [Kind("members.secretary-set.v1")]
    public sealed record SecretarySet(GroupId Group, bool IsSecretary) : MemberEvent;
}
