using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>What can be corrected about each kind of step. The rules refuse by this, and the page offers by it.</summary>
public static class CorrectableSteps
{
    /// <summary>What its member did, if another member can be named instead.</summary>
    public static string? DeedOf(MeetingEvent step) => step switch
    {
        Moved e => $"made the {MotionMinutes.NameOf(e.Kind)}",
        Seconded => "seconded the motion",
        ItemPulled => "pulled an item from the consent calendar",
        Excepted e => $"voted {e.Choice} apart from the consent calendar",
        PointRaised => "raised a point of order",
        Nominated e => $"nominated {e.Name}",
        NominationSeconded => "seconded the nomination",
        Objected or RollCallDemanded { Seat: not null } => "asked for a roll call",
        Recused => "was recused",
        SteppedOut => "stepped out",
        Left { WasMistaken: false } => "left",
        _ => null,
    };

    /// <summary>Null where the hub wrote the words from the motion's effect.</summary>
    public static MotionWords? WordsOf(MeetingEvent step) => step switch
    {
        Moved { To: null, Covers.IsEmpty: true } e => e.Words,
        AmendedByConsent e => e.Words,
        _ => null,
    };

    /// <summary>Null where the minutes give no time for it, or where its time decides who was in the room for a vote.</summary>
    public static string? TimedAct(MeetingEvent step) => step switch
    {
        CalledToOrder => "The call to order",
        Recessed => "The recess",
        Resumed => "The end of the recess",
        ChairTaken => "The change of the chair",
        Adjourned => "The adjournment",
        _ => null,
    };

    /// <summary>The subject or the report of a closed session; null for any other step.</summary>
    public static string? ClosedSessionWords(MeetingEvent step) => (step as Recessed)?.ClosedSessionOn ?? (step as Resumed)?.Report;

    public static bool CanBeStruck(MeetingEvent step) => step is CalledToOrder or Adjourned or Recessed or ItemCalled or Recognised
        or Moved or AmendedByConsent or Excepted or PointRaised or Nominated or Recused or SteppedOut or Left { WasMistaken: false }
        or ItemPulled or ChairTaken
        or NominationSeconded or NominationAnswered or NominationsOpened { Office: not null } or OfficesHandedOver;

    /// <summary>What an officer did, if this step says who presides.</summary>
    public static string? PresidingAct(MeetingEvent step) => step switch
    {
        CalledToOrder => "called the meeting to order",
        ChairTaken => "took the chair",
        ProTemNamed => "was named to preside",
        _ => null,
    };

    /// <summary>Whether this paragraph of the minutes, which that step began, is the hub's statement of a fact.</summary>
    public static bool IsStatedBy(MeetingEvent step, int part) => step switch
    {
        _ when part == ParagraphKey.CorrectionPart => false,
        Scheduled => part <= AttendanceMinutes.LastPart,
        // A recusal that a correction added shares the line of its item's call.
        Recused => part == 0,
        _ => step is CalledToOrder or Adjourned or Recessed or Resumed or ChairTaken or ProTemNamed or ItemPulled or ItemFinished or Moved
            or AmendedByConsent or DiedForWantOfSecond or MotionWithdrawn or Recused or RecusalTakenBack
            or NominationsOpened { Office: not null } or Nominated { Member: not null } or NominationSeconded or NominationAnswered,
    };

    /// <summary>When a step happened. A record from paper has the times of its call to order and its adjournment.</summary>
    public static DateTimeOffset TimeOf(IReadOnlyList<Recorded<MeetingEvent>> steps, int place)
    {
        var paper = steps.LastOrDefault(step => step.Event is LateRecordConfirmed);
        return (steps[place].Event, paper?.Event) switch
        {
            (Adjourned, LateRecordConfirmed record) => record.Ended,
            (CalledToOrder, LateRecordConfirmed record) when paper!.Version < steps[place].Version => record.Began,
            _ => steps[place].Time,
        };
    }

    internal static int? ItemNamedBy(MeetingEvent step) => step switch
    {
        Recused e => e.Item,
        RecusalTakenBack e => e.Item,
        ItemPulled e => e.Item,
        Excepted e => e.Item,
        _ => null,
    };

    /// <summary>-1 before the call to order, and when it was undone.</summary>
    internal static int PlaceOfCall(List<Recorded<MeetingEvent>> steps)
    {
        var place = steps.FindLastIndex(step => step.Event is CalledToOrder or CallToOrderUndone or RollClosed);
        return place >= 0 && steps[place].Event is CalledToOrder ? place : -1;
    }

    /// <summary>Whoever was last checked in to a seat, even if that was taken back; null if nobody ever was.</summary>
    public static string? LastCalled(IEnumerable<Recorded<MeetingEvent>> steps, MeetingSeat seat) =>
        steps.Select(step => step.Event).OfType<CheckedIn>().LastOrDefault(e => e.Seat == seat.Holder) is { } last
            ? (seat with { Occupant = last.Occupant, Name = last.Name }).Called
            : null;
}
