using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What the chair of a practice meeting would hear in a real room.</summary>
public static class PlayedWords
{
    /// <summary>Null while the room is quiet.</summary>
    public static string? Heard(Session session)
    {
        if (session.Speakers.Speech?.Speaker is { Seat: { } seat } speaker && PracticeCast.IsPlayed(seat) && !HasFinished(session, speaker))
            return $"{speaker.Name}: “{SpeechOf(session, speaker)}”";
        return session switch
        {
            { Phase: not Phase.InSession } => null,
            { Vote: { Method: VoteMethod.HandCount, Hands: null } } => "Hands go up, and the clerk counts them.",
            { Vote.Method: VoteMethod.Voice, Top: { } motion } => Voices(PlayedMembers.Count(session, motion)),
            { Vote: { Method: VoteMethod.RollCall } vote } when AwaitsChair(session, vote) => "You vote too: press Yes, No or Abstain.",
            { Vote: not null } or { Top: not null } or { Speakers.Speech.Speaker.Seat: null } => null,
            { Business: { IsForAction: true, AsksRecusals: true } } => "No member declares a conflict of interest.",
            { Item: not null, Business.Stage: Stage.PublicComment } => "Nobody from the public comes forward.",
            { Item: PracticeAgenda.ActionItem, Business.Stage: Stage.Report } => "Staff: “We recommend two workshops next year.”",
            _ => null,
        };
    }

    /// <summary>A question on the report is over once the item has moved on, even if the chair has left the clock running.</summary>
    private static bool HasFinished(Session session, ListedSpeaker speaker) =>
        speaker.Seat == PracticeCast.Questioner && speaker.Side == Side.Question && session.Business.Stage > Stage.Questions;

    private static bool AwaitsChair(Session session, BallotBox vote) =>
        session.Roll.Presiding is { } chair && Teller.Unaccounted(session, vote).Contains(chair);

    private static string Voices(CountedHands voices) => voices switch
    {
        { No: 0 } => "You hear only ayes.",
        _ when voices.Yes > voices.No => "You hear many more ayes than noes.",
        _ => "You hear at least as many noes as ayes.",
    };

    private static string SpeechOf(Session session, ListedSpeaker speaker)
    {
        if (speaker.Seat == PracticeCast.Amender && session.Business.Motions is [{ Item: PracticeAgenda.ActionItem, Wording: 1 } main, ..])
            return PracticeAgenda.IsAboutWorkshops(main.Words) ? "Two are too few. Let’s make it three." : "I would like a report back.";
        if (session.Top is { } motion)
            return PlayedMembers.ChoiceOf(speaker.Seat!.Value, motion) == Choice.Yes ? "I support this. Thank you." : "I have my doubts.";
        if (speaker.Seat == PracticeCast.Announcer && !session.Business.IsForAction)
            return "Would you all like a tour of our new library?";
        if (speaker.Seat == PracticeCast.Questioner && session.Item == PracticeAgenda.ActionItem)
            return "Is this in the budget? Good, thank you.";
        return "I have nothing to add. Thank you.";
    }
}
