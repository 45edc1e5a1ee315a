namespace CalCities.Collab.Meetings;

/// <summary>
/// Everything that can have happened in a meeting. Kinds are added, never changed: the log keeps them for ever.
/// Where an act is another's than the seat's, Recorded says who entered it.
/// </summary>
public closed partial record MeetingEvent
{
    // The kinds are grouped by slice. A switch over all of them is written as three, because the compiler's time for checking that
    // a switch is complete grows steeply with its kinds: one switch over all of them takes as long as the rest of the project.

    /// <summary>Something that happens before the meeting: to its time, its agenda or its invitations.</summary>
    public closed record OfPreparing : MeetingEvent;

    /// <summary>Something that happens in the room.</summary>
    public closed record OfFloor : MeetingEvent;

    /// <summary>Something that happens to the meeting's record: its minutes and corrections.</summary>
    public closed record OfRecord : MeetingEvent;
}
