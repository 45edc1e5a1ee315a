namespace CalCities.Collab.Meetings.Floor.Panels;

/// <summary>The steps that a motion goes through, in order. A page shows these names.</summary>
public enum MotionStep
{
    Motion,
    Debate,
    Vote,
    Result,
}
