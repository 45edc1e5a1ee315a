using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>Asking for the floor, giving it, and the speakers' time.</summary>
internal static class SpeakerActions
{
    private static readonly int[] Times = [60, 120, 180, 300, 600, 1_200];
    private static readonly Side[] Sides = [Side.For, Side.Against, Side.Question, Side.PointOfOrder];

    public static IEnumerable<MeetingAction> Of(Room room)
    {
        var (session, speakers) = (room.Session!, room.Session!.Speakers);
        if (!speakers.Spoken.IsEmpty)
            yield return new("Speaking time so far") { Panel = Panel.SpeakingTimes };
        if (session.Phase != Phase.InSession)
            yield break;

        if (room.Role.CanKeepRoll)
            yield return AddSpeaker();
        if (room is { Role.HasStage: true, Mine: not null })
            yield return new("Ask to speak yourself") { Lists = Own };
        if (room.Role.Kind == RoleKind.Clerk)
        {
            var side = ActionField.OneOf("To speak", Sides, MeetingWords.Of);
            yield return new MeetingAction("A member asks to speak") { Button = "Add to the list" }
                .OfMember(room, [side], (seat, answers) => new MeetingCommand.AskToSpeak(seat, answers.Choice<Side>(side)));
        }

        foreach (var action in room.Role.CanTakeChairsSteps ? OfChair(room) : [])
            yield return action;
    }

    /// <summary>A member's own request. A point of order is heard on a closed list too.</summary>
    public static IEnumerable<MeetingAction> Own(Room room)
    {
        if (room.Mine is not { } seat)
            return [];
        if (room.Session!.Speakers.Waiting.FirstOrDefault(speaker => speaker.Seat == seat.Holder) is { } listed)
            return [new("Take my name off the list", new MeetingCommand.TakeOffList(listed.Speaker)) { Done = "You are off the list." }];

        var against = Parliamentarian.Validate(room.Session, room.Me, seat, Move.Of(Act.AskToSpeak));
        return Sides.Select(side => new MeetingAction(MeetingWords.Of(side), new MeetingCommand.AskToSpeak(seat.Holder, side))
        {
            Group = "What do you want to say?",
            Against = side == Side.PointOfOrder && against is { Yields: true } ? null : against,
            Done = "You asked to speak.",
        });
    }

    /// <summary>Null unless the viewer takes part remotely, or has said that she can't be heard.</summary>
    public static MeetingAction? Audio(Room room)
    {
        if (room.Mine is not { } seat || !room.Session!.TakesPart(seat))
            return null;
        if (room.Session.Speakers.Unheard.Contains(seat.Holder))
            return new("I can be heard again", new MeetingCommand.ReportAudio(seat.Holder, CanBeHeard: true));
        return seat.IsRemote ? new("I can’t be heard", new MeetingCommand.ReportAudio(seat.Holder, CanBeHeard: false)) : null;
    }

    public static MeetingAction AddSpeaker()
    {
        ActionField name = new("Name", FieldKind.Line) { MaxLength = MeetingLimits.MaxNameLength, Refusal = MeetingRefusals.BadName };
        var speaksFor = name with { Label = "Speaks for", IsOptional = true, Refusal = null };
        var time = ActionField.OneOf("Their own time limit", Times, MeetingWords.Minutes) with { IsOptional = true };
        return new MeetingAction("Add a speaker") { Button = "Add to the list", Keywords = "public comment guest staff" }.Asking(
            [name, speaksFor, time],
            answers => new MeetingCommand.AddSpeaker(answers[name], answers[speaksFor])
            {
                Seconds = answers[time].Length == 0 ? null : answers.Number(time),
            });
    }

    public static MeetingAction Recognize(string name, Room room, ListedSpeaker speaker) =>
        new(name, new MeetingCommand.Recognise(speaker.Speaker, speaker.Seconds ?? room.Session!.Speakers.SpeechSeconds));

    public static MeetingAction EndSpeech { get; } = new("Done speaking", new MeetingCommand.EndSpeech());

    private static IEnumerable<MeetingAction> OfChair(Room room)
    {
        var speakers = room.Session!.Speakers;
        if (speakers.Speech is not null)
        {
            yield return EndSpeech;
            yield return new("+1 minute", new MeetingCommand.ExtendTime(60));
            yield return new("+30 seconds", new MeetingCommand.ExtendTime(30));
        }

        if (!speakers.Waiting.IsEmpty)
            yield return new("Change the order of speakers") { Lists = Waiting, Keywords = "list skip remove recognize" };
        var time = ActionField.OneOf("Each speaker has", Times.Append(speakers.SpeechSeconds).Distinct().Order(), MeetingWords.Minutes);
        time = time with { Initial = ActionField.ValueOf(speakers.SpeechSeconds) };
        yield return new MeetingAction("Set the speaking time") { Button = "Set the time" }
            .Asking([time], answers => new MeetingCommand.LimitSpeeches(answers.Number(time)));

        if (!speakers.IsListClosed)
        {
            yield return new("Close the list of speakers", new MeetingCommand.CloseList());
            yield break;
        }

        yield return new("Open the list of speakers", new MeetingCommand.OpenList());
        if (Parliamentarian.Validate(room.Session, Move.Of(Act.AskToSpeak)) is { } closed)
            yield return new("Let one more member ask to speak") { Against = closed, Move = Move.Of(Act.AskToSpeak) };
    }

    private static IEnumerable<MeetingAction> Waiting(Room room) =>
        from speaker in room.Session!.Speakers.Waiting
        from action in new[]
        {
            Recognize($"Recognize {speaker.Name}", room, speaker),
            new MeetingAction($"Skip {speaker.Name} for now", new MeetingCommand.SkipSpeaker(speaker.Speaker)),
            new MeetingAction($"Remove {speaker.Name}", new MeetingCommand.TakeOffList(speaker.Speaker)),
        }
        select action;
}
