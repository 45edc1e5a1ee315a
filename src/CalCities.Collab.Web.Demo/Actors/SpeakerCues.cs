using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Demo.Actors;

/// <summary>Before each vote of the live meeting, a few members speak. A visitor who asks for the floor gets it in her turn.</summary>
internal static class SpeakerCues
{
    /// <summary>Actors are cut short, so that a visitor reaches the vote within half a minute.</summary>
    private const int SecondsEach = 7;

    private static readonly Side[] Sides = [Side.For, Side.Against, Side.Question];

    /// <summary>Null once the debate on the pending motion is over.</summary>
    public static DemoCue? Next(Session session, MemberId chair, DemoMoment moment)
    {
        var speakers = session.Speakers;
        if (speakers.Waiting is [var next, ..])
            return DemoCue.Of(chair, new MeetingCommand.Recognise(next.Speaker, speakers.SpeechSeconds), SecondsEach);
        if (speakers.Speech is not null || speakers.IsListClosed || session.Top!.IsDebateClosed)
            return null;

        var actors = session.Taking.Select(seat => seat.Holder).Where(seat => seat != chair && moment.IsFree(seat)).Reverse();
        var asking = actors.Skip(session.Top.Motion % 8 * Sides.Length).Zip(Sides).ToList();
        if (asking.Count == 0)
            return null;
        return new([.. asking.Select(one => (one.First, (ICommand)new MeetingCommand.AskToSpeak(one.First, one.Second)))], Rest: 0);
    }
}
