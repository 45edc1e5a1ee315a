using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>Who is here: one's own attendance, and what chair and clerk enter for a seat.</summary>
internal static class SeatActions
{
    public static MeetingAction Several { get; } = new("Check in several") { Panel = Panel.CheckInSeveral, Keywords = "everyone all" };

    public static MeetingAction WholeRoll { get; } = new("Who is here") { Panel = Panel.Roll, Keywords = "whole roll division connected" };

    public static IEnumerable<MeetingAction> Of(Room room)
    {
        if (room.Role.CanKeepRoll)
        {
            yield return new("Change a member’s attendance or vote")
            {
                Lists = now => SharedRoll.Of(now).Seats.Select(seat => Menu(now, seat.Holder)),
                Keywords = "left stepped out remote alternate excuse late arrived check in mistake unreachable",
            };
            yield return Several;
        }

        if (room.Role.HasStage)
            yield return WholeRoll;
        if (room.Mine is not { IsPresent: true, Holder: var mine } seat)
            yield break;

        yield return new("Step out", new MeetingCommand.StepOut(mine)) { Done = "You are away now." };
        var moved = new MeetingCommand.CheckIn(mine, room.Me, !seat.IsRemote);
        yield return new(seat.IsRemote ? "I am now in the room" : "I am now remote", moved) { Done = "The roll is changed." };
        yield return Leave(seat);
    }

    public static MeetingAction Leave(MeetingSeat own) =>
        new("Leave the meeting", new MeetingCommand.Leave(own.Holder)) { Done = "You are no longer in the meeting." };

    /// <summary>Opens all that can be entered for one seat.</summary>
    public static MeetingAction Menu(Room room, MemberId holder)
    {
        var seat = room.Session!.Roll.Find(holder)!;
        return new(room.NameOf(seat))
        {
            Detail = SharedRoll.Where(seat, room),
            Keywords = string.Join(' ', room.PeopleOf(seat)),
            Lists = now => now.Session!.Roll.Find(holder) is { } still ? For(now, still) : [],
        };
    }

    /// <summary>Those that can still be taken back, of whoever sits here and of the holder.</summary>
    public static IEnumerable<MeetingAction> RecusalsToUndo(Room room, MeetingSeat seat) =>
        from recused in room.Session!.Roll.Recusals
        let member = new MemberId(recused.Key)
        where member == seat.Occupant || (member == seat.Holder && room.Role.CanKeepRoll)
        from item in recused.Value
        where !room.Session!.Stands(item.Value, item.Key)
        let whose = member == room.Me ? "my recusal" : $"the recusal of {item.Value.Name}"
        let undo = new MeetingCommand.TakeBackRecusal(member, item.Key)
        select new MeetingAction($"Undo {whose} from item {room.Plan.NumberOf(item.Key)}", undo) { Done = "The recusal is undone." };

    private static IEnumerable<MeetingAction> For(Room room, MeetingSeat seat) =>
        [.. InVote(room, seat), .. Seating(room, seat), .. Excuses(room, seat), .. RecusalsToUndo(room, seat)];

    private static IEnumerable<MeetingAction> Seating(Room room, MeetingSeat seat)
    {
        var (session, holder, name) = (room.Session!, seat.Holder, room.NameOf(seat));
        if (!seat.IsOccupied)
        {
            yield return new("Check in", Sits(holder)) { Done = $"{name} is checked in." };
            yield return new("Check in by video or phone", Sits(holder, isRemote: true)) { Done = $"{name} is checked in." };
        }

        if (seat.Attendance == Attendance.SteppedOut)
            yield return new("Is back", new MeetingCommand.Return(holder)) { Done = $"{name} is back." };
        var holderTakesPart = seat.Occupant == holder && session.TakesPart(seat);
        foreach (var alternate in seat.Seat.Alternates.Where(alternate => !holderTakesPart && CouldSit(alternate)))
            yield return new($"Seat {room.Names.GetValueOrDefault(alternate.Value, "the alternate")}", Sits(alternate));
        if (seat.IsPresent && CouldSit(holder))
            yield return new($"Seat {room.Names.GetValueOrDefault(holder.Value, "the regular member")}", Sits(holder));

        if (seat.IsPresent)
        {
            yield return new("Stepped out", new MeetingCommand.StepOut(holder));
            yield return new(seat.IsRemote ? "Now in the room" : "Now by video or phone", Sits(seat.Occupant!.Value, !seat.IsRemote));
        }

        if (seat.IsOccupied)
        {
            yield return new("Left", new MeetingCommand.Leave(holder));
            yield return new("Checked in by mistake", new MeetingCommand.Leave(holder) { WasMistaken = true });
        }

        bool CouldSit(MemberId member) => !(seat.IsPresent && seat.Occupant == member) && !session.IsKeptOut(seat, member);

        MeetingCommand.CheckIn Sits(MemberId member, bool isRemote = false) => new(holder, member, isRemote);
    }

    private static IEnumerable<MeetingAction> Excuses(Room room, MeetingSeat seat)
    {
        if (seat.Occupant == seat.Holder || !AbsenceRights.MayExcuse(room.Profile, room.View.State))
            yield break;
        yield return room.View.IsExcused(seat.Holder)
            ? new("Not excused", new MeetingCommand.UndoExcuse(seat.Holder))
            : new("Excuse", new MeetingCommand.Excuse(seat.Holder));
    }

    /// <summary>The rarer entries of a roll call. While its tally is hidden, nothing here depends on what a seat has answered.</summary>
    private static IEnumerable<MeetingAction> InVote(Room room, MeetingSeat seat)
    {
        if (room.Session!.Vote is not { Method: VoteMethod.RollCall, Vote: var vote } open || !room.Session.TakesPart(seat))
            yield break;

        var (holder, choice) = (seat.Holder, ActionField.OneOf("The vote", Enum.GetValues<Choice>(), MeetingWords.Of));
        if (room.View.Awaited.Contains(holder))
        {
            yield return open.Unanswered.Contains(holder) || open.TakenOnPaper is not null
                ? new("Not voting", new MeetingCommand.MarkSilent(vote, holder, Silence.NotVoting))
                : new("No answer", new MeetingCommand.CallAgain(vote, holder));
            if (open.TakenOnPaper is null)
                yield return new("Unreachable", new MeetingCommand.MarkSilent(vote, holder, Silence.Unreachable));
            yield break;
        }

        var ballot = room.View.BallotOf(vote, holder);
        if (ballot is null)
            yield return new("Undo “not voting” or “unreachable”", new MeetingCommand.TakeBackSilence(vote, holder));
        if (room.RollCallToEnter is not null && (ballot is { IsEntered: true } || (ballot is null && room.View.IsTallyHidden)))
        {
            yield return new MeetingAction("Remove a vote that was entered by mistake")
            {
                Button = "Remove it",
                Done = "It is removed.",
                Subject = (vote, holder),
            }.Asking([choice], answers => new MeetingCommand.TakeOutBallot(vote, holder, answers.Choice<Choice>(choice)));
        }

        if (room.Role.Kind == RoleKind.Clerk)
        {
            var wording = room.Session.Top!.Wording;
            var knew = new PressKnowledge(room.View.Version, []);
            yield return new MeetingAction($"Change the vote of {room.NameOf(seat)}")
            {
                Note = "Do this only if the member asks. It is marked as entered by the clerk.",
                Button = "Change the vote",
                Done = "The vote is changed.",
                Subject = (vote, holder),
            }.Asking([choice], answers =>
                new MeetingCommand.Cast(vote, holder, answers.Choice<Choice>(choice), wording) { KnownAtPress = knew });
        }
    }
}
