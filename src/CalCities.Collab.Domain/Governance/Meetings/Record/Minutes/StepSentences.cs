using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The steps of a meeting that the action minutes tell in one sentence.</summary>
internal sealed class StepSentences(MeetingView view)
{
    private readonly Proceeding? call = ActionMinutes.CallToOrder(view);

    private MeetingPlan Plan => view.Plan!;

    /// <summary>Null for what other paragraphs tell, or only the log. An event without words here is told as the log tells it.</summary>
    public string? Of(Proceeding step, Moved? justMoved, RecordLine? logged) => step.Event switch
    {
        CheckedIn or SteppedOut or Returned or Left or Excused or ExcuseUndone => null,
        Seconded or TakenUpWithoutSecond or VoteOpened or VoteVoided or MoreTimeAsked or Excepted => null,
        Recognised or SpeechesLimited or ListClosed or ListOpened or Rearranged or AgendaPosted or ItemTakenOver => null,
        ItemSent or ItemRecalled or MinutesAdopted or AdoptionUndone or MinutesApproved or CorrectionsFinished or ApprovalUndone => null,
        ParagraphAdded or ParagraphEdited or ParagraphRemoved or BallotCorrected or StaffListed or NotesTaken => null,
        CorrectionProposed or CorrectionDropped or RecordCorrected or VoteCorrected or SourceChanged => null,
        MinutesAmended or AmendmentUndone or ApprovalRedated => null,
        MinutesPublished or MinutesWithdrawn or LateRecordSubmitted or LateRecordEnded => null,
        LateRecordConfirmed e => (step.Version < call?.Version ? "This meeting" : "What follows")
            + $" was recorded on paper, and entered later by {Ended(e.Clerk.DisplayName)} "
            + $"{AsSubject(e.By.DisplayName)} confirmed it on {California.LongDate(California.Day(step.At))}",
        Resumed when step.IsLate => "The meeting reconvened",
        ChairTaken e when step.IsLate => $"{AsSubject(e.By.DisplayName)} presided",

        Cancelled e => $"The meeting was canceled: {e.Reason}",
        Recessed { ClosedSessionOn: { } subject } => $"The body went into closed session at {TimeOf(step)} on this subject: {subject}",
        Resumed { Report: { } report } => $"The meeting reconvened in open session at {TimeOf(step)}, with this report: {report}",
        Recessed => $"The meeting recessed at {TimeOf(step)}",
        Resumed => $"The meeting reconvened at {TimeOf(step)}",
        ChairTaken e => $"{AsSubject(e.By.DisplayName)} took the chair at {TimeOf(step)}",
        ProTemNamed => $"As neither the chair nor the vice chair could preside, the members named {AsSubject(step.Who)} to do so",
        ItemPulled e => $"{AsSubject(step.Who)} pulled {ItemOf(Plan, e.Item)} from the consent calendar",
        ItemTabled e => $"“{TitleOf(Plan, e.Item.Item)}” was continued to {Quoted(e.ToTitle)}",
        DiedForWantOfSecond => $"The {MotionMinutes.NameOf(step.Pending!.Kind)} died for lack of a second",
        MotionWithdrawn e when justMoved?.Motion != e.Motion =>
            $"The {MotionMinutes.NameOf(step.Pending!.Kind)} “{MotionText.Of(step.Pending.Words).TrimEnd('.')}” was withdrawn",
        BusinessReopened when step.Undecided.IsEmpty => "A corrected ballot voided an earlier vote",
        BusinessReopened =>
            $"A corrected ballot voided an earlier vote, and left {And([.. step.Undecided.Select(item => ItemOf(Plan, item))])} undecided",
        MotionWithdrawn => $"The {MotionMinutes.NameOf(step.Pending!.Kind)} was withdrawn",
        AmendedByConsent e => $"The mover{(step.Pending!.Second is null ? "" : " and the seconder")} accepted a friendly amendment "
            + AmendmentWords.Of(step.Pending.Words, e.Words),
        NominationsOpened { Office: { } office } => $"The chair opened nominations for {office.Title}",
        NominationsOpened => "The chair opened nominations",
        NominationSeconded e => $"{AsSubject(step.Who)} seconded the nomination of {step.Election!.Find(e.Member)!.Name}",
        NominationAnswered e => AnswerOf(step.Election!.Find(e.Member)!, e.Accepts),
        CandidatePut => null,
        OfficesHandedOver => $"The new officers took office at {TimeOf(step)}",
        RollRevised when logged?.Text == MinutesWriter.OfficersChanged && IsChangeOfOfficersTold(step) => null,
        Nominated e => $"{AsSubject(step.Who)} nominated {e.Name}",
        NominationsClosed => "The chair closed nominations",
        PointRaised e => $"{AsSubject(step.Who)} raised a point of order: {Quoted(e.Words)}",
        PointRuledOn e => $"The chair ruled the point {(e.IsWellTaken ? "" : "not ")}well taken: {Quoted(e.Reason)}",
        Objected => $"{AsSubject(step.Who)} objected to unanimous consent, so the roll was called",
        RollCallDemanded => $"{(step.Seat is null ? "The chair" : AsSubject(step.Who))} asked for a roll call",
        _ => logged is { IsSuperseded: false } ? logged.Text : null,
    };

    public static string AnswerOf(Nomination nominee, bool accepts) =>
        $"{AsSubject(nominee.Name)} {(accepts ? "accepted the nomination" : nominee.HasAccepted ? "withdrew" : "declined the nomination")}";

    private bool IsChangeOfOfficersTold(Proceeding step) => view.Session!.HasHandedOver
        || view.Record.Exists(line => line.Version < step.Version && line.Text == MinutesWriter.OfficersChanged);

    private string TimeOf(Proceeding step) => Time(step.At, call?.At ?? Plan.Starts);
}
