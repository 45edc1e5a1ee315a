using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Turns a record from paper into ordinary commands, as if its clerk had pressed each step in the room.</summary>
internal sealed class PaperSteps
{
    private readonly MeetingContext context;
    private readonly LateRecord record;
    private readonly DecisionContext asClerk;
    private readonly List<MeetingEvent> events = [];
    private Meeting meeting;

    /// <summary>The first refusal. No step is taken after it.</summary>
    private Refusal? refusal;

    /// <summary>The undecided item that was up in the hub. Nobody recorded its end, so only an entry of its own finishes it.</summary>
    private int? interrupted;

    private PaperSteps(MeetingContext context, LateRecord record)
    {
        var (name, seat) = (record.Clerk, new Seat(context.Plan.Group, Role.Clerk));
        var clerk = new Profile(name.Office, name.City, name.Duty, name.Role is null ? [] : [seat]) { Name = name.Name };
        var profile = clerk.Duty == Duty.Clerk ? clerk : clerk with { Seats = [seat] };
        asClerk = context.Decision with { Actor = new Actor.Person(new("(clerk)"), profile) };
        (this.context, this.record, meeting) = (context, record, context.Meeting);
        if (meeting is Meeting.Sitting { Session: { Item: { } up } session } && !Decisions.IsDecided(session, up))
            interrupted = up;
    }

    private Session Session => meeting.ItsSession!;

    /// <summary>All that happens if this person confirms the record now, or why it can't be confirmed.</summary>
    public static Decision<MeetingEvent> Of(MeetingContext context, LateRecord record)
    {
        if (context.Meeting is Meeting.Sitting { Session.Top: not null })
            return LateRecordRefusals.MotionPending;
        var steps = new PaperSteps(context, record);
        steps.Open();
        foreach (var entry in record.Items.Values.Where(entry => entry.PulledBy is not null))
            steps.Under(entry, () => steps.Do(new PullItem(entry.Item, entry.PulledBy!.Value)));
        foreach (var entry in record.Items.Values)
            steps.Under(entry, () => steps.TakeUp(entry));
        steps.End();
        return steps.refusal is { } refusal ? refusal : Decision<MeetingEvent>.Accept([.. steps.events]);
    }

    private void Open()
    {
        if (meeting is Meeting.Planned)
            Do(new OpenRoll(context.Plan.Group));
        if (refusal is not null)
            return;
        Add(new MeetingEvent.LateRecordConfirmed(record.Began, record.Ended, record.Clerk, context.Byline));
        TakeAttendance();
        if (Session.Roll.IsAway(record.Officer))
            refusal ??= LateRecordRefusals.OfficerNotListed;
        var entered = new ForOfficer(record.Officer, record.Clerk);
        if (Session.Phase == Phase.RollOpen)
            Add(new MeetingEvent.CalledToOrder(record.OfficersName) { Entered = entered });
        else if (Session.Roll.Presiding != record.Officer)
            Add(new MeetingEvent.ChairTaken(record.OfficersName) { Entered = entered });
        if (Session.Phase == Phase.InRecess)
            Do(new Resume());
    }

    private void TakeAttendance()
    {
        foreach (var gone in Session.Roll.Seats.Values.Where(seat => seat.IsOccupied && !record.Present.ContainsKey(seat.Holder.Value)))
            Add(new MeetingEvent.Left(gone.Holder));
        if (record.Present.Values.DistinctBy(one => one.Occupant).Count() < record.Present.Count)
            refusal ??= MeetingRefusals.SeatedElsewhere;
        foreach (var one in record.Present.Values)
        {
            if (Session.Roll.Find(one.Seat) is not { } seat)
                refusal ??= LateRecordRefusals.SeatGone(one.Name.DisplayName);
            else if ((seat.IsPresent, seat.Occupant, seat.IsRemote) != (true, one.Occupant, one.IsRemote))
                Add(new MeetingEvent.CheckedIn(one.Seat, one.Occupant, one.Name, one.IsRemote));
        }
    }

    /// <summary>A refusal says which item it is about.</summary>
    private void Under(LateItem entry, Action take)
    {
        if (refusal is not null)
            return;
        take();
        if (refusal is { } found)
            refusal = found with { Sentence = FormattableString.Invariant($"Item {context.Plan.NumberOf(entry.Item)}: {found.Sentence}") };
    }

