namespace CalCities.Collab.Briefings;

using static BriefingCommand;

/// <summary>
/// The rules of a briefing, in four parts: <see cref="Planning"/>, <see cref="Registering"/>, <see cref="TakingPart"/> and
/// <see cref="Certifying"/>.
/// </summary>
public sealed class BriefingDecider : IDecider<BriefingView, BriefingCommand, BriefingEvent>
{
    public static BriefingView Initial { get; } = new();

    internal static Decision<BriefingEvent> Nothing => Decision<BriefingEvent>.Accept();

    public static Decision<BriefingEvent> Decide(BriefingView state, BriefingCommand command, DecisionContext context)
    {
        if (BriefingRights.Validate(command, context.Actor, state) is { } refusal)
            return refusal;
        if (state.Plan is null)
            return command is Announce first ? Planning.Announce(state, first, context.Time) : BriefingRefusals.NoSuchBriefing;
        return (state.PhaseAt(context.Time), command) switch
        {
            (BriefingPhase.CalledOff or BriefingPhase.Over, Reach or End or Release or Restore) => Nothing,
            (not BriefingPhase.Live, NotePresent) => Nothing,
            (BriefingPhase.CalledOff, _) => BriefingRefusals.IsCalledOff,
            (BriefingPhase.Over, CallOff or Enter or Cancel or Ask or VoteUp) => BriefingRefusals.IsOver,
            (BriefingPhase.Over, AddPoll or EditPoll or RemovePoll or SetPoll or AnswerPoll) => BriefingRefusals.IsOver,
            (not BriefingPhase.Over, PublishRecap or CorrectMinutes or IssueCertificate) => BriefingRefusals.NotOver,
            (not BriefingPhase.Live, End or SetPoll or AnswerPoll) => BriefingRefusals.NotLive,

            (_, Announce c) => Planning.Announce(state, c, context.Time),
            (_, CallOff c) => Planning.CallOff(PlainText.Line(c.Reason)),
            (_, Reach c) => Planning.Reach(state, c, context.Time),
            (_, End) => new BriefingEvent.Ended(),
            (_, PublishRecap c) => Planning.Publish(state, new(PlainText.Lines(c.Recap.Summary), c.Recap.Recording.Trim())),

            (_, Register c) => Registering.Register(state, c, context),
            (_, Enter c) => Registering.Enter(state, c.People, context.Time),
            (_, Cancel c) => Registering.Cancel(state, c.Attendee, context.Time),
            (_, UndoCancel c) => Registering.UndoCancel(state, c.Attendee, context.Time),
            (_, Release c) => Registering.Release(state, c.Attendee, context.Time),
            (_, Restore c) => Registering.Restore(state, c.Attendee, context.Time),
            (_, SetModerator c) when state.Find(c.Attendee) is not { HasPlace: true } => BriefingRefusals.Gone,
            (_, SetModerator c) => new BriefingEvent.ModeratorSet(c.Attendee, c.Moderates),

            (_, Ask c) => TakingPart.Ask(state, state.Of(context.Actor)!, PlainText.Line(c.Words)),
            (_, VoteUp c) => TakingPart.VoteUp(state, state.Of(context.Actor)!, c.Question),
            (_, Handle c) => TakingPart.Handle(state, new(c.Question, PlainText.Line(c.Topic), PlainText.Lines(c.Answer), c.IsHidden)),
            (_, AddPoll c) => TakingPart.AddPoll(state, c.Words, c.Choices),
            (_, EditPoll c) => TakingPart.EditPoll(state, c),
            (_, RemovePoll c) => TakingPart.RemovePoll(state, c.Poll),
            (_, SetPoll c) when state.FindPoll(c.Poll) is null => BriefingRefusals.Gone,
            (_, SetPoll c) => new BriefingEvent.PollSet(c.Poll, c.IsOpen),
            (_, AnswerPoll c) => TakingPart.Answer(state, state.Of(context.Actor)!, c),
            (_, GiveFloor c) when !state.Plan.AllSpeakers().Contains(c.Speaker, StringComparer.Ordinal) => BriefingRefusals.Gone,
            (_, GiveFloor c) => new BriefingEvent.FloorGiven(c.Speaker),
            (_, Share c) => TakingPart.Share(state, new(PlainText.Line(c.Link.Title), c.Link.Address.Trim())),
            (_, Unshare c) => state.Links.Any(link => link.Address == c.Address) ? new BriefingEvent.Unshared(c.Address) : Nothing,
            (_, NotePresent c) => TakingPart.NotePresent(state, c, context.Time),

            (_, CorrectName c) => Certifying.CorrectName(state, c),
            (_, CorrectMinutes c) => Certifying.RecordAttendance(state, c),
            (_, IssueCertificate c) => Certifying.Issue(state, c),
        };
    }

    public static BriefingView Fold(BriefingView state, Recorded<BriefingEvent> recorded) => BriefingView.Fold(state, recorded);
}
