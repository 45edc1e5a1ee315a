using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static System.FormattableString;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Turns a correction into an edit of the journal, and says it in a sentence.</summary>
internal sealed partial class RecordEditor(Meeting meeting, ProposedCorrection proposal, DateTimeOffset now)
{
    public JournalEdit Edit { get; } = new([.. meeting.Journal.Steps]) { TypedByProposer = TypedBy(proposal.Member, meeting.Journal) };

    private List<Recorded<MeetingEvent>> Steps => Edit.Steps;

    private MeetingPlan Plan => meeting.ItsPlan;

    private Session Session => meeting.ItsSession!;

    /// <summary>Null if <see cref="Edit"/> now holds the correction.</summary>
    public Refusal? Apply() => proposal.Fact switch
    {
        RecordCorrection.Absent fact => Absent(fact),
        RecordCorrection.Attended fact => Attended(fact),
        RecordCorrection.OtherMember fact => OtherMember(fact),
        RecordCorrection.Member fact => Member(fact),
        RecordCorrection.Nominee fact => Nominee(fact),
        RecordCorrection.NomineesAnswer fact => NomineesAnswer(fact),
        RecordCorrection.Wording fact => Wording(fact),
        RecordCorrection.Ballot fact => Ballot(fact),
        RecordCorrection.Hands fact => Hands(fact),
        RecordCorrection.VoiceResult fact => VoiceResult(fact),
        RecordCorrection.OtherItem fact => OtherItem(fact),
        RecordCorrection.SentTo fact => SentTo(fact),
        RecordCorrection.Recusal fact => Recusal(fact),
        RecordCorrection.Presided fact => Presided(fact),
        RecordCorrection.Ending fact => Ending(fact),
        RecordCorrection.ClosedSession fact => ClosedSession(fact),
        RecordCorrection.Time fact => Time(fact),
        RecordCorrection.NeverHappened fact => NeverHappened(fact),
        RecordCorrection.Void fact => Void(fact),
        RecordCorrection.NotRight => DisputeRefusals.NeedsAnOfficer,
        _ => CorrectionRefusals.NoSuchFact,
    };

    private Refusal? Member(RecordCorrection.Member fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || CorrectableSteps.DeedOf(Steps[place].Event) is not { } deed)
            return CorrectionRefusals.NoSuchFact;
        var (step, roll) = (Steps[place].Event, Before(place).Roll);
        var was = roll.FindEver(StepSeats.Of(step)!.Value)!;
        if (roll.Find(fact.Seat) is not { IsOccupied: true } seat)
            return CorrectionRefusals.NotThere(Session.Roll.Find(fact.Seat)?.Called ?? "That member", "do that");
        if (seat.Holder == was.Holder)
            return CorrectionRefusals.NothingToCorrect;

        Reassign(place, seat);
        // A mover who turns out to be the seconder has changed places with her.
        var partner = Steps.FindIndex(other => other.Event is Moved or Seconded && MotionOf(other.Event) == MotionOf(step)
            && other.Event.GetType() != step.GetType() && StepSeats.Of(other.Event) == seat.Holder);
        if (partner >= 0)
            Reassign(partner, was);
        if (step is SteppedOut && Steps.FindIndex(place, next => (next.Event as Returned)?.Seat == was.Holder) is >= 0 and var back)
            Reassign(back, seat);
        Edit.Members.AddRange([was.Occupant!.Value, seat.Occupant!.Value]);
        Edit.Needs = (Steps[place].Event, CorrectionRefusals.NotThere(seat.Called!, "do that"));

