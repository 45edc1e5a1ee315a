using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>All that one person can do in a meeting under way, in order or not, and the menus that list it.</summary>
internal static class ActionTable
{
    public const string Motions = "Motions", Votes = "Votes", Speaking = "Speaking", Items = "Agenda items";

    public static MeetingAction Other { get; } = new("Other actions") { Lists = All };

    public static MeetingAction Speak { get; } = new("Ask to speak") { Lists = SpeakerActions.Own };

    public static MeetingAction MakeMotion { get; } = new("Move") { Lists = MotionActions.Of };

    public static MeetingAction More { get; } = new("More") { Lists = room => All(room).Where(action => action.Group != Motions) };

    public static IEnumerable<MeetingAction> All(Room room) =>
    [
        .. Under(Motions, MotionActions.Of(room)), .. Under(Votes, VoteActions.Of(room)), .. Under(Speaking, SpeakerActions.Of(room)),
        .. Under(Items, ItemActions.Of(room)), .. Under("Election", ElectionActions.Of(room)), .. Under("Attendance", SeatActions.Of(room)),
        .. Under("Meeting", SessionActions.Of(room)),
    ];

    /// <summary>An act of whoever presides.</summary>
    public static MeetingAction OfChair(Room room, Act act, string name, MeetingCommand? command = null) =>
        new(name, command) { Against = room.Validate(act), Move = Move.Of(act) };

    /// <summary>A member's own act. Where chair or clerk enter it, the form first asks who said it.</summary>
    public static MeetingAction OfMember(
        this MeetingAction action, Room room, ActionField[] fields, Func<MemberId, Answers, MeetingCommand> command)
    {
        if (!room.Role.CanEnterForMembers)
            return action.Asking([.. fields], answers => command(room.Mine!.Holder, answers));
        var who = new ActionField("Which member", FieldKind.Member);
        return action.Asking([who, .. fields], answers => command(answers.Seat(who), answers));
    }

    /// <summary>The chair's ruling that lets a barred action pass; null where she can't make one.</summary>
    public static MeetingAction? Ruling(Room room, MeetingAction barred)
    {
        if (barred is not { Against: { Yields: true } against, Move: { } move })
            return null;
        if (room is not { Role.CanTakeChairsSteps: true, Session: { Phase: Phase.InSession, Vote: null, Business.Point: null } })
            return null;

        var reason = ActionField.Reason("Reason for the ruling");
        return new MeetingAction($"Rule it in order: {barred.Name}")
        {
            Note = $"{against.Sentence} You can allow it once. Your ruling is recorded and can be appealed.",
            Button = "Rule it in order",
            Done = "It is in order by your ruling.",
            Subject = room.Session.Top?.Motion,
        }.Asking([reason], answers => new MeetingCommand.RuleInOrder(move, answers[reason]));
    }

    /// <summary>Those that have all the typed words in their name, heading or keywords.</summary>
    public static IEnumerable<MeetingAction> Matching(IEnumerable<MeetingAction> actions, string typed)
    {
        var words = SearchText.Words(typed);
        return actions.Where(action => words.Length == 0 || SearchText.Holds($"{action.Name} {action.Group} {action.Keywords}", words));
    }

    private static IEnumerable<MeetingAction> Under(string group, IEnumerable<MeetingAction> actions) =>
        actions.Select(action => action with { Group = group });
}
