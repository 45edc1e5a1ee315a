using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>Making, seconding and changing motions. Every kind that the rules of order know is listed.</summary>
internal static class MotionActions
{
    private static readonly MotionWords NoWords = new(null, "", "");

    public static IEnumerable<MeetingAction> Of(Room room)
    {
        var session = room.Session!;
        if (room.Mine is null && !room.Role.CanEnterForMembers)
            yield break;

        if (!room.Role.CanEnterForMembers)
            yield return Second(room);
        foreach (var ready in Ready(room, MotionKind.Main).Concat(Ready(room, MotionKind.Substitute)))
            yield return ready;
        foreach (var kind in Enum.GetValues<MotionKind>().Where(kind => Parliamentarian.VotesOn(session, kind)))
        {
            if (kind != MotionKind.Main || !session.Business.IsOnCalendar)
                yield return Make(room, kind);
        }

        if (Make(room, MotionKind.Main).IfInOrder is { } main)
        {
            if (JoinedItems.Of(room.Plan, session).Any())
                yield return main with { Name = "One motion for several items" };
            if (Parliamentarian.ValidatePosition(session, Move.Make(MotionKind.Main)) is { } decided)
                yield return main with { Name = "Decide the position again", Against = decided };
        }

        var pending = session.Top?.Motion ?? 0;
        yield return OfMover(room, Act.OfferFriendlyAmendment, new("Friendly amendment", new MeetingCommand.AmendFriendly(pending, NoWords))
        {
            Panel = Panel.Motion,
            Done = "The motion is changed.",
        });
        yield return OfMover(room, Act.Withdraw, new("Withdraw the motion", new MeetingCommand.WithdrawMotion(pending)));
        yield return PointOfOrder(room);
        foreach (var action in room.Role.CanTakeChairsSteps ? [.. WithoutSecond(room), .. Rulings(room)] : Array.Empty<MeetingAction>())
            yield return action;
    }

    /// <summary>Where chair or clerk enter it, it has no mover yet unless one is given.</summary>
    public static MeetingAction Make(Room room, MotionKind kind, MemberId? mover = null)
    {
        var name = kind == MotionKind.Main ? "Motion in other words" : MeetingWords.Of(kind, room.Session!.Rules);
        mover ??= room.Role.CanEnterForMembers ? default : room.Mine!.Holder;
        return new(name, new MeetingCommand.MakeMotion(mover.Value, kind, NoWords))
        {
            Against = Validate(room, kind),
            Move = Move.Make(kind),
            Panel = Parliamentarian.SaysItself(kind) ? null : Panel.Motion,
            Keywords = kind == MotionKind.Amend ? "amendment" : MeetingWords.Of(kind, room.Session!.Rules),
        };
    }

    /// <summary>The motions of this kind whose words are prepared; none while it is not in order.</summary>
    public static IEnumerable<MeetingAction> Ready(Room room, MotionKind kind, MemberId? mover = null)
    {
        var session = room.Session!;
        if (!Parliamentarian.VotesOn(session, kind) || Make(room, kind, mover).IfInOrder?.Command is not MeetingCommand.MakeMotion motion)
            return [];

        var waiting = room.Item is { } item ? room.Debates.WaitingOn(item).Select(debate => debate.Words) : [];
        var all = kind == MotionKind.Main
            ? ReadyWords.Of(room.Debates.WithAdvice(room.Plan), session, waiting)
            : ReadyWords.Substitutes(room.Plan, session, waiting);
        return all.Concat(ProposedInDiscussion(room, kind)).DistinctBy(ready => ready.Words).Select(ready =>
            new MeetingAction(ready.Name, motion with { Words = ready.Words })
            { Panel = IsInDoubt(room, ready.Words) ? Panel.Motion : null });
    }

