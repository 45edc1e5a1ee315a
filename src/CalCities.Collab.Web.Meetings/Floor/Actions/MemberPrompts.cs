namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>The few actions that stand under the item on a member's page, because the meeting is asking for them now.</summary>
internal static class MemberPrompts
{
    public static IEnumerable<MeetingAction> Of(Room room)
    {
        if (room is not { Role.HasStage: false, Mine.IsPresent: true, Session: { Phase: Phase.InSession, Vote: null } session }
            || room.IsRecused)
            return [];

        var business = session.Business;
        var asksConflicts = business is { AsksRecusals: true, IsForAction: true } && !session.Rules.IsInformal;
        MeetingAction?[] asked =
        [
            MotionActions.Second(room).IfInOrder,
            asksConflicts ? ItemActions.Recuse(room) : null,
            business.IsOnCalendar ? ItemActions.Pull(room) : null,
            .. business is { Election: { } election, Leeway.TakesNominations: true } ? OfElection(room, election) : [],
        ];
        return asked.OfType<MeetingAction>();
    }

    /// <summary>A nominee is asked for her answer, and anyone else for a name.</summary>
    private static IEnumerable<MeetingAction?> OfElection(Room room, FloorElection election) =>
        election.Find(room.Me) is { State: Elections.NomineeState.Nominated }
            ? [.. ElectionActions.Answers(room, election)]
            : [ElectionActions.Nominate(room, election)];
}
