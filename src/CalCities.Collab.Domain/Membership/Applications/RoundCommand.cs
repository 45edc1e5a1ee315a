using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Applications;

/// <summary>Everything that can be asked of a round. By: the desk on which the officer saw the application.</summary>
public closed record RoundCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Open c => [.. c.Plan.Groups.Select(group => group.Stream)],
        Apply c => [c.City.Stream, .. c.Choices.Concat(c.Through).Select(group => group.Stream)],
        AskToJoin c => [c.City.Stream, c.Group.Stream],
        UndoApproval c => [c.Group.Stream],
        _ => [],
    };

    [Kind("applications.open")]
    public sealed record Open(RoundPlan Plan) : RoundCommand;

    [Kind("applications.move-deadline")]
    public sealed record MoveDeadline(DateOnly LastDay) : RoundCommand;

    /// <summary>Choices: the first first. Through: the applicant's division, department and caucus, or their coastal region.</summary>
    [Kind("applications.apply")]
    public sealed record Apply(CityId City, ImmutableArray<GroupId> Choices, ImmutableArray<GroupId> Through, string Brings, bool HasServed)
        : RoundCommand;

    /// <summary>An official of this city asks to join a caucus. Sent to <see cref="RoundId.ToJoin"/>.</summary>
    [Kind("applications.ask-to-join")]
    public sealed record AskToJoin(GroupId Group, CityId City) : RoundCommand;

    /// <summary>Declines a request to join that was approved by mistake, which ends the seat.</summary>
    [Kind("applications.undo-approval")]
    public sealed record UndoApproval(MemberId Member, GroupId Group) : RoundCommand;

    [Kind("applications.withdraw")]
    public sealed record Withdraw : RoundCommand;

    /// <summary>Withdraws the application of someone who has left office. By the hub's rule alone.</summary>
    [Kind("applications.withdraw-departed")]
    public sealed record WithdrawDeparted(MemberId Member) : RoundCommand;

    /// <summary>This desk does not appoint them: the next gets the application, and after the last they are not placed.</summary>
    [Kind("applications.pass")]
    public sealed record Pass(MemberId Member, Appointer By) : RoundCommand;

    [Kind("applications.appoint")]
    public sealed record Appoint(MemberId Member, Appointer By, Offer Offer) : RoundCommand;

    /// <summary>The group's answer to an appointment: why it gave no seat, or null when it gave one.</summary>
    [Kind("applications.settle")]
    public sealed record Settle(MemberId Member, string? Hindrance) : RoundCommand;

    /// <summary>Whoever still waits is not placed.</summary>
    [Kind("applications.finish")]
    public sealed record Finish : RoundCommand;
}
