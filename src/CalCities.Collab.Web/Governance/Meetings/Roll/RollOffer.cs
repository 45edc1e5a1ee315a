namespace CalCities.Collab.Meetings;

/// <summary>Something that chair or clerk can do with a seat of the roll. Done: what the roll says afterward.</summary>
public sealed record RollOffer(string Words, MeetingCommand Command, string Done = "", RollOffer? Undo = null)
{
    /// <summary>False once the member has left or someone else has the seat, or the vote that it was about has ended.</summary>
    internal bool CanBeUndone(Session session) => (Command, Undo?.Command) switch
    {
        (MeetingCommand.CheckIn sat, _) => session.Roll.Find(sat.Seat) is { IsPresent: true } seat && seat.Occupant == sat.Occupant,
        (_, MeetingCommand.TakeBackSilence back) => session.Vote?.Vote == back.Vote,
        _ => false,
    };
}
