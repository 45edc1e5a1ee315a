using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Writes one event into the record, in words. View: with the event; before: the session without it.</summary>
internal class MinutesWriter(MeetingView view, Session? before, Recorded<MeetingEvent> recorded)
{
    internal const string OfficersChanged = "The group’s officers changed";

    private Session Session => view.Session!;

    private MeetingPlan Plan => view.Plan!;

    private bool IsOnPaper => Session.Vote?.TakenOnPaper is not null;

    private string Wording => MotionText.Of(Session.Top!.Words);

    public IEnumerable<RecordLine> Lines() => recorded.Event switch
    {
        OfPreparing e => PreparingLines(e),
        OfFloor e => FloorLines(e),
        OfRecord e => RecordLines(e),
    };

    private RecordLine[] PreparingLines(OfPreparing meetingEvent) => meetingEvent switch
    {
        ItemAdded or ItemChanged or ItemMoved or ItemRemoved => [],
        FileAttached or FileChanged or FileReplaced or FileMoved or FileWithdrawn or FileRemoved => [],
        ItemReturned or ItemDeferred => [],

        Scheduled e => Line($"Scheduled by {e.By.DisplayName}"),
        Rearranged e => Line($"Time, place or title changed by {e.By.DisplayName}"),
        Cancelled e => Line($"Canceled by {e.By.DisplayName}: {e.Reason}"),
        AgendaPosted e => Line(
            $"Agenda{If(e.Revision != 1, $", revision {e.Revision},")} posted by {e.By.DisplayName}"
            + If(!e.InTime, ", later than the notice hours")),
        ItemTabled e => Line($"“{e.Item.Text.Title}” tabled to “{e.ToTitle}” by {e.By.DisplayName}"),
        ItemTakenOver e => Line($"“{e.Item.Text.Title}” came from an earlier meeting, which {(e.IsPostponed ? "postponed" : "tabled")} it"),

        Excused e => Line($"{e.Name} was excused by {e.By.DisplayName}"),
        ExcuseUndone e => Line($"The excuse for {e.Name} was withdrawn by {e.By.DisplayName}"),
        RegretsSent or RegretsTakenBack or InvitationAccepted or AcceptanceTakenBack or AnswersRequested or ReminderSent => [],
        StancesRequested or DiscussionSet or BillsPut or BillsTakenBack => [],
    };

