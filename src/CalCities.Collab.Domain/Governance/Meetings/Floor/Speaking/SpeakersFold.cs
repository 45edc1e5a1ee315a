namespace CalCities.Collab.Meetings.Floor;

internal static class SpeakersFold
{
    public static Speakers After(Session before, Recorded<MeetingEvent> recorded)
    {
        var speakers = before.Speakers;
        return recorded.Event switch
        {
            MeetingEvent.AskedToSpeak e => speakers.WithLast(Listed(before.Roll, e, recorded.Actor)) with { LastSpeaker = e.Speaker },
            MeetingEvent.SpeakerSkipped e => speakers.WithLast(speakers.Find(e.Speaker)!),
            MeetingEvent.TakenOffList e => Off(speakers, e.Speaker),
            MeetingEvent.Recognised e =>
                Off(speakers, e.Speaker) with { Speech = new(speakers.Find(e.Speaker)!, recorded.Time, e.Seconds) },
            MeetingEvent.TimeExtended e => Extended(speakers, e.Seconds),
            MeetingEvent.SpeechEnded e => Ended(speakers, e.SpokeSeconds),
            MeetingEvent.SpeechesLimited e => speakers with { SpeechSeconds = e.Seconds },
            MeetingEvent.AudioReported e =>
                speakers with { Unheard = e.CanBeHeard ? speakers.Unheard.Remove(e.Seat) : [.. speakers.Unheard.Union([e.Seat])] },
            MeetingEvent.ListClosed => speakers with { IsListClosed = true },
            MeetingEvent.ListOpened => speakers with { IsListClosed = false },

            MeetingEvent.SteppedOut e => Gone(e.Seat.Equals),
            MeetingEvent.Left e => Gone(e.Seat.Equals) with { Unheard = speakers.Unheard.Remove(e.Seat) },
            MeetingEvent.RollRevised e => Gone(seat => e.Vacated.Contains(seat) || e.Emptied.Contains(seat)),
            MeetingEvent.Recused e when e.Item != before.Item => speakers,
            MeetingEvent.Recused e => Gone(e.Seat.Equals),

            MeetingEvent.Recessed or MeetingEvent.VoteOpened => CutOff(),
            MeetingEvent.ItemCalled e => Without(CutOff(), seat => before.Roll.IsRecused(seat, e.Item)) with { IsListClosed = false },
            MeetingEvent.ItemFinished or MeetingEvent.Adjourned or MeetingEvent.CallToOrderUndone => CutOff() with { Waiting = [] },
            _ => throw MeetingFold.CannotFollow(recorded),
        };

        // Whoever goes loses the floor, and their place on the list.
        Speakers Gone(Func<MemberId, bool> goes) =>
            Without(speakers.Speech?.Speaker.Seat is { } seat && goes(seat) ? CutOff() : speakers, goes);

        // A speech that something else ends counts as long as it lasted.
        Speakers CutOff() => Ended(speakers, speakers.Speech?.SecondsUntil(recorded.Time) ?? 0);
    }

    private static ListedSpeaker Listed(Roll roll, MeetingEvent.AskedToSpeak e, ActorName by)
    {
        var entered = e.Seat is { } seat ? roll.EntryOf(seat, by) : EnteredBy.Themselves;
        return new(e.Speaker, e.Seat, e.Name, e.Affiliation, e.Side, e.Seconds) { Entered = entered };
    }

    /// <summary>In older logs a speech ran on through a vote, so there may be none to extend.</summary>
    private static Speakers Extended(Speakers speakers, int more) =>
        speakers.Speech is { } speech ? speakers with { Speech = speech with { Seconds = speech.Seconds + more } } : speakers;

    private static Speakers Ended(Speakers speakers, int seconds) => speakers.Speech is { Speaker: var speaker }
        ? speakers.WithRecent(speaker.Seat) with { Speech = null, Spoken = Sum(speakers.Spoken, speaker, seconds) }
        : speakers;

    private static ImmutableArray<SpeakingTime> Sum(ImmutableArray<SpeakingTime> spoken, ListedSpeaker by, int seconds)
    {
        if (spoken.FirstOrDefault(time => (time.Seat, time.Name, time.Affiliation) == (by.Seat, by.Name, by.Affiliation)) is { } known)
            return spoken.Replace(known, known with { Speeches = known.Speeches + 1, Seconds = known.Seconds + seconds });
        return spoken.Length >= MeetingLimits.MaxSpoken ? spoken : spoken.Add(new(by.Seat, by.Name, by.Affiliation, 1, seconds));
    }

    private static Speakers Off(Speakers speakers, int number) =>
        speakers with { Waiting = speakers.Waiting.RemoveAll(speaker => speaker.Speaker == number) };

    private static Speakers Without(Speakers speakers, Func<MemberId, bool> goes) =>
        speakers with { Waiting = speakers.Waiting.RemoveAll(speaker => speaker.Seat is { } seat && goes(seat)) };
}
