using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What chair and clerk can do with one seat now.</summary>
internal sealed class RollOffers(Room room, MeetingSeat seat)
{
    private Session Session => room.Session!;

    private string Name => room.NameOf(seat);

    /// <summary>The one that has a button in the row; null for a member who is present.</summary>
    public RollOffer? First => seat.Attendance switch
    {
        Attendance.Absent or Attendance.Left => CheckIn("Check in", isRemote: false),
        Attendance.SteppedOut => new("Is back", new MeetingCommand.Return(seat.Holder), $"{Name} is back."),
        _ => null,
    };

    /// <summary>Those in the row's menu. IsAwaited: the open roll call waits for this seat, and the viewer has no grid for it.</summary>
    public IEnumerable<RollOffer> Others(bool isAwaited) =>
        (isAwaited ? Silences() : []).Concat(Seating()).Concat(Excuses()).Concat(Recusals());

    private RollOffer CheckIn(string words, bool isRemote)
    {
        var neverCame = new MeetingCommand.Leave(seat.Holder) { WasMistaken = seat.Attendance == Attendance.Absent };
        var undo = new RollOffer($"the check-in of {Name}", neverCame, $"{Name} is not checked in.");
        return new(words, Sits(seat.Holder, isRemote), $"{Name} is checked in.", undo);
    }

    private IEnumerable<RollOffer> Silences()
    {
        if (Session.Vote is not { Method: VoteMethod.RollCall, TakenOnPaper: null } vote)
            yield break;
        var takeBack = new MeetingCommand.TakeBackSilence(vote.Vote, seat.Holder);
        var undo = new RollOffer($"the entry for {Name}", takeBack, "The entry is undone.");
        yield return vote.Unanswered.Contains(seat.Holder)
            ? new("Not voting", Silent(Silence.NotVoting), $"{Name} is recorded as not voting.", undo)
            : new("No answer", new MeetingCommand.CallAgain(vote.Vote, seat.Holder), $"Call {Name} again after the others.", undo);
        yield return new("Unreachable", Silent(Silence.Unreachable), $"{Name} is recorded as unreachable.", undo);

        MeetingCommand Silent(Silence why) => new MeetingCommand.MarkSilent(vote.Vote, seat.Holder, why);
    }

    private IEnumerable<RollOffer> Seating()
    {
        var holder = seat.Holder;
        if (!seat.IsOccupied)
            yield return CheckIn("Remote (video or phone)", isRemote: true);
        var holderTakesPart = seat.Occupant == holder && Session.TakesPart(seat);
        foreach (var alternate in seat.Seat.Alternates.Where(alternate => !holderTakesPart && CouldSit(alternate)))
            yield return new($"Seat {room.Names.GetValueOrDefault(alternate.Value, "the alternate")}", Sits(alternate));
        if (seat.IsPresent && CouldSit(holder))
            yield return new($"Seat {room.Names.GetValueOrDefault(holder.Value, "the regular member")}", Sits(holder));
        if (seat.IsPresent)
        {
            yield return new(seat.IsRemote ? "Now in the room" : "Now on the telephone", Sits(seat.Occupant!.Value, !seat.IsRemote));
            yield return new("Stepped out", new MeetingCommand.StepOut(holder));
        }

        if (seat.IsOccupied)
        {
            yield return new("Left", new MeetingCommand.Leave(holder));
            yield return new("Checked in by mistake", new MeetingCommand.Leave(holder) { WasMistaken = true });
        }
    }

    private IEnumerable<RollOffer> Excuses()
    {
        if (seat.Occupant == seat.Holder || !AbsenceRights.MayExcuse(room.Standing, room.View.State))
            yield break;
        yield return room.View.IsExcused(seat.Holder)
            ? new("Not excused", new MeetingCommand.UndoExcuse(seat.Holder))
            : new("Excuse", new MeetingCommand.Excuse(seat.Holder));
    }

    /// <summary>Those that can still be taken back, of who sits here and of the holder in whose place they do.</summary>
    private IEnumerable<RollOffer> Recusals() =>
        from recused in Session.Roll.Recusals
        let member = new MemberId(recused.Key)
        where member == seat.Holder || member == seat.Occupant
        from item in recused.Value
        where !Session.Stands(item.Value, item.Key)
        select new RollOffer($"{item.Value.Name}: take back the recusal from “{room.Plan.Subject(item.Key)?.Text.Title}”",
            new MeetingCommand.TakeBackRecusal(member, item.Key));

    private bool CouldSit(MemberId member) => !(seat.IsPresent && seat.Occupant == member) && !Session.IsKeptOut(seat, member);

    private MeetingCommand.CheckIn Sits(MemberId member, bool isRemote = false) => new(seat.Holder, member, isRemote);
}