    private IEnumerable<RecordLine> FloorLines(OfFloor meetingEvent) => meetingEvent switch
    {
        StageOpened or WindowRanOn or ReminderSet => [],
        Resolved or AdviceChanged or ResolutionDecided or PolicyDecided => [],
        AskedToSpeak or TakenOffList or SpeakerSkipped or TimeExtended or SpeechEnded or AudioReported => [],

        RollOpened e when Session.Roll.IsByCity =>
            Line($"Roll opened by {e.By.DisplayName}: {Session.Roll.Filled} member cities, {e.Vacancies} of them without a delegate"),
        RollOpened e => Line($"Roll opened by {e.By.DisplayName}: {e.Seats.Length} seats filled, {e.Vacancies} vacant"),
        RollRevised e => Line(Revision(e)),
        RollClosed e => Line($"Roll closed again by {e.By.DisplayName}: it was opened by mistake, and no business was done"),
        CheckedIn e => Line($"{e.Name.DisplayName} checked in, {(e.IsRemote ? "remote" : "in the room")}{Entry(e.Seat)}"),
        SteppedOut e => Line($"{Name(e.Seat)} stepped out{Entry(e.Seat)}"),
        Returned e => Line($"{Name(e.Seat)} returned{Entry(e.Seat)}"),
        Left e => Line($"{Name(e.Seat)} {(e.WasMistaken ? "had been checked in by mistake" : "left")}{Entry(e.Seat)}"),
        Recused e => Line(Recusal(e)),
        RecusalTakenBack e => Line(NoRecusal(e)),

        CalledToOrder e => Line($"Called to order by {e.By.DisplayName}; present {Session.Attending}, quorum {Session.QuorumNeeded}"),
        CallToOrderUndone e => Line($"Call to order undone by {e.By.DisplayName}: no business was done"),
        Recessed { ClosedSessionOn: { } subject } => Line($"Closed session: {subject}"),
        Resumed { Report: { } report } => Line($"Report from the closed session: {report}"),
        Recessed => Line("Recess"),
        Resumed => Line("Resumed"),
        Adjourned => Line("Adjourned"),
        ChairTaken e => Line($"{e.By.DisplayName} took the chair"),
        ProTemNamed e => Line($"Neither chair nor vice chair being able to preside, the body named {Name(e.Seat)} to do so"),

        ItemCalled when IsCalendar(Session) => Line($"Consent calendar called: {Calendar(Session)}"),
        ItemFinished { Direction: { } direction } e => Line($"Item {Number(e.Item)} ended with direction by consensus: {direction}"),
        ItemFinished { Ending: { } ending } e => Line($"Item {Number(e.Item)} {ending.ToString().ToLowerInvariant()}"),
        ItemFinished when IsCalendar(before!) && !Plan.OnCalendar(before!).Any() => Line("Consent calendar finished"),
        ItemCalled e => Line($"Item {Number(e.Item)} called: {Title(e.Item)}"),
        ItemFinished e when Session.Business.WithoutQuorum.Contains(e.Item) =>
            Line($"Item {Number(e.Item)} put off: without those recused from it there was no quorum"),
        ItemFinished e => Line($"Item {Number(e.Item)} finished"),
        ItemPulled e => Line($"“{Title(e.Item)}” pulled from the consent calendar by {Who(e.Seat)}"),
        Excepted e => Line($"{Name(e.Seat)} is recorded {e.Choice} on item {Number(e.Item)} of the consent calendar{Entry(e.Seat)}"),

        Recognised e => Line(Spoke(before!.Speakers.Find(e.Speaker)!)),
        SpeechesLimited e =>
            Line(string.Create(CultureInfo.InvariantCulture, $"Each speaks for {e.Seconds / 60}:{e.Seconds % 60:00} at most")),
        ListClosed => Line("The list of speakers was closed"),
        ListOpened => Line("The list of speakers was opened"),

        Moved e => Line($"Moved by {Who(e.Seat)}, {RuleSet.Rosenberg[e.Kind].Name}: “{Wording}”"),
        Seconded e => Line($"Seconded by {Who(e.Seat)}"),
        TakenUpWithoutSecond => Line("The chair took the motion up without a second"),
        DiedForWantOfSecond => Line("The motion had no second"),
        MotionWithdrawn => Line("The motion was withdrawn"),
        AmendedByConsent when Session.Top!.Second is null => Line($"By consent of its mover the motion reads “{Wording}”"),
        AmendedByConsent => Line($"By consent of mover and seconder the motion reads “{Wording}”"),
        NominationsOpened { Office: { } office } => Line($"Nominations were opened for {office.Title}"),
        NominationSeconded e => Line($"{Who(e.Seat)} seconded the nomination of {Nominee(e.Member).Name}"),
        NominationAnswered e =>
            Line(StepSentences.AnswerOf(Nominee(e.Member), e.Accepts) + Session.Roll.EntryFor(e.Member, recorded.Actor).Suffix()),
        CandidatePut => Line($"The chair put the question: “{Wording}”"),
        DisputesAnnounced e => Line("The chair told the body that "
            + (e.Disputes.Length == 1 ? "a member disputes an entry" : "members dispute entries")
            + $" in the minutes of “{e.Title}”"),
        OfficesHandedOver => Line("The new officers took office"),
        NominationsOpened => Line("Nominations were opened"),
        Nominated e => Line($"{Who(e.Seat)} nominated {e.Name}"),
        NominationsClosed => Line("There were no more names, and nominations were closed"),
        PointRaised e => Line($"Point of order by {Who(e.Seat)}: {e.Words}"),
        PointRuledOn e => Line($"The chair ruled the point {If(!e.IsWellTaken, "not ")}well taken: {e.Reason}"),
        RuledInOrder e => Line($"The chair ruled {RuleSet.Rosenberg[e.Kind].Name} in order: {e.Reason}"),
        ActRuledInOrder e => Line($"The chair ruled {RuleSet.Rosenberg.NameOf(Move.Of(e.Act))} in order: {e.Reason}"),

        VoteOpened e when IsOnPaper => Line($"Vote {e.Vote}, taken on paper, is entered: “{Wording}”", e.Vote),
        VoteOpened e => Line($"Vote {e.Vote} opened, {Method(e.Method)}: “{Wording}”", e.Vote),
        Voted e => Line(Ballot(e), e.Vote),
        BallotTakenOut e => Line($"{Name(e.Seat)}: {before!.Vote!.Ballots[e.Seat.Value]}, entered by mistake, is taken out", e.Vote),
        Objected e => Line($"{Who(e.Seat)} objected: the roll is called", e.Vote),
        RollCallDemanded { Seat: { } seat } e => Line($"{Who(seat)} demanded a roll call", e.Vote),
        RollCallDemanded e => Line("The chair ordered a roll call", e.Vote),
        MoreTimeAsked e => Line($"{Who(e.Seat)} asked for more time before unanimous consent", e.Vote),
        DidNotAnswer e => Line($"{Name(e.Seat)}: called, did not answer", e.Vote),
        MarkedSilent { Silence: Silence.Unreachable } e => Line($"{Name(e.Seat)}: could not be reached", e.Vote),
        MarkedSilent e when IsOnPaper => Line($"{Name(e.Seat)}: present, not voting (taken on paper)", e.Vote),
        MarkedSilent e => Line($"{Name(e.Seat)}: present, called twice, did not vote", e.Vote),
        AllMarkedSilent e => Line($"Present, no answer, marked as not voting: {Names(e.Seats)}", e.Vote),
        SilenceTakenBack e => Line($"{Name(e.Seat)}: the last entry was a mistake, and is taken out", e.Vote),
        HandsEntered e => Line($"Hands counted: {e.Yes} yes, {e.No} no, {e.Abstain} abstaining", e.Vote),
        VoteClosed e => Result(e).SelectMany(text => Line(text, e.Vote)),
        VoidProposed e => Line($"{e.By.DisplayName} asked to void vote {e.Vote}: {e.Reason}", e.Vote),
        VoteVoided { AgreedBy: { } second } e => Line($"Vote {e.Vote} voided as asked: {second.DisplayName} agreed", e.Vote),
        VoteVoided e => Line($"Vote {e.Vote} voided by {e.By.DisplayName}: {e.Reason}", e.Vote),
        BusinessReopened e => Line(CorrectionText.Of(view, e), e.Vote),

        BallotRepeated or OfficesSettled => [],

        ItemSent { To.Meeting: null } e => Line($"“{e.Item.Text.Title}” is referred to {e.To.Name}", e.Vote),
        ItemSent e => Line($"“{e.Item.Text.Title}” is postponed to {e.To.Name}", e.Vote),
        ItemRecalled e => Line($"“{e.Item.Text.Title}” is before the body again, and does not go to {e.From.Name}", e.Vote),

        MinutesAdopted { AsCorrected: true } e when Plan.Subject(e.Item) is { AmendsMinutes: true } =>
            Line($"The approved minutes of “{Title(e.Item)}” are amended", e.Vote),
        MinutesAdopted e => Line($"The minutes of “{Title(e.Item)}” are approved{If(e.AsCorrected, " as corrected")}", e.Vote),
        AdoptionUndone e => Line($"The minutes of “{Title(e.Item)}” are not approved any more", e.Vote),
        Reported e => Line($"{e.Subject}. {e.Words}"),
    };

