using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>Clears what a card said about a press once the meeting has moved on.</summary>
internal sealed class StaleOutcomes
{
    private static readonly string MovedOn = MeetingRefusals.MovedOn("").Code;

    private object? moment;
    private object? spared;

    /// <summary>Call it whenever the card gets its room.</summary>
    public void Forget(Room room, params ReadOnlySpan<Sending> sendings)
    {
        var session = room.Session;
        var now = (room.View.Meeting, session?.Phase, session?.Item, session?.Business.Stage, session?.Top?.Motion, session?.Vote?.Vote);
        if (now.Equals(moment))
            return;
        moment = now;
        foreach (var sending in sendings)
        {
            // A refusal that reports a change can reach the page before that change does, so it outlasts one.
            if (sending.Refused?.Code == MovedOn && !ReferenceEquals(sending.Refused, spared))
                spared = sending.Refused;
            else
                sending.Forget();
        }
    }
}
