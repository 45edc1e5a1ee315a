using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings.Floor;

internal static class RollFold
{
    public static Roll After(Session before, Recorded<MeetingEvent> recorded)
    {
        var (roll, hasBegun) = (before.Roll, before.Phase != Phase.RollOpen);
        return recorded.Event switch
        {
            MeetingEvent.CheckedIn e => roll.With(new(roll.Find(e.Seat)!.Seat, Attendance.Present, e.IsRemote, e.Occupant, e.Name)),
            MeetingEvent.SteppedOut e => Marked(roll, e.Seat, Attendance.SteppedOut),
            MeetingEvent.Returned e => Marked(roll, e.Seat, Attendance.Present),
            MeetingEvent.Left e when e.WasMistaken || !hasBegun => roll.With(MeetingSeat.Empty(roll.Find(e.Seat)!.Seat)),
            MeetingEvent.Left e => Marked(roll, e.Seat, Attendance.Left),
            MeetingEvent.RollRevised e => Revised(roll, e),
            MeetingEvent.Recused e => Recused(roll, e, before.Results.Length),
            MeetingEvent.RecusalTakenBack e => roll with
            {
                Recusals = roll.Recusals.SetItem(e.Member.Value, roll.Recusals[e.Member.Value].Remove(e.Item)),
                Late = roll.Late.RemoveAll(late => late.Member == e.Member && late.Item == e.Item),
            },
            MeetingEvent.ItemCalled or MeetingEvent.ItemFinished => roll with { Late = [] },
            MeetingEvent.CalledToOrder e => PresidedBy(roll, e.Entered?.Officer ?? recorded.Actor.Member, e.By),
            MeetingEvent.ChairTaken e => PresidedBy(roll, e.Entered?.Officer ?? recorded.Actor.Member, e.By),
            MeetingEvent.CallToOrderUndone => roll with { Presiding = null },
            MeetingEvent.ProTemNamed e =>
                roll with { ProTem = e.Member, Presiding = hasBegun ? e.Member : null, PresidingAs = roll.Find(e.Seat)!.Name },
            _ => throw MeetingFold.CannotFollow(recorded),
        };
    }

    /// <summary>A roll that is opened anew takes over who has checked in, where they may still sit.</summary>
    public static Roll Opened(Roll before, MeetingEvent.RollOpened e)
    {
        var empty = new Roll
        {
            Alternates = e.Alternates,
            Vacancies = e.Vacancies,
            Recusals = before.Recusals,
            FirstSecretary = e.Seats.FirstOrDefault(seat => seat.IsSecretary)?.Holder,
            TellsOfficers = e.TellsOfficers(),
        };
        return e.Seats.Aggregate(empty, (roll, seat) => roll.With(TakenOver(seat)));

        MeetingSeat TakenOver(RollSeat seat) =>
            before.Find(seat.Holder) is { Occupant: { } sits } known && (sits == seat.Holder || seat.Alternates.Contains(sits))
                ? known with { Seat = seat }
                : MeetingSeat.Empty(seat);
    }

    public static Roll Revised(Roll before, MeetingEvent.RollRevised e)
    {
        var roll = before with { Alternates = e.Alternates, Vacancies = e.Vacancies };
        foreach (var seat in e.Vacated.Concat(e.Emptied).Where(seat => before.Find(seat)!.IsOccupied))
            roll = Marked(roll, seat, Attendance.Left);
        foreach (var seat in e.Vacated)
            roll = roll.Without(seat) with { Vacated = roll.Vacated.SetItem(seat.Value, roll.Find(seat)!) };
        foreach (var seat in e.Seats)
        {
            var known = roll.FindEver(seat.Holder) ?? MeetingSeat.Empty(seat);
            roll = roll.With(known with { Seat = seat }) with { Vacated = roll.Vacated.Remove(seat.Holder.Value) };
        }

        foreach (var (from, to) in e.Renamed ?? [])
            roll = roll.With(before.Find(from)! with { Seat = roll.Find(to)!.Seat });

        return roll;
    }

    private static Roll Recused(Roll roll, MeetingEvent.Recused e, int votesEnded)
    {
        var seat = roll.Find(e.Seat)!;
        var (member, name) = (seat.Occupant!.Value, seat.Called!);
        var theirs = roll.Recusals.GetValueOrDefault(member.Value, ImmutableSortedDictionary<int, Recusal>.Empty);
        return roll with
        {
            Recusals = roll.Recusals.SetItem(member.Value, theirs.SetItem(e.Item, new(name, votesEnded))),
            Late = e.IsLate ? roll.Late.Add(new(member, name, e.Item, e.Interest)) : roll.Late,
        };
    }

    /// <summary>With chair or vice chair in the chair, whom the body named meanwhile is a member like the others.</summary>
    private static Roll PresidedBy(Roll roll, MemberId? member, Byline name) =>
        roll with { Presiding = member, PresidingAs = name, ProTem = roll.ProTem == member ? member : null };

    private static Roll Marked(Roll roll, MemberId seat, Attendance now) => roll.With(roll.Find(seat)! with { Attendance = now });
}
