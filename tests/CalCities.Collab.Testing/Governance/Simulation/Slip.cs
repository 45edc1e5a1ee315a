namespace CalCities.Collab.Simulation;

/// <summary>Ghost: an absent member is checked in and voted for. Missed: a step is not entered. Stray: an extra one is.</summary>
public enum Slip
{
    Ghost, MissedMember, WrongMember, WrongPlace, MissedLeaving, WrongLeaver, WrongOfficer, WrongTime, WrongDay,
    WrongItem, WrongEnding, WrongPull, WrongPuller, WrongRecusal, MissedRecusal, WrongInterest, WrongClosedSession,
    WrongMover, WrongSeconder, WrongWords, WrongDestination, WrongMethod, WrongBallot, MissedBallot, WrongHands, WrongVoiceResult,
    StrayStart, StrayItem, StrayPull, StrayRecusal, StrayMotion, StrayVoid, StrayRecess, StrayChair, StrayAdjournment,
}

/// <summary>Steps are numbered from 0. A CorrectsAfter beyond the last step leaves the correction for another day.</summary>
/// <param name="PrefersUndo">She presses Undo at once, if the slip is one that can be undone.</param>
public sealed record PlannedSlip(Slip Kind, int Step, int CorrectsAfter, bool PrefersUndo);
