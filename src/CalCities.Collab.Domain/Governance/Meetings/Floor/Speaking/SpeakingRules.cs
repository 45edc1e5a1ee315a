using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The list of speakers, and their time.</summary>
internal static class SpeakingRules
{
    public static Decision<MeetingEvent> AskToSpeak(MeetingContext context, MeetingCommand.AskToSpeak c)
    {
        var (seat, isHeardAnyTime) = (context.Roll.Find(c.Seat), c.Side == Side.PointOfOrder);
        if (context.NotTakingPart(c.Seat, MeetingRights.TakePart) is { } refusal)
            return refusal;
        if (!isHeardAnyTime && context.OutOfOrder(seat, Move.Of(Act.AskToSpeak)) is { } outOfOrder)
            return outOfOrder;
        if (context.Speakers.Waiting.Any(speaker => speaker.Seat == c.Seat))
            return context.Naming(seat!, MeetingRefusals.OnTheListAlready, MeetingRefusals.OnTheListFor);
        if (context.Speakers.Waiting.Length >= MeetingLimits.MaxSpeakers)
            return MeetingRefusals.ListFull;
        return new MeetingEvent.AskedToSpeak(context.Speakers.LastSpeaker + 1, c.Seat, seat!.Called!, "", c.Side);
    }

    public static Decision<MeetingEvent> ReportAudio(MeetingContext context, MeetingCommand.ReportAudio c)
    {
        if (context.NotTakingPart(c.Seat, MeetingRights.TakePart) is { } refusal)
            return refusal;
        var isNews = context.Speakers.Unheard.Contains(c.Seat) == c.CanBeHeard;
        return isNews ? new MeetingEvent.AudioReported(c.Seat, c.CanBeHeard) : Decision<MeetingEvent>.Accept();
    }

    public static Decision<MeetingEvent> AddSpeaker(MeetingContext context, MeetingCommand.AddSpeaker c)
    {
        var affiliation = PlainText.Line(c.Affiliation);
        if (context.Lacks(MeetingRights.KeepRoll) is { } refusal)
            return refusal;
        if (Cleaned.Name(c.Name) is not { } name || affiliation.Length > MeetingLimits.MaxNameLength)
            return MeetingRefusals.BadName;
        if (IsOutOfRange(c.Seconds))
            return MeetingRefusals.BadSeconds;
        if (context.Speakers.Waiting.Length >= MeetingLimits.MaxSpeakers)
            return MeetingRefusals.ListFull;
        return new MeetingEvent.AskedToSpeak(context.Speakers.LastSpeaker + 1, null, name, affiliation, Side.Comment)
        {
            Seconds = c.Seconds,
        };
    }

    public static Decision<MeetingEvent> TakeOffList(MeetingContext context, MeetingCommand.TakeOffList c)
    {
        var speaker = context.Speakers.Find(c.Speaker);
        var seat = speaker?.Seat is { } at ? context.Roll.Find(at) : null;
        if (context.LacksForSeat(MeetingRights.TakeBack, seat) is { } refusal)
            return refusal;
        if (speaker is null)
            return MeetingRefusals.NoSuchSpeaker;
        return new MeetingEvent.TakenOffList(c.Speaker);
    }