    private void TakeUp(LateItem entry)
    {
        if (entry.Item == interrupted)
            interrupted = null;
        if (entry.Vote is not null && ItemsOf(entry).Any(item => LateRecordRules.HasResult(context.Meeting, item)))
            refusal = LateRecordRefusals.HasResult;
        Do(new CallItem(entry.Item));
        if (entry.Vote is not { } vote || refusal is not null)
            return;
        var voters = vote.Ballots.Select(ballot => ballot.Seat.Value).Order(StringComparer.Ordinal);
        if (vote.At < record.Began || vote.At > record.Ended)
            refusal = LateRecordRefusals.VoteOutsideMeeting;
        else if (!voters.SequenceEqual(record.Present.Keys, StringComparer.Ordinal))
            refusal = LateRecordRefusals.BallotsDontFit;

        var calendar = meeting.ItsPlan.OnCalendar(Session).ToList();
        if (calendar.Exists(item => item.Item == entry.Item))
            refusal ??= ConsentItems.ValidateOnPaper(meeting.ItsPlan, calendar);

        var seats = vote.Ballots.ToLookup(ballot => ballot.Vote, ballot => ballot.Seat);
        DoAll(seats[SeatVote.Recused].Select(seat => new Recuse(seat, entry.Item, vote.Interest)));
        DoAll(seats[SeatVote.Absent].Select(seat => new StepOut(seat)));
        Do(new MakeMotion(vote.Mover, MotionKind.Main, vote.Words) { SecondedBy = vote.Seconder });
        var number = meeting.Journal.LastVote + 1;
        Do(new OpenVote(Session.Business.LastMotion, VoteMethod.RollCall) { TakenOnPaper = vote.At });

        // Whoever presides votes last, since they may vote only to break a tie.
        var cast = vote.Ballots.Where(ballot => ballot.Vote is not (SeatVote.Recused or SeatVote.Absent));
        DoAll(cast.OrderBy(ballot => ballot.Seat == record.Officer).Select(ballot => Answer(number, ballot)));
        Do(new CloseVote(number));
        DoAll(seats[SeatVote.Absent].Select(seat => new Return(seat)));
    }

    /// <summary>An item of the consent calendar stands for all that are on it.</summary>
    private IEnumerable<AgendaItem> ItemsOf(LateItem entry)
    {
        var calendar = meeting.ItsPlan.OnCalendar(Session).ToList();
        return calendar.Exists(item => item.Item == entry.Item) ? calendar : meeting.ItsPlan.Items.Where(item => item.Item == entry.Item);
    }

    private static MeetingCommand Answer(int vote, LateBallot ballot) => ballot.Vote switch
    {
        SeatVote.Yes => new Cast(vote, ballot.Seat, Choice.Yes, Wording: 1),
        SeatVote.No => new Cast(vote, ballot.Seat, Choice.No, Wording: 1),
        SeatVote.Abstain => new Cast(vote, ballot.Seat, Choice.Abstain, Wording: 1),
        _ => new MarkSilent(vote, ballot.Seat, ballot.Vote == SeatVote.Unreachable ? Silence.Unreachable : Silence.NotVoting),
    };

    private void End()
    {
        if (refusal is null && Session.Item is not null && !record.Items.IsEmpty)
            Do(new FinishItem());
        if (context.Meeting is not Meeting.Adjourned(var plan, var before))
        {
            Do(new Adjourn());
            return;
        }

        if (refusal is not null)
            return;
        var settled = (DocketItemRules.Unfinished(MeetingId.Of(context.Decision.To), plan, before) ?? [])
            .Where(entry => DocketItemRules.IsSettled(plan, Session, plan.Find(entry.Item)!));
        var adopted = BillDecision.AllOf(plan, Session).Except(BillDecision.AllOf(plan, before));
        Add(new MeetingEvent.LateRecordEnded(plan.Group, [.. adopted], [.. settled]));
    }

    private void DoAll(IEnumerable<MeetingCommand> commands)
    {
        foreach (var command in commands)
            Do(command);
    }

    private void Do(MeetingCommand command)
    {
        if (refusal is not null)
            return;
        var decision = MeetingDecider.Decide(meeting, command, asClerk);
        refusal = decision.Refusal;
        foreach (var happened in decision.Events.Where(one => one is not MeetingEvent.ItemFinished end || end.Item != interrupted))
            Add(happened);
    }

    private void Add(MeetingEvent happened)
    {
        events.Add(happened);
        meeting = MeetingDecider.Fold(meeting, new(context.Decision.To, 0, 0, default, 0, context.By.NameInLog, context.Time, happened));
    }
}
