using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;

namespace CalCities.Collab.Meetings.Record;

// Who was there, and when.
internal sealed partial class RecordEditor
{
    /// <summary>A meeting is entered within the year in which it was held.</summary>
    private const int MaxDaysMoved = 366;

    private int PlaceOfCall => CorrectableSteps.PlaceOfCall(Steps);

    private Refusal? Absent(RecordCorrection.Absent fact)
    {
        if (Session.Roll.FindEver(fact.Seat) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        if (CorrectableSteps.LastCalled(Steps, seat) is not { } name)
            return CorrectionRefusals.NothingToCorrect;
        RemoveAttendance(fact.Seat);
        return Done($"{AsSubject(name)} was absent, not present");
    }

    private Refusal? Attended(RecordCorrection.Attended fact)
    {
        if (Session.Roll.FindEver(fact.Seat) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        var maySit = fact.Occupant == fact.Seat || seat.Seat.Alternates.Contains(fact.Occupant) || seat.Occupant == fact.Occupant
            || (Session.Roll.Alternates.Contains(fact.Occupant) && seat.Seat.By is { IsCity: true });
        if (!maySit || proposal.Name is null)
            return MeetingRefusals.NotItsAlternate;
        var (began, ended) = (PlaceOfCall < 0 ? DateTimeOffset.MinValue : TimeAt(PlaceOfCall), End());
        var arrived = fact.Arrived > began ? fact.Arrived : null;
        if (arrived > ended || fact.Left > ended || fact.Left <= (arrived ?? began))
            return CorrectionRefusals.BadFactTime;

        var first = Steps.Find(step => (step.Event as CheckedIn)?.Seat == fact.Seat);
        var name = seat.Occupant == fact.Occupant ? seat.Name! : proposal.Name;
        var checkIn = new CheckedIn(fact.Seat, fact.Occupant, name, fact.IsRemote);
        var wasSo = seat.Occupant == fact.Occupant && seat is { IsOccupied: true } && seat.IsRemote == fact.IsRemote
            && (arrived, fact.Left) is (null, null) && (PlaceOfCall < 0 || Steps.IndexOf(first!) < PlaceOfCall);
        if (wasSo)
            return CorrectionRefusals.NothingToCorrect;
        // A check-in before the call to order keeps its place, since a recusal may follow it.
        var early = first is not null && (PlaceOfCall < 0 || Steps.IndexOf(first) < PlaceOfCall) ? Steps.IndexOf(first) : -1;
        RemoveAttendance(fact.Seat);
        if (arrived is null && early > Steps.FindLastIndex(step => step.Event is RollOpened))
            Steps.Insert(early, first! with { Actor = new(proposal.Member, null), Event = checkIn });
        else
            Edit.Insert(arrived is null && PlaceOfCall >= 0 ? PlaceOfCall : PlaceAt(arrived ?? now), checkIn, proposal.Member, arrived);
        if (fact.Left is { } left)
            Edit.Insert(PlaceAt(left), new Left(fact.Seat), proposal.Member, left);
        Edit.Members.Add(fact.Occupant);
        Edit.Needs = (checkIn, MeetingRefusals.NoSuchSeat);

        var since = arrived is { } came ? $"from {California.Time(came)}" : "from the start";
        var until = fact.Left is { } went ? $" until {California.Time(went)}" : "";
        if (fact.Left is null && seat is { Occupant: not null, IsOccupied: false })
            until = " and did not leave";
        var instead = seat.Occupant is { } other && other != fact.Occupant ? $", not {seat.Called}" : "";
        var who = AsSubject((seat with { Name = name }).Called!);
        return Done($"{who} attended {(fact.IsRemote ? "remotely " : "")}{since}{until}{instead}");
    }

    private Refusal? OtherMember(RecordCorrection.OtherMember fact)
    {
        if (Session.Roll.FindEver(fact.Seat) is not { Occupant: { } wrong } seat || Session.Roll.FindEver(fact.Meant) is not { } other
            || proposal.Name is null)
            return MeetingRefusals.NoSuchSeat;
        if (other.Occupant is not null)
            return CorrectionRefusals.NotAbsent;
        var meant = other with { Occupant = fact.Meant, Name = proposal.Name };
        foreach (var (place, step) in Steps.Select(step => step.Event).Index().ToList())
        {
            if (StepSeats.Of(step) == fact.Seat)
                Edit.Replace(place, StepSeats.With(step, meant));
            else if (step is AllMarkedSilent silent && silent.Seats.Contains(fact.Seat))
                Edit.Replace(place, silent with { Seats = silent.Seats.Replace(fact.Seat, fact.Meant) });
            else if (step is RecusalTakenBack back && back.Member == wrong)
                Edit.Replace(place, back with { Member = fact.Meant });
        }

        RenameNominee(wrong, fact.Meant, proposal.Name.DisplayName, _ => true);
        Edit.Members.AddRange([wrong, fact.Meant]);
        return Done($"{AsSubject(meant.Called!)} attended and did what was entered for {AsSubject(seat.Called!)} who was absent");
    }

    private Refusal? Recusal(RecordCorrection.Recusal fact)
    {
        if (Session.Roll.FindEver(fact.Seat) is not { Occupant: not null })
            return MeetingRefusals.NoSuchSeat;
        var interest = fact.Interest is null ? null : Cleaned.Reason(fact.Interest);
        if (fact.Interest is not null && interest is null)
            return MeetingRefusals.BadReason;
        var entered = Steps.FindLastIndex(step => step.Event is Recused e && (e.Seat, e.Item) == (fact.Seat, fact.Item));
        if (entered < 0)
            return interest is null ? CorrectionRefusals.NothingToCorrect : AddRecusal(new(fact.Seat, fact.Item, interest, IsLate: false));

        var (was, seat) = ((Recused)Steps[entered].Event, Before(entered).Roll.FindEver(fact.Seat)!);
        var back = Steps.FindIndex(entered, step => step.Event is RecusalTakenBack e && e.Member == seat.Occupant && e.Item == fact.Item);
        if (back < 0 && interest == was.Interest)
            return CorrectionRefusals.NothingToCorrect;
        if (back >= 0)
            Steps.RemoveAt(back);
        if (interest is null)
            Steps.RemoveAt(entered);
        else
            Edit.Replace(entered, was with { Interest = interest });
        return RecusalDone(seat, fact.Item, interest);
    }

    /// <summary>It holds from the item's call, or from her arrival if that was later.</summary>
    private Refusal? AddRecusal(Recused recused)
    {
        var pull = Steps.FindIndex(step => (step.Event as ItemPulled)?.Item == recused.Item);
        var first = Steps.FindIndex(pull + 1, step => step.Event switch
        {
            ItemCalled e => e.Item == recused.Item,
            Moved { Kind: MotionKind.Main, Covers.IsEmpty: true } e => e.Item == recused.Item || (e.AlsoOn ?? []).Contains(recused.Item),
            Moved e => e.Covers.Contains(recused.Item),
            _ => false,
        });
        if (first < 0)
            return CorrectionRefusals.NoSuchFact;
        var place = Steps.FindLastIndex(first, step => step.Event is ItemCalled);
        if (Before(place).Roll.Find(recused.Seat) is not { IsOccupied: true })
            place = AfterCountedHands(Steps.FindIndex(place, step => (step.Event as CheckedIn)?.Seat == recused.Seat));
        if (place < 0 || Before(place + 1).Roll.Find(recused.Seat) is not { IsOccupied: true })
            return CorrectionRefusals.NotThere(Session.Roll.FindEver(recused.Seat)!.Called!, "be recused");
        Steps.Insert(place + 1, Steps[place] with { Actor = new(proposal.Member, null), Event = recused });
        return RecusalDone(Before(place + 1).Roll.Find(recused.Seat)!, recused.Item, recused.Interest);
    }

    /// <summary>Hands counted before she arrived did not include hers. A recusal would discard them, so it follows that vote.</summary>
    private int AfterCountedHands(int arrival)
    {
        if (arrival < 0 || Before(arrival).Vote?.Hands is null)
            return arrival;
        var next = Steps.FindIndex(arrival, step => step.Event is HandsEntered or VoteClosed or VoteVoided);
        return next >= 0 && Steps[next].Event is VoteClosed ? next : arrival;
    }

    private Refusal? RecusalDone(MeetingSeat seat, int item, string? interest)
    {
        var (who, from) = (AsSubject(seat.Called!), MinutesWords.ItemOf(Plan, item));
        Edit.Members.Add(seat.Occupant!.Value);
        if (interest is null)
            return Done($"{who} was not recused from {from}");
        return Done($"{who} was recused from {from}: {MinutesWords.Quoted(interest)}");
    }

    private Refusal? Presided(RecordCorrection.Presided fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || CorrectableSteps.PresidingAct(Steps[place].Event) is not { } act)
            return CorrectionRefusals.NoSuchFact;
        var (step, roll) = (Steps[place].Event, Before(place + 1).Roll);
        var was = (step as ProTemNamed)?.Member ?? roll.Presiding!.Value;
        if (roll.Find(fact.Seat) is not { IsPresent: true, Occupant: { } officer, Name: { } name } seat)
            return CorrectionRefusals.NotThere(Session.Roll.Find(fact.Seat)?.Called ?? "That member", "preside");
        if (officer == was)
            return CorrectionRefusals.NothingToCorrect;
        if (roll.ProTem != was && !roll.HoldsOffice(seat))
            return CorrectionRefusals.CouldNotPreside;

        // A chair pro tem who is named before the meeting also calls it to order.
        var first = roll.ProTem == was ? Steps.FindLastIndex(place, one => one.Event is ProTemNamed) : place;
        var last = place < PlaceOfCall && Before(PlaceOfCall + 1).Roll.Presiding == was ? PlaceOfCall : place;
        foreach (var at in new[] { first, last })
        {
            Edit.Replace(at, Steps[at].Event switch
            {
                CalledToOrder e => new CalledToOrder(name) { Entered = new(officer, e.Entered?.Clerk ?? proposal.By) },
                ChairTaken e => new ChairTaken(name) { Entered = new(officer, e.Entered?.Clerk ?? proposal.By) },
                var named => StepSeats.With(named, seat),
            });
        }

        Edit.Members.AddRange([was, officer]);
        return Done($"{AsSubject(seat.Called!)} {act}, not {roll.PresidingAs!.DisplayName}");
    }

    /// <summary>The ballots and recusals of the seat go in the replay, unless it is occupied again by then.</summary>
    private void RemoveAttendance(MemberId seat)
    {
        Edit.Members.AddRange(Steps.Select(step => step.Event).OfType<CheckedIn>().Where(e => e.Seat == seat).Select(e => e.Occupant));
        Steps.RemoveAll(step => step.Event is CheckedIn or Left && StepSeats.Of(step.Event) == seat);
    }

    private Refusal? Time(RecordCorrection.Time fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || CorrectableSteps.TimedAct(Steps[place].Event) is not { } act)
            return CorrectionRefusals.NoSuchFact;
        var (step, was) = (Steps[place], TimeAt(place));
        if (California.DateAndTime(was) == California.DateAndTime(fact.At))
            return CorrectionRefusals.NothingToCorrect;
        var days = step.Event is CalledToOrder ? California.Day(fact.At).DayNumber - California.Day(was).DayNumber : 0;
        if (Math.Abs(days) > MaxDaysMoved || fact.At > now)
            return CorrectionRefusals.BadFactTime;
        if (days > 0 && Plan.Minutes.Approved is { } approved && California.Day(fact.At) > California.Day(approved.Adopted))
            return CorrectionRefusals.ApprovedBeforeHeld;

        // The days are added after the edit.
        var at = California.At(California.Day(fact.At).AddDays(-days), California.TimeOf(fact.At));
        var began = PlaceOfCall < 0 || step.Event is CalledToOrder ? at : TimeAt(PlaceOfCall);
        var ended = step.Event is Adjourned || (step.Event is CalledToOrder && days != 0) ? at : End();
        // Times are typed in whole minutes.
        if (at < began && California.DateAndTime(at) == California.DateAndTime(began))
            at = began;
        if (at < began || at > ended)
            return CorrectionRefusals.BadFactTime;
        var paper = Steps.FindLastIndex(one => one.Event is LateRecordConfirmed);
        if (paper >= 0 && (step.Event is Adjourned || (step.Event is CalledToOrder && paper < place)))
        {
            var record = (LateRecordConfirmed)Steps[paper].Event;
            Edit.Replace(paper, step.Event is Adjourned ? record with { Ended = at } : record with { Began = at });
        }
        else
        {
            Steps[place] = step with { Time = at };
        }

        Edit.DaysMoved = days;
        return Done(California.Day(was) == California.Day(fact.At)
            ? $"{act} was at {California.Time(fact.At)}, not {California.Time(was)}"
            : $"{act} was on {California.DateAndTime(fact.At)}, not {California.DateAndTime(was)}");
    }

    private DateTimeOffset TimeAt(int place) => CorrectableSteps.TimeOf(Steps, place);

    private DateTimeOffset End() => Steps.FindLastIndex(step => step.Event is Adjourned) is >= 0 and var end ? TimeAt(end) : now;

    /// <summary>Where something that happened then belongs. Of a record from paper, only the votes have times.</summary>
    private int PlaceAt(DateTimeOffset time)
    {
        var start = PlaceOfCall >= 0 ? PlaceOfCall : Steps.FindLastIndex(step => step.Event is RollOpened);
        var fromPaper = Steps.Where(step => step.Event is LateRecordConfirmed).Select(step => step.Command).ToHashSet();
        var place = Steps.FindIndex(start + 1, step => step.Event switch
        {
            Adjourned => true,
            VoteOpened { TakenOnPaper: { } taken } => taken > time,
            var other => MeetingDecider.IsOfTheSession(other) && !fromPaper.Contains(step.Command) && step.Time > time,
        });
        return place < 0 ? Steps.Count : place;
    }
}