    public static Decision<MeetingEvent> Recognise(MeetingContext context, MeetingCommand.Recognise c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Speakers.Find(c.Speaker) is not { } speaker)
            return MeetingRefusals.NoSuchSpeaker;
        if (Parliamentarian.Validate(context.Session, context.Officer, speaker) is { } reason)
            return reason.Refusal;
        if (IsOutOfRange(c.Seconds))
            return MeetingRefusals.BadSeconds;
        var recognized = new MeetingEvent.Recognised(c.Speaker, c.Seconds);
        return context.Speakers.Speech is { } before ? Decision<MeetingEvent>.Accept(Ended(before, context.Time), recognized) : recognized;
    }

    /// <summary>A closed list doesn't stop the chair, who closed it. Closed debate does.</summary>
    public static Decision<MeetingEvent> RecognizeMember(MeetingContext context, MeetingCommand.RecognizeMember c)
    {
        var speakers = context.Speakers;
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Roll.Find(c.Seat) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        if (context.Session.IsOut(seat))
            return context.Recused(seat);
        if (!seat.IsPresent)
            return context.NotPresent(seat);
        if (speakers.Waiting.FirstOrDefault(speaker => speaker.Seat == c.Seat) is { } listed)
            return Recognise(context, new(listed.Speaker, listed.Seconds ?? speakers.SpeechSeconds));
        if (speakers.Speech?.Speaker.Seat == c.Seat)
            return Decision<MeetingEvent>.Accept();

        var hand = new ListedSpeaker(speakers.LastSpeaker + 1, c.Seat, seat.Called!, "", Side.Comment, Seconds: null);
        // The hand's side is unknown, and it counts as debate: only the public may still comment once debate is closed.
        if (Parliamentarian.Validate(context.Session, context.Officer, hand with { Side = Side.Question }) is { } reason)
            return reason.Refusal;
        MeetingEvent[] ended = speakers.Speech is { } before ? [Ended(before, context.Time)] : [];
        var asked = new MeetingEvent.AskedToSpeak(hand.Speaker, hand.Seat, hand.Name, hand.Affiliation, hand.Side);
        return Decision<MeetingEvent>.Accept([asked, .. ended, new MeetingEvent.Recognised(hand.Speaker, speakers.SpeechSeconds)]);
    }

    public static Decision<MeetingEvent> SkipSpeaker(MeetingContext context, MeetingCommand.SkipSpeaker c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Speakers.Find(c.Speaker) is not { } speaker)
            return MeetingRefusals.NoSuchSpeaker;
        if (context.Speakers.WithLast(speaker).Waiting.SequenceEqual(context.Speakers.Waiting))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.SpeakerSkipped(c.Speaker);
    }

    public static Decision<MeetingEvent> LimitSpeeches(MeetingContext context, MeetingCommand.LimitSpeeches c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (IsOutOfRange(c.Seconds))
            return MeetingRefusals.BadSeconds;
        if (c.Seconds == context.Speakers.SpeechSeconds)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.SpeechesLimited(c.Seconds);
    }

    /// <summary>Added to what is left, or from now.</summary>
    public static Decision<MeetingEvent> ExtendTime(MeetingContext context, MeetingCommand.ExtendTime c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Speakers.Speech is not { } speech)
            return MeetingRefusals.NobodySpeaks;
        var overrun = Math.Max(0, speech.SecondsUntil(context.Time) - speech.Seconds);
        if (IsOutOfRange(c.Seconds) || IsOutOfRange(speech.Seconds + overrun + c.Seconds))
            return MeetingRefusals.BadSeconds;
        return new MeetingEvent.TimeExtended(speech.Speaker.Speaker, overrun + c.Seconds);
    }

    public static Decision<MeetingEvent> EndSpeech(MeetingContext context)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Speakers.Speech is not { } speech)
            return MeetingRefusals.NobodySpeaks;
        return Ended(speech, context.Time);
    }

    public static Decision<MeetingEvent> CloseList(MeetingContext context)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        return context.Speakers.IsListClosed ? Decision<MeetingEvent>.Accept() : new MeetingEvent.ListClosed();
    }

    public static Decision<MeetingEvent> OpenList(MeetingContext context)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        return context.Speakers.IsListClosed ? new MeetingEvent.ListOpened() : Decision<MeetingEvent>.Accept();
    }

    /// <summary>Whatever ends public comment also ends the speech that is under way.</summary>
    public static Decision<MeetingEvent> EndSpeechIfPublicCommentEnds(Meeting meeting, Decision<MeetingEvent> decision, DateTimeOffset now)
    {
        if (meeting is not Meeting.Sitting { Session: { Business.Stage: Stage.PublicComment, Speakers.Speech: { } speech } session })
            return decision;
        var closesComment = decision.Events.Any(happened => happened switch
        {
            MeetingEvent.StageOpened e => e.Stage != Stage.PublicComment,
            MeetingEvent.BusinessReopened e => session.Item is { } up && e.Items.Contains(up),
            _ => happened is MeetingEvent.Moved,
        });
        return closesComment ? Decision<MeetingEvent>.Accept([Ended(speech, now), .. decision.Events]) : decision;
    }

    private static bool IsOutOfRange(int? seconds) => seconds is < MeetingLimits.MinSpeechSeconds or > MeetingLimits.MaxSpeechSeconds;

    private static MeetingEvent.SpeechEnded Ended(Speech speech, DateTimeOffset at) => new(speech.Speaker.Speaker, speech.SecondsUntil(at));
}