    private RecordLine[] RecordLines(OfRecord meetingEvent) => meetingEvent switch
    {
        BallotCorrected e => Line(CorrectionText.Of(view, e), e.Vote),

        CorrectionProposed { Proposal.Dispute.Reopens: not null } e => Line($"The correction brought a disputed entry back. {e.What}"),
        CorrectionProposed { Proposal.Dispute: not null } e => Line($"{e.What} The member says: {e.Proposal.Reason}"),
        CorrectionDropped { Reason: { } reason } e => Line($"{e.By.DisplayName} declined to correct a disputed entry: {reason}"),
        CorrectionDropped { IsSettled: true } => Line("The correction settled a member’s dispute"),
        CorrectionProposed e => Line($"{e.Proposal.By.DisplayName} proposed a correction: {e.What}"),
        CorrectionDropped e => Line($"{e.By.DisplayName} dropped a proposed correction"),
        RecordCorrected { Confirmed: { } confirmed } e =>
            Line($"{confirmed.By.DisplayName} confirmed a correction: {e.What} Reason: {confirmed.Reason}"),
        RecordCorrected e => Line($"{e.By.DisplayName}: {e.What}"),
        VoteCorrected e => Line($"Vote {e.Vote} as corrected. {string.Join(" ", Session.Wording().Why(e.Why).Take(2))}", e.Vote),
        SourceChanged { AreMinutesFinal: false } e => Line($"“{e.Title}” was changed or withdrawn after the vote on it"),
        ResultRetracted or BusinessRestated or SourceChanged or MinutesStored or StatementsDue => [],

        MinutesApproved e => Line($"Minutes approved{If(e.Corrections > 0 || e.AsCorrected, " as corrected")} at “{e.Title}”"),
        MinutesAmended e => Line($"Minutes amended at “{e.Title}”"),
        ApprovalRedated e => Line($"The date of a vote on these minutes was corrected to {California.Date(e.Adopted)}"),
        AmendmentUndone => Line("The vote that amended the minutes no longer stands"),
        ParagraphAdded e => Line($"{e.By.DisplayName} added a paragraph to the minutes"),
        ParagraphEdited e => Line($"{e.By.DisplayName} edited a paragraph of the minutes"),
        ParagraphRemoved e => Line($"{e.By.DisplayName} removed a paragraph from the minutes"),
        CorrectionsFinished e => Line($"{e.By.DisplayName} finished entering the corrections"),
        StaffListed e => Line($"{e.By.DisplayName} listed the staff present: {(e.Names.Length == 0 ? "none" : e.Names)}"),
        NotesTaken e => Line($"{e.By.DisplayName} saved notes for the minutes"),
        MinutesPublished e =>
            Line($"{e.By.DisplayName} published the minutes, {(e.IncludesDraft ? "also as a draft" : "once they are final")}"),
        MinutesWithdrawn e => Line($"{e.By.DisplayName} withdrew the minutes from the public"),
        LateRecordBegun or LateAttendanceListed or LateItemEntered or LateItemRemoved or LateRecordDiscarded or LateRecordEnded => [],
        LateRecordSubmitted e => Line($"{e.By.DisplayName} asked the chair to confirm a record from paper"),
        LateRecordConfirmed e => Line($"{e.By.DisplayName} confirmed the record that {e.Clerk.DisplayName} entered from paper. "
            + $"The meeting ended on {California.DateAndTime(e.Ended)}"),
        ApprovalUndone => Line("The vote that approved the minutes stands no more: they are a draft again"),
        LineCorrected => throw new UnreachableException("A correction changes its own line, and adds none."),
    };