    /// <summary>The motions that the item's discussion has proposed, whether or not they were sent to the agenda.</summary>
    public static IEnumerable<ReadyMotion> ProposedInDiscussion(Room room, MotionKind kind)
    {
        if (room.Discussion is not { } discussion)
            return [];

        var proposed = discussion.Proposals.Where(discussion.IsShown).Select(proposal => proposal.Words).ToList();
        var ready = kind == MotionKind.Main
            ? ReadyWords.Of(room.Plan, room.Session!, proposed)
            : ReadyWords.Substitutes(room.Plan, room.Session!, proposed);
        return ready.Where(motion => motion.IsProposed && proposed.Contains(motion.Words));
    }

    /// <summary>These words can't be moved with one press, since their mover has to be asked about their position.</summary>
    public static bool IsInDoubt(Room room, MotionWords words) =>
        StatedPosition.Validate(words, MotionDraft.IsOnBill(room, MotionKind.Main)) is not null;

    public static MeetingAction Second(Room room) =>
        new("Second", new MeetingCommand.SecondMotion(room.Session!.Top?.Motion ?? 0, room.Mine!.Holder))
        {
            Against = Parliamentarian.Validate(room.Session, room.Me, room.Mine, Move.Of(Act.Second)),
        };

    public static IEnumerable<MeetingAction> WithoutSecond(Room room)
    {
        if (room.Session!.Top is not { IsTakenUp: false, Motion: var motion })
            yield break;
        yield return ActionTable.OfChair(room, Act.DeclareNoSecond, "No second", new MeetingCommand.SettleSecond(motion, GoesOn: false));
        yield return ActionTable.OfChair(
            room, Act.GoOnWithoutSecond, "Proceed without a second", new MeetingCommand.SettleSecond(motion, GoesOn: true));
    }

    public static IEnumerable<MeetingAction> Rulings(Room room)
    {
        if (room.Session!.Business.Point is not { } point)
            return [];
        var reason = ActionField.Reason("Reason for the ruling");
        return [Rule("Well taken", isWellTaken: true), Rule("Not well taken", isWellTaken: false)];

        MeetingAction Rule(string name, bool isWellTaken) =>
            new MeetingAction(name) { Note = $"{room.NameOf(point.Seat)}: {point.Words}", Button = "Enter the ruling", Subject = point }
                .Asking([reason], answers => new MeetingCommand.RuleOnPoint(isWellTaken, answers[reason]));
    }

    private static MeetingAction PointOfOrder(Room room)
    {
        var words = ActionField.Reason("What is not in order?");
        return new MeetingAction("Point of order")
        {
            Against = Parliamentarian.Validate(room.Session!, room.Me, SeatsOf(room).FirstOrDefault(), Move.Of(Act.RaisePointOfOrder)),
            Button = "Raise it",
        }.OfMember(room, [words], (seat, answers) => new MeetingCommand.RaisePoint(seat, answers[words]));
    }

    /// <summary>What a mover does with the pending motion. Chair and clerk enter it for them.</summary>
    private static MeetingAction OfMover(Room room, Act act, MeetingAction action)
    {
        var session = room.Session!;
        var seat = room.Role.CanEnterForMembers && session.Top is { } top
            ? session.Roll.FindEver(top.Mover)
            : SeatsOf(room).FirstOrDefault();
        return action with { Against = Parliamentarian.Validate(session, room.Me, seat, Move.Of(act)), Move = Move.Of(act) };
    }

    /// <summary>Only a motion to reconsider depends on who makes it, so only then is every member tried.</summary>
    private static Reason? Validate(Room room, MotionKind kind)
    {
        var reasons = SeatsOf(room).Take(kind == MotionKind.Reconsider ? int.MaxValue : 1).DefaultIfEmpty()
            .Select(seat => Parliamentarian.Validate(room.Session!, room.Me, seat, Move.Make(kind))).ToList();
        return reasons.Contains(null) ? null : reasons[0];
    }

    /// <summary>The seats that this person can speak for.</summary>
    private static IEnumerable<MeetingSeat> SeatsOf(Room room) => room.Role.CanEnterForMembers ? room.Session!.Taking : [room.Mine!];
}
