using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>A step that the person who took it can still take back.</summary>
/// <param name="Name">What it was, such as "the call of item 3".</param>
/// <param name="Until">Null for as long as nobody acts on it.</param>
public sealed record UndoableStep(long Line, MemberId By, string Name, DateTimeOffset? Until);

/// <summary>The operator takes back her last step, while nobody has acted on it.</summary>
internal static class UndoRules
{
    /// <summary>After that the members have gone, and it takes two officers to put a meeting back.</summary>
    private static readonly TimeSpan AfterAdjournment = TimeSpan.FromMinutes(15);

    /// <summary>Null if the last step can't be undone.</summary>
    public static UndoableStep? LastStep(Meeting meeting)
    {
        if (meeting.ItsSession is null || LastCommand(meeting.Journal) is not [var first, ..] steps)
            return null;

        // A step may begin by ending a speech, or by putting a raised hand on the list.
        var main = steps.Find(step => step.Event is not (AskedToSpeak or SpeechEnded)) ?? first;
        if (first.Actor.Member is not { } by || NameOf(meeting, main.Event) is not { } name)
            return null;
        return new(first.Version, by, name, steps.Exists(step => step.Event is Adjourned) ? first.Time + AfterAdjournment : null);
    }

    public static Decision<MeetingEvent> Undo(MeetingContext context, MeetingCommand.Undo c)
    {
        var (meeting, by) = (context.Meeting, context.By);
        if (CorrectionRights.Undo.Validate(
            MeetingRights.ToChair(by.Member, by.Profile, context.Plan.Group, meeting.ItsSession)) is { } refusal)
            return refusal;
        if (LastStep(meeting) is not { } last || (last.Line, last.By) != (c.Line, by.Member) || last.Until < context.Time)
            return CorrectionRefusals.CannotUndo;
        if (context.Plan.Minutes.FactsCorrected >= MeetingLimits.MaxCorrections)
            return MeetingRefusals.TooManyCorrections;
        var undone = LastCommand(meeting.Journal).Select(step => step.Version).ToHashSet();
        var edit = new JournalEdit([.. meeting.Journal.Steps.Where(step => !undone.Contains(step.Version))])
        {
            What = $"{MotionEffects.Sentence(last.Name)} was entered by mistake, and undone.",
        };
        return CorrectedRecord.Of(context, edit, proposal: null, confirmed: null);
    }

    /// <summary>The steps of the last command that did something in the meeting; none if what came since rules out undoing it.</summary>
    private static List<Recorded<MeetingEvent>> LastCommand(Journal journal)
    {
        var (steps, isAfterUndo) = (journal.Steps, false);
        List<MemberId> cameOrWent = [];
        for (var at = steps.Count - 1; at >= 0; at--)
        {
            var step = steps[at];
            if (step.Event is RecordCorrected { Confirmed: not null } or Reported or MinutesApproved or MinutesPublished)
                return [];
            isAfterUndo |= step.Event is RecordCorrected;
            if (!MeetingDecider.IsOfTheSession(step.Event) || step.Event is RollRevised)
                continue;
            if (IsOwnAttendance(step))
            {
                cameOrWent.Add(StepSeats.Of(step.Event)!.Value);
                continue;
            }

            var command = CommandAround(steps, at);
            var isActedOn = (step.Event is RollOpened && cameOrWent.Count > 0)
                || (StepSeats.Of(step.Event) is { } seat && cameOrWent.Contains(seat));
            // Undoing step after step must not reach a result that has stood.
            var isSettled = command.Exists(one => one.Event is LateRecordConfirmed or RecordCorrected or BallotCorrected
                || (isAfterUndo && one.Event is VoteClosed or VoteVoided));
            return isActedOn || isSettled ? [] : command;
        }

        return [];
    }

    private static List<Recorded<MeetingEvent>> CommandAround(ImmutableList<Recorded<MeetingEvent>> steps, int at)
    {
        var (first, last) = (at, at);
        while (first > 0 && steps[first].Part > 0 && steps[first - 1].Command == steps[at].Command)
            first--;
        while (last + 1 < steps.Count && steps[last + 1].Part > 0 && steps[last + 1].Command == steps[at].Command)
            last++;
        return [.. steps.GetRange(first, last - first + 1)];
    }

    /// <summary>An alternate who steps out is not known by the seat, and counts as having acted.</summary>
    private static bool IsOwnAttendance(Recorded<MeetingEvent> step) => step.Event switch
    {
        CheckedIn e => e.Occupant == step.Actor.Member,
        SteppedOut or Returned or Left => StepSeats.Of(step.Event) == step.Actor.Member,
        _ => false,
    };

    /// <summary>Null for what can't be undone. A closed roll call has shown its ballots, and an open one has its own tools.</summary>
    private static string? NameOf(Meeting meeting, MeetingEvent first)
    {
        var (plan, session) = (meeting.ItsPlan, meeting.ItsSession!);
        return first switch
        {
            RollOpened => "the opening of the roll",
            CheckedIn e => $"the check-in of {e.Name.DisplayName}",
            SteppedOut or Returned or Left => $"the change of attendance of {Member()}",
            Recused => $"the recusal of {Member()}",
            CalledToOrder => "the call to order",
            ChairTaken or ProTemNamed => "the change of the chair",
            Recessed { ClosedSessionOn: not null } => "the start of the closed session",
            Recessed => "the recess",
            Resumed { Report: not null } => "the end of the closed session",
            Resumed => "the end of the recess",
            Adjourned or Resolved or ResolutionDecided => "the adjournment",
            ItemCalled e => Item("the call of", e.Item),
            ItemFinished when session.Item is { } next => Item("the call of", next),
            ItemFinished e => Item("the end of", e.Item),
            ItemPulled e => Item("the pulling of", e.Item),
            Excepted e => Item($"the separate vote of {Member()} on", e.Item),
            DisputesAnnounced => "the reading of the dispute",
            StageOpened { Stage: Stage.PublicComment } => "the opening of public comment",
            StageOpened => "the last step on this item",
            Recognised or SpeechEnded => "the change of speaker",
            Moved => "the motion",
            Seconded => "the second",
            TakenUpWithoutSecond or DiedForWantOfSecond => "the ruling on the second",
            MotionWithdrawn => "the withdrawal of the motion",
            AmendedByConsent => "the friendly amendment",
            NominationsOpened => "the opening of nominations",
            Nominated => "the nomination",
            NominationSeconded => "the second",
            NominationAnswered => "the nominee’s answer",
            NominationsClosed => "the close of nominations",
            CandidatePut => "the call of the next candidate",
            OfficesHandedOver => "the handover to the new officers",
            PointRaised => "the point of order",
            PointRuledOn or RuledInOrder or ActRuledInOrder => "the ruling",
            VoteOpened => "the opening of the vote",
            VoteClosed e when session.Votes.ResultOf(e.Vote)?.Vote.Method != Voting.VoteMethod.RollCall => "the result of the vote",
            VoidProposed => "the request to void the vote",
            VoteVoided when meeting is Meeting.Sitting => "the voiding of the vote",
            _ => null,
        };

        string Member() =>
            (session.Roll.FindEver(StepSeats.Of(first)!.Value) is { } seat
                ? CorrectableSteps.LastCalled(meeting.Journal.Steps, seat)
                : null)
            ?? "a member";

        string Item(string act, int item) => FormattableString.Invariant($"{act} item {plan.NumberOf(item)}");
    }
}