    private RecordLine[] Line(string text, int? vote = null)
    {
        var (item, isTally) = (view.Session?.Item ?? before?.Item, MeetingVisibility.IsOfTheTally(recorded.Event));
        return [new(recorded.Version, recorded.Time, item, vote, isTally, text + WhoPressed())];
    }

    /// <summary>Follows a step of the chair's that someone else entered.</summary>
    private string WhoPressed() => recorded.Event switch
    {
        CalledToOrder or ChairTaken or Resumed or Adjourned or ItemCalled or ItemFinished when Session.Roll.IsEnteredLater =>
            EnteredBy.Later.Suffix(),
        CalledToOrder { Entered: { } entered } => $" (entered by the {Operator}, {entered.Clerk.DisplayName})",
        ChairTaken { Entered: { } entered } => $" (entered by the {Operator}, {entered.Clerk.DisplayName})",
        CallToOrderUndone or Recessed or Resumed or Adjourned or ItemCalled or ItemFinished or SpeechesLimited or ListClosed or ListOpened
            or TakenUpWithoutSecond or DiedForWantOfSecond or NominationsOpened or NominationsClosed or PointRuledOn or RuledInOrder
            or ActRuledInOrder or RollCallDemanded { Seat: null } or VoteOpened { TakenOnPaper: null }
            when before is { Roll.Presiding: { } officer } && recorded.Actor.Member != officer => ByOperator,
        VoteVoided { AgreedBy: not null } => "",
        VoteVoided e when before is { Roll: var roll } && e.By == roll.PresidingAs && recorded.Actor.Member != roll.Presiding => ByOperator,
        _ => "",
    };

    /// <summary>Who took a step for whoever presides.</summary>
    private string Operator => Session.Roll.Find(recorded.Actor.Member ?? default)?.Seat switch
    {
        { Role: Role.Chair } when Plan.Group.KeepsOwnRecord() => "chair",
        { IsSecretary: true } => "secretary",
        _ => "clerk",
    };

    protected virtual string ByOperator => $" (entered by the {Operator})";

    protected virtual IEnumerable<int> HiddenVotes(Session session) => HiddenTally.VoidedIn(session).Select(voided => voided.Vote);

    protected virtual bool IsCalendar(Session session) => !Plan.CalendarUp(session).IsEmpty;

    /// <summary>By number and title while the clerk could still retype the line, and by number alone beyond that.</summary>
    private string Calendar(Session session)
    {
        var items = Plan.CalendarUp(session);
        var titles = string.Join("; ", items.Select(item => $"item {Number(item.Item)}, {item.Text.Title}"));
        if (titles.Length < MeetingLimits.MaxWordsLength / 2)
            return titles;
        return $"items {string.Join(", ", items.Select(item => Number(item.Item)))}";
    }

