using System.Text.Json.Serialization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Cities;

/// <summary>Everything that can be asked of a city.</summary>
public closed record CityCommand : ICommand
{
    /// <inheritdoc cref="GroupCommand.Replaces"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Replaces { get; init; }

    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Designate c =>
        [
            GroupId.Assembly.Stream,
            .. c.All.Select(member => member.Stream).Where(stream => stream.IsWellFormed()).Distinct().Take(CityDecider.MaxAlternates + 1),
        ],
        Move c when c.Division.Stream.IsWellFormed() => [c.Division.Stream],
        _ => [],
    };

    [Kind("cities.register")]
    public sealed record Register(string Name, string County, GroupId Division) : CityCommand;

    [Kind("cities.rename")]
    public sealed record Rename(string Name) : CityCommand;

    /// <summary>Moves it to another regional division.</summary>
    [Kind("cities.move")]
    public sealed record Move(GroupId Division) : CityCommand;

    /// <summary>It is a member of the league from this day on.</summary>
    [Kind("cities.admit")]
    public sealed record Admit(DateOnly From) : CityCommand;

    /// <summary>It is a member no longer from this day on.</summary>
    [Kind("cities.withdraw")]
    public sealed record Withdraw(DateOnly From) : CityCommand;

    /// <summary>Its council ("council") or a commission has so many seats.</summary>
    [Kind("cities.size-body")]
    public sealed record SizeBody(string Body, int Size) : CityCommand;

    /// <summary>Its voting delegate and alternates in the General Assembly, by action of its council on a day (bylaws; docs/domain/league.md).</summary>
    [Kind("cities.designate")]
    public sealed record Designate(MemberId Delegate, ImmutableArray<MemberId> Alternates, DateOnly CouncilActedOn) : CityCommand
    {
        internal ImmutableArray<MemberId> All => [Delegate, .. Alternates.IsDefault ? [] : Alternates];
    }
}
