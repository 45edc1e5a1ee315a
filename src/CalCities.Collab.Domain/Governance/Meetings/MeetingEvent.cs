namespace CalCities.Collab.Meetings;

/// <summary>
/// Everything that can have happened in a meeting. Kinds are added, never changed: the log keeps them for ever.
/// Where an act is another's than the seat's, Recorded says who entered it.
/// </summary>
public closed partial record MeetingEvent
{
}