    private string Revision(RollRevised e)
    {
        var roll = before!.Roll;
        if (e is { Vacated: [], Emptied: [] } && e.Vacancies == roll.Vacancies && Session.Roll.Seats.Count == roll.Seats.Count
            && e.Seats.Any(now => roll.Find(now.Holder)?.Seat is { } was && (was.Role, was.IsSecretary) != (now.Role, now.IsSecretary)))
            return OfficersChanged;
        var stillSitting = (e.Renamed ?? []).Select(seat => seat.From);
        var gone = e.Vacated.Concat(e.Emptied).Except(stillSitting).Select(seat => roll.Find(seat)!.Called).OfType<string>();
        return $"The roster changed: {string.Concat(gone.Select(name => $"{name} no longer sits; "))}"
            + $"{Session.Roll.Seats.Count} seats filled, {e.Vacancies} vacant, quorum {Session.QuorumNeeded}";
    }

    private string Recusal(Recused e)
    {
        var votes = MarkedVotes(before!.Roll.Find(e.Seat)!.Occupant!.Value, e.Item);
        return $"{Name(e.Seat)} recused from item {Number(e.Item)}{If(e.IsLate, ", declared late")}{Entry(e.Seat)}: {e.Interest}"
            + If(votes.Length > 0, $" (voted on it before, in vote {votes}: marked there)");
    }

    private string NoRecusal(RecusalTakenBack e)
    {
        var (name, votes) = (before!.Roll.RecusalOf(e.Member, e.Item)!.Name, MarkedVotes(e.Member, e.Item));
        return $"{name} is not recused from item {Number(e.Item)} any more: the recusal was taken back"
            + Session.Roll.EntryFor(e.Member, recorded.Actor).Suffix() + If(votes.Length > 0, $" (no longer marked in vote {votes})");
    }

    /// <summary>An open vote's ballots are nobody's business yet, nor those of a vote that was voided while they were hidden.</summary>
    private string MarkedVotes(MemberId member, int item) => string.Join(", ", view.BallotsOf(member, item).Select(ballot => ballot.Vote)
        .Where(vote => vote != Session.Vote?.Vote).Except(HiddenVotes(Session)));

    private string Ballot(Voted e)
    {
        var changed = view.BallotOf(e.Vote, e.Seat)?.Before is { } cast ? $" in place of {cast}" : "";
        return $"{Name(e.Seat)}: {e.Choice}{changed}{(IsOnPaper ? " (taken on paper)" : Entry(e.Seat))}";
    }

    private IEnumerable<string> Result(VoteClosed e)
    {
        var (done, why) = (Session.Results[^1], Session.Wording().Why(e.Why));
        yield return $"Vote {e.Vote} closed. {why[0]} {MotionEffects.Meaning(Plan, Session, done)} {why[1]}";
        foreach (var apart in done.Apart)
            yield return $"Item {Number(apart.Item)}, {Title(apart.Item)}: {string.Join(" ", Session.Wording().Why(apart.Why).Take(2))}";
    }

    /// <summary>Who leaves before the call to order, or was never there, is named on no roll afterwards.</summary>
    private Roll RollWith(MemberId seat) => Session.Roll.Find(seat)?.Occupant is null ? before!.Roll : Session.Roll;

    private string Name(MemberId seat) => RollWith(seat).Find(seat)?.Called ?? seat.Value;

    private string Names(IEnumerable<MemberId> seats) => string.Join("; ", seats.Select(Name).Order(SearchText.Alphabetical));

    private string Entry(MemberId seat) => RollWith(seat).EntryOf(seat, recorded.Actor).Suffix();

    private string Who(MemberId seat) => Name(seat) + Entry(seat);

    private Nomination Nominee(MemberId member) => before!.Business.Election!.Find(member)!;

    private string Title(int item) => Plan.Find(item)?.Text.Title ?? "";

    private int Number(int item) => Plan.NumberOf(item);

    private static string Spoke(ListedSpeaker speaker) => $"{speaker.Name}{speaker.Entered.Suffix()} spoke";

    private static string If(bool isSo, string words) => isSo ? words : "";

    private static string Method(VoteMethod method) => method switch
    {
        VoteMethod.RollCall => "roll call",
        VoteMethod.UnanimousConsent => "unanimous consent",
        VoteMethod.Voice => "voice vote",
        _ => "show of hands",
    };
}
