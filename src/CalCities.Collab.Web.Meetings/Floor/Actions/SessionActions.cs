using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>The meeting as a whole: who presides, breaks, the end, and the record.</summary>
internal static class SessionActions
{
    public static IEnumerable<MeetingAction> Of(Room room)
    {
        var session = room.Session!;
        List<MeetingAction?> actions = [];
        if (room.Role.CanTakeChairsSteps)
            actions.AddRange([session.Phase == Phase.InRecess ? Resume(room) : Recess(room), ClosedSession(room), Adjourn(room)]);
        actions.AddRange([TakeTheChair(room), .. room.Role.CanTakeChairsSteps ? Handovers(room) : [], NameProTem(room)]);
        if (room.Role.CanTakeChairsSteps && OfficerHandover.IsDue(session))
            actions.Add(ElectionActions.HandOver);
        if (room.Role.CanKeepRoll)
            actions.AddRange([room.Role.HasStage ? null : Undo(room), CloseRoll(room), InformalRules(room)]);
        if ((room.Role.CanKeepRoll || room.Plan.LateRecord is not null) && !room.View.Meeting.IsPractice)
            actions.Add(new("Corrections") { Panel = Panel.Corrections, Keywords = "mistake wrong correct the record paper undo" });
        if (room.Role.HasStage && !session.Results.IsEmpty)
            actions.Add(Results);
        if (room.Role.HasStage)
            actions.Add(MinutesSoFar);
        return actions.OfType<MeetingAction>();
    }

    public static MeetingAction Results { get; } = new("Results") { Panel = Panel.Results, Keywords = "votes receipt" };

    public static MeetingAction MinutesSoFar { get; } =
        new("Minutes so far") { Panel = Panel.Record, Keywords = "record log staff present" };

    /// <summary>Null unless the last step was this person's and can still be undone.</summary>
    public static MeetingAction? Undo(Room room) =>
        room.Role.CanKeepRoll && room.View.LastStep is { } last && last.By == room.Me && !(last.Until < room.Now)
            ? new($"Undo {last.Name}", new MeetingCommand.Undo(last.Line)) { Done = $"You undid {last.Name}." }
            : null;

    public static MeetingAction Recess(Room room) =>
        ActionTable.OfChair(room, Act.Recess, "Recess", new MeetingCommand.Recess()) with { Keywords = "break" };

    public static MeetingAction Resume(Room room)
    {
        if (room.Session!.Business.ClosedSessionOn is null)
            return ActionTable.OfChair(room, Act.Resume, "Resume", new MeetingCommand.Resume());
        var report = ActionField.Words("Report, such as “No reportable action”", ChairRefusals.NoReport);
        return new MeetingAction("End the closed session") { Button = "Return to open session" }
            .Asking([report], answers => new MeetingCommand.Resume { Report = answers[report] });
    }

    public static MeetingAction Adjourn(Room room) => ActionTable.OfChair(room, Act.Adjourn, "Adjourn", new MeetingCommand.Adjourn()) with
    {
        Note = $"This ends the meeting.{Undecided(room.View)}{Elections(room)}{NewOfficers(room)}",
        Button = "Yes, adjourn",
        Keywords = "end",
    };

    /// <summary>The clerk or a secretary enters who takes the chair.</summary>
    public static IEnumerable<MeetingAction> Handovers(Room room) =>
        from member in room.CouldPreside
        where MeetingRights.MayCorrect(room.Me, room.Profile, room.Plan.Group, room.Session) && !room.Session!.IsCandidate(member)
        select new MeetingAction($"{room.NameOfMember(member)} takes the chair", new MeetingCommand.TakeTheChair { Officer = member });

    /// <summary>The General Assembly's president has no seat on its roll, so the hub can't tell whether they are there.</summary>
    public static MeetingAction? NameProTem(Room room)
    {
        if (!MeetingRights.MayNameProTem(room.Profile, room.Plan.Group) || room.Session!.IsLed || !room.Session.Taking.Any())
            return null;
        var who = new ActionField("The members chose", FieldKind.Member);
        return new MeetingAction("Name a member to preside")
        {
            Note = room.Plan.Group == GroupId.Assembly
                ? "Do this only if the president is away. The delegate whom the others choose presides until the president takes the chair."
                : "Ask the members to choose one of them. That member presides until the chair or vice chair takes over.",
            Button = "Enter who presides",
            Keywords = "pro tem chair",
        }.Asking([who], answers => new MeetingCommand.NameProTem(answers.Seat(who)));
    }

    /// <summary>Rules are taken when the roll is opened, so they can change only before the call to order.</summary>
    public static MeetingAction? InformalRules(Room room) =>
        room is { Session.Phase: Phase.RollOpen, View.Meeting.IsPractice: false }
        && InformalSetting.IsOffered(room.Profile, room.Plan.Group)
            ? new("Formal or informal rules") { Panel = Panel.InformalRules }
            : null;

    private static MeetingAction? TakeTheChair(Room room) =>
        room is { Role.CanPreside: true, Role.Kind: not RoleKind.Presiding, Session.Phase: not Phase.RollOpen }
            && room.Offered?.Holder != room.Me
            ? new("Take the chair", new MeetingCommand.TakeTheChair())
            : null;

    private static MeetingAction? ClosedSession(Room room)
    {
        var session = room.Session!;
        if (session.Business.ClosedSessionOn is not null)
            return null;
        var subject = ActionField.Words("Its subject, as announced to everyone", ChairRefusals.NoClosedSubject);
        var closed = session.Phase == Phase.InRecess ? new("Closed session") : ActionTable.OfChair(room, Act.Recess, "Closed session");
        return (closed with { Note = "The hub records only its subject and its report.", Button = "Go into closed session" })
            .Asking([subject], answers => new MeetingCommand.Recess { ClosedSessionOn = answers[subject] });
    }

    private static MeetingAction? CloseRoll(Room room)
    {
        if (room.View.State is not Meeting.Sitting { HasDoneBusiness: false, Session.Attending: var present })
            return null;
        var again = present == 0 ? "" : $" {Plural.Of(present, "member")} will have to check in again.";
        return new("Close the roll again", new MeetingCommand.CloseRoll())
        {
            Note = $"No business has been done, so you can undo the opening. The meeting keeps its date and its agenda.{again}",
            Button = "Yes, close the roll",
            Keywords = "opened by mistake too early",
        };
    }

    private static string Undecided(MeetingView view)
    {
        var numbers = ItemResults.Unfinished(view).Select(item => view.Plan!.NumberOf(item.Item)).ToList();
        if (numbers.Count == 0 || view.Meeting.IsPractice)
            return "";
        return $" Not decided: {Plural.Word(numbers.Count, "item")} {string.Join(", ", numbers)}. "
            + $"{Plural.Word(numbers.Count, "It waits", "They wait")} for the next meeting.";
    }

    private static string NewOfficers(Room room) => OfficerHandover.IsDue(room.Session!) ? " The new officers then take office." : "";

    private static string Elections(Room room) =>
        room.OpenElections.IsEmpty ? "" : $" Not finished, and no ballots are taken afterward: {string.Join("; ", room.OpenElections)}.";
}