        // At the end of the sentence, the wrong name would read as the nominee's.
        return Done(Steps[place].Event is Nominated or NominationSeconded
            ? $"{AsSubject(seat.Called!)} and not {AsSubject(was.Called!)} {deed}{During(place)}"
            : $"{AsSubject(seat.Called!)} {deed}{During(place)}, not {was.Called}");
    }

    private Refusal? Wording(RecordCorrection.Wording fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || CorrectableSteps.WordsOf(Steps[place].Event) is not { } was)
            return CorrectionRefusals.NoSuchFact;
        var before = Before(place);
        var kind = (Steps[place].Event as Moved)?.Kind ?? before.Top!.Kind;
        var item = kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute && before.Item is { } up
            ? Plan.Subject(up)?.Text
            : null;
        if (fact.Words is null || Worded(item, was, fact.Words) is not { } words)
            return PolicyChange.WithOwnLimit(MeetingRefusals.BadWords, fact.Words);
        if (words.Position is not null && (item is null || !Parliamentarian.TakesPositions(Session)))
            return MeetingRefusals.TakesNoPositions;
        if (words.Policy is not null && !PolicyMotionRules.Allows(before, item, kind))
            return PolicyMotionRules.NotHere;
        if (words.Approves is null ? words.AsCorrected : words.Approves != item?.Recommends?.Approves)
            return MeetingRefusals.NotTheseMinutes;
        if (StatedPosition.Validate(words, item?.Bill is not null && Parliamentarian.TakesPositions(Session)) is { } inDoubt)
            return inDoubt;
        if (words == was)
            return CorrectionRefusals.NothingToCorrect;
        var moved = Steps[place].Event as Moved;
        Edit.Replace(place, moved is null ? new AmendedByConsent(before.Top!.Motion, words) : moved with { Words = words });
        if (before.Roll.FindEver(moved?.Seat ?? before.Top!.Mover)?.Occupant is { } mover)
            Edit.Members.Add(mover);
        return Done($"The {MotionMinutes.NameOf(kind)}{During(place)} was “{Said(words)}”, not “{Said(was)}”");
    }

    /// <summary>A motion on a resolution keeps its changes to the text.</summary>
    private MotionWords? Worded(ItemText? item, MotionWords was, MotionWords typed)
    {
        if (typed.Resolution is not { Verdict: var verdict })
            return Cleaned.Words(OperativeWords.Of(item, typed));
        if (item?.Resolution is not { } text || !text.Verdicts(Plan.Group).Contains(verdict))
            return null;
        return text.Words(Plan.Group, verdict, was.Resolution?.Changes ?? text.Carried);
    }

    private Refusal? Ballot(RecordCorrection.Ballot fact)
    {
        if (Closed(fact.Vote, VoteMethod.RollCall) is not { } done || (fact.Choice is { } typed && !Enum.IsDefined(typed)))
            return CorrectionRefusals.NoSuchFact;
        var then = Before(PlaceOfClose(fact.Vote));
        if (then.Roll.FindEver(fact.Seat) is not { } found)
            return MeetingRefusals.NoSuchSeat;
        var seat = done.Vote.CastBy(found);
        var (name, hasVoted) = (seat.Called ?? "That member", done.Vote.Ballots.TryGetValue(fact.Seat.Value, out var was));
        var isProposers = Edit.TypedByProposer.Contains((fact.Vote, fact.Seat));
        if (hasVoted && !done.Vote.Entered.Contains(fact.Seat) && !isProposers)
            return CorrectionRefusals.OwnBallot(name, fact.Vote);
        if (fact.Choice == (hasVoted ? was : null))
            return CorrectionRefusals.NothingToCorrect;

        Steps.RemoveAll(step => step.Event is BallotCorrected earlier && (earlier.Vote, earlier.Seat) == (fact.Vote, fact.Seat));
        if (fact.Choice is not { } choice)
        {
            Steps.RemoveAll(step => IsItsBallot(step)
                && (isProposers || step.Actor.Member != seat.Occupant || done.Vote.TakenOnPaper is not null));
        }
        else
        {
            var voted = new Voted(fact.Vote, fact.Seat, choice) { HasBlindReceipt = true };
            if (hasVoted)
                Edit.Replace(Steps.FindLastIndex(IsItsBallot), voted);
            else
                Edit.Insert(PlaceOfClose(fact.Vote), voted, proposal.Member, at: null);
            Edit.Needs = (voted, CorrectionRefusals.BallotWithoutSeat(name));
        }

        if (seat.Occupant is { } member)
            Edit.Members.Add(member);
        var (truly, entered) = (fact.Choice is null ? "did not vote" : $"voted {fact.Choice}", hasVoted ? $"{was}" : "no ballot");
        return Done($"{AsSubject(name)} {truly} in {VoteName(done)}, where {entered} was entered");

        bool IsItsBallot(Recorded<MeetingEvent> step) => step.Event is Voted e && (e.Vote, e.Seat) == (fact.Vote, fact.Seat);
    }

    private Refusal? Hands(RecordCorrection.Hands fact)
    {
        if (Closed(fact.Vote, VoteMethod.HandCount) is not { Vote.Hands: { } was } done)
            return CorrectionRefusals.NoSuchFact;
        if (fact.Yes < 0 || fact.No < 0 || fact.Abstain < 0)
            return MeetingRefusals.HandsDontFit;
        if (was == new CountedHands(fact.Yes, fact.No, fact.Abstain))
            return CorrectionRefusals.NothingToCorrect;
        var place = Steps.FindLastIndex(step => (step.Event as HandsEntered)?.Vote == fact.Vote);
        Edit.Replace(place, new HandsEntered(fact.Vote, fact.Yes, fact.No, fact.Abstain));
        return Done(Invariant(
            $"The hands in {VoteName(done)} were {fact.Yes}–{fact.No}–{fact.Abstain}, not {was.Yes}–{was.No}–{was.Abstain}"));
    }

    private Refusal? VoiceResult(RecordCorrection.VoiceResult fact)
    {
        if (Closed(fact.Vote, VoteMethod.Voice) is not { } done)
            return CorrectionRefusals.NoSuchFact;
        if (done.IsAdopted == fact.AyesHaveIt)
            return CorrectionRefusals.NothingToCorrect;
        Edit.Declared = (fact.Vote, fact.AyesHaveIt ? VoteOutcome.Adopted : VoteOutcome.Rejected);
        return Done($"The chair declared that the {(fact.AyesHaveIt ? "ayes" : "noes")} had it in {VoteName(done)}");
    }

    private Refusal? Void(RecordCorrection.Void fact)
    {
        if (Closed(fact.Vote, method: null) is not { } done)
            return CorrectionRefusals.NoSuchFact;
        Edit.Voids = fact.Vote;
        return Done($"{MotionEffects.Sentence(VoteName(done))} is void");
    }

    private Refusal? NeverHappened(RecordCorrection.NeverHappened fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || !CorrectableSteps.CanBeStruck(Steps[place].Event))
            return CorrectionRefusals.NoSuchFact;
        var step = Steps[place].Event;
        if (step is ItemPulled pull)
            return NeverPulled(place, pull);
        var isBound = step is Adjourned ? Session.Roll.IsEnteredLater : Session.HasReport;
        if (step is CalledToOrder or Adjourned && (isBound || Plan.Minutes.Approved is not null))
            return CorrectionRefusals.CannotPutBack;
        var seat = StepSeats.Of(step) is { } named ? Before(place).Roll.FindEver(named) : null;
        if (seat?.Occupant is { } member)
            Edit.Members.Add(member);
        if (((step as NominationAnswered)?.Member ?? (step as Nominated)?.Member) is { } nominee)
            Edit.Members.Add(nominee);
        var what = step switch
        {
            CalledToOrder => "The meeting was begun by mistake, and was not held",
            Adjourned => "The meeting was adjourned by mistake, and goes on",
            ItemCalled e => $"{MotionEffects.Sentence(ItemOf(Plan, e.Item))} was called by mistake, and was not taken up",
            ChairTaken e => $"{AsSubject(e.By.DisplayName)} did not take the chair",
            Recessed => "A recess was entered by mistake",
            NominationsOpened e => $"Nominations for {e.Office!.Title} were entered by mistake",
            NominationAnswered e => $"{NomineeAt(place, e)} gave no answer to the nomination{During(place)}",
            OfficesHandedOver => "The new officers did not take office before the adjournment",
            AmendedByConsent => $"A friendly amendment{During(place)} was entered by mistake",
            Recognised e => $"{AsSubject(Before(place).Speakers.Find(e.Speaker)!.Name)} did not speak{During(place)}",
            _ => $"It was entered by mistake that {AsSubject(seat!.Called!)} {CorrectableSteps.DeedOf(step)}{During(place)}",
        };
        Strike(place);
        return Done(what);
    }

    /// <summary>The replay drops most of what depends on a step. Speeches under an item would fit without it.</summary>
    private void Strike(int place)
    {
        if (Steps[place].Event is CalledToOrder)
        {
            Steps.RemoveAll(step => step.Event is RollOpened);
            return;
        }

        var end = Steps[place].Event is ItemCalled ? EndOfItem(place) : place + 1;
        var struck = Steps[place..end].Where((step, at) => at == 0 || step.Event is AskedToSpeak or Recognised).ToHashSet();
        Steps.RemoveAll(struck.Contains);
    }

    /// <summary>The place after the last step under the item that is called here.</summary>
    private int EndOfItem(int called)
    {
        var end = Steps.FindIndex(called + 1, step => step.Event is ItemFinished or ItemCalled or Adjourned or LateRecordEnded);
        if (end < 0)
            return Steps.Count;
        return Steps[end].Event is ItemFinished ? end + 1 : end;
    }

    private void Reassign(int place, MeetingSeat seat) =>
        Steps[place] = Steps[place] with { Actor = new(proposal.Member, null), Event = StepSeats.With(Steps[place].Event, seat) };

    /// <summary>The session just before a step, which must come after the roll's opening.</summary>
    private Session Before(int place) => MeetingBefore(place).ItsSession!;

    private Meeting MeetingBefore(int place) => Steps.Take(place).Aggregate(MeetingDecider.Initial, MeetingDecider.FoldStep);

    private int PlaceOfClose(int vote) => Steps.FindLastIndex(step => (step.Event as VoteClosed)?.Vote == vote);

    private VoteDone? Closed(int vote, VoteMethod? method) => Session.Votes.ResultOf(vote) is { Why: not null, Voided: null } done
        && (method is null || done.Vote.Method == method) ? done : null;

    private string VoteName(VoteDone done) => Invariant($"vote {done.Vote.Vote} ({Announcement.MatterOf(Plan, done.Motion)})");

    /// <summary>A step that names an item may come while another is up.</summary>
    private string During(int place) =>
        (CorrectableSteps.ItemNamedBy(Steps[place].Event) ?? Before(place).Item) is { } item ? $" on {ItemOf(Plan, item)}" : "";

    private static HashSet<(int Vote, MemberId Seat)> TypedBy(MemberId member, Journal journal) =>
    [
        .. from vote in journal.Steps.Where(step => step.Actor.Member == member).Select(step => step.Event).OfType<Voted>()
               .GroupBy(ballot => ballot.Vote, ballot => ballot.Seat)
           where vote.Contains(member) && vote.Any(seat => seat != member)
           select (vote.Key, member),
    ];

    private static int? MotionOf(MeetingEvent step) => (step as Moved)?.Motion ?? (step as Seconded)?.Motion;

    private static string Said(MotionWords words) => MotionText.Of(words).TrimEnd('.');

    private Refusal? Done(string what)
    {
        Edit.What = Ended(what);
        return null;
    }
}
