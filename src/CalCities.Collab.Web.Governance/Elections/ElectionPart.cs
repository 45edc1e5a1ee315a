using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Elections;

/// <summary>A part of an election's page that sends commands. The page watches the election and hands it down.</summary>
public abstract class ElectionPart : ScriptComponent
{
    [Parameter, EditorRequired] public required ElectionRoom Room { get; set; }

    protected Sending Sending { get; } = new();

    protected Election Election => Room.Election;

    protected ElectionPlan Plan => Room.Election.Plan!;

    protected Task<bool> Send(ElectionCommand command, string done) => Sending.Send(command, Room.Execute, done);
}

/// <summary>An election as one viewer sees it now, and the way to act in it.</summary>
public sealed record ElectionRoom(ElectionId Id, Election Election, Viewer Viewer, Func<CommandId, ElectionCommand, Task<Outcome>> Execute)
{
    /// <summary>Null until it has loaded.</summary>
    public GroupView? Group { get; init; }

    /// <summary>Of the meeting in which it is held.</summary>
    public ImmutableList<HandedVote> HandedVotes { get; init; } = [];

    /// <summary>The meeting in which it is held has adjourned.</summary>
    public bool IsMeetingOver { get; init; }

    /// <summary>They could run it if they weren't a candidate.</summary>
    public bool MayPlan => ElectionRights.MayPlan(Viewer.Member, Viewer.Profile, Election.Plan!.Group, Group?.Officers() ?? []);

    public bool MayRun => ElectionRights.MayRun(Viewer.Member, Viewer.Profile, Election, Group?.Officers() ?? []);

    public bool MayInspect => ElectionRights.MayInspect(Viewer.Member, Viewer.Profile, Election);

    public string Address => $"/elections/{Id}";

    /// <summary>Someone else has asked to void the closed round, and the viewer can be the second person.</summary>
    public bool MayAgreeToVoid => Election.Current?.VoidRequest is { } request && request.Member != Viewer.Member
        && (MayRun || ElectionRights.MaySecondVoid(Viewer.Member, Election));

    /// <summary>The viewer may have a step to take. Inspectors of a secret election have a page of their own for all but a lot.</summary>
    public bool HasDesk => Election.Report is null && (MayRun || MayAgreeToVoid || (MayInspect && (!Election.Plan!.IsSecret || IsLotDue)));

    /// <summary>Winners, and candidates while it lasts, who have no voting seat in the group any more.</summary>
    public IEnumerable<Nominee> Departed =>
        from nominee in Election.Nominees
        where nominee.State == NomineeState.Elected || (nominee.State == NomineeState.Accepted && Election.Report is null)
        where Group is not null && Group.Seats.GetValueOrDefault(nominee.Member.Value) is not { Counts: true }
        select nominee;

    private bool IsLotDue =>
        Election.Current is { State: RoundState.Closed } round && ResultRules.Validate(Election, round) == ElectionRefusals.LotDue;

    /// <summary>The form that corrects the plan.</summary>
    public string PlanAddress => $"/groups/{Election.Plan!.Group}/election?edit={Id}";

    public bool MayHoldKey => ElectionRights.MayHoldKey(Viewer.Member, Viewer.Profile, Election.Plan!);

    /// <param name="meeting">Null without one, and until it has loaded.</param>
    public ElectionRoom HeldIn(MeetingView? meeting) => this with
    {
        IsMeetingOver = meeting?.State is Meeting.Adjourned,
        HandedVotes = HandedVote.In(meeting?.Session?.Roll),
    };

    /// <summary>Whose vote the viewer casts in a round.</summary>
    public string? ElectorIn(VotingRound round) =>
        ElectionRights.ElectorOf(Viewer.Member, Viewer.Profile, Election.Plan!, HandedVotes, round);
}
