using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The seat that a step is about.</summary>
public static class StepSeats
{
    /// <summary>Null for a step that names none.</summary>
    public static MemberId? Of(MeetingEvent step) => step switch
    {
        CheckedIn e => e.Seat,
        SteppedOut e => e.Seat,
        Returned e => e.Seat,
        Left e => e.Seat,
        Recused e => e.Seat,
        ProTemNamed e => e.Seat,
        ItemPulled e => e.Seat,
        Excepted e => e.Seat,
        AskedToSpeak e => e.Seat,
        Moved e => e.Seat,
        Seconded e => e.Seat,
        Nominated e => e.Seat,
        NominationSeconded e => e.Seat,
        PointRaised e => e.Seat,
        Objected e => e.Seat,
        RollCallDemanded e => e.Seat,
        MoreTimeAsked e => e.Seat,
        Voted e => e.Seat,
        BallotRepeated e => e.Seat,
        BallotTakenOut e => e.Seat,
        BallotCorrected e => e.Seat,
        DidNotAnswer e => e.Seat,
        MarkedSilent e => e.Seat,
        SilenceTakenBack e => e.Seat,
        _ => null,
    };

    /// <summary>The same step, taken by whoever sits in another seat.</summary>
    internal static MeetingEvent With(MeetingEvent step, MeetingSeat other) => step switch
    {
        CheckedIn e => e with { Seat = other.Holder, Occupant = other.Occupant!.Value, Name = other.Name! },
        SteppedOut e => e with { Seat = other.Holder },
        Returned e => e with { Seat = other.Holder },
        Left e => e with { Seat = other.Holder },
        Recused e => e with { Seat = other.Holder },
        ProTemNamed e => e with { Seat = other.Holder, Member = other.Occupant!.Value },
        ItemPulled e => e with { Seat = other.Holder },
        Excepted e => e with { Seat = other.Holder },
        AskedToSpeak e => e with { Seat = other.Holder, Name = other.Called! },
        Moved e => e with { Seat = other.Holder },
        Seconded e => e with { Seat = other.Holder },
        Nominated e => e with { Seat = other.Holder },
        NominationSeconded e => e with { Seat = other.Holder },
        PointRaised e => e with { Seat = other.Holder },
        Objected e => e with { Seat = other.Holder },
        RollCallDemanded e => e with { Seat = other.Holder },
        MoreTimeAsked e => e with { Seat = other.Holder },
        Voted e => e with { Seat = other.Holder },
        BallotRepeated e => e with { Seat = other.Holder },
        BallotTakenOut e => e with { Seat = other.Holder },
        BallotCorrected e => e with { Seat = other.Holder },
        DidNotAnswer e => e with { Seat = other.Holder },
        MarkedSilent e => e with { Seat = other.Holder },
        SilenceTakenBack e => e with { Seat = other.Holder },
        _ => throw new System.Diagnostics.UnreachableException($"{step.GetType().Name} names no seat."),
    };
}
