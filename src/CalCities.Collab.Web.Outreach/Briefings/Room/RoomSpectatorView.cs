using CalCities.Collab.Live.Watching;

namespace CalCities.Collab.Briefings.Room;

/// <summary>A briefing's room as it is broadcast. Whoever watches it is counted as present.</summary>
internal sealed record RoomSpectatorView(BriefingId Id, RoomAttendance Attendance) : ISpectatorView<BriefingView, RoomAudience>
{
    public StreamId Stream => Id.Stream;

    public RoomAudience? AudienceOf(Actor? who, BriefingView view) => BriefingVisibility.AudienceOf(who, view);

    public ValueTask<IEnumerable<Part>> PartsFor(RoomAudience audience, BriefingView view, DateTimeOffset now) =>
        new(Parts(BriefingVisibility.For(audience, view), view.PhaseAt(now), audience.Circle >= Circle.Moderators));

    public Part? OwnPart(Actor? who, BriefingView view, DateTimeOffset now)
    {
        if (view.Of(who) is not { HasPlace: true } own)
            return null;
        var isOver = view.PhaseAt(now) == BriefingPhase.Over;
        return Part.Of<ProgressPart>("progress", (view.Plan, own.Minutes, own.PollsAnswered, isOver),
            (nameof(ProgressPart.Plan), view.Plan), (nameof(ProgressPart.Own), own), (nameof(ProgressPart.IsOver), isOver));
    }

    public void Attended(IEnumerable<Actor?> watching, bool hasNewcomer, BriefingView view, DateTimeOffset now)
    {
        if (view.PhaseAt(now) == BriefingPhase.Live)
            Attendance.Note(Id, watching, hasNewcomer);
    }

    private IEnumerable<Part> Parts(BriefingView view, BriefingPhase phase, bool moderates)
    {
        var isLive = phase == BriefingPhase.Live;
        yield return Part.Of<StagePart>("stage", (view.Plan, phase, view.Speaking, view.Links, moderates),
            (nameof(StagePart.Id), Id), (nameof(StagePart.Plan), view.Plan), (nameof(StagePart.Phase), phase),
            (nameof(StagePart.Speaking), view.Speaking), (nameof(StagePart.Links), view.Links), (nameof(StagePart.Moderates), moderates));
        foreach (var poll in view.Polls)
        {
            yield return Part.Of<PollPart>($"poll-{poll.Number}", (poll, isLive, moderates),
                (nameof(PollPart.Of), poll), (nameof(PollPart.IsLive), isLive), (nameof(PollPart.Moderates), moderates));
        }

        foreach (var question in view.Questions)
        {
            yield return Part.Of<QuestionPart>($"question-{question.Number}", (question, moderates),
                (nameof(QuestionPart.Of), question), (nameof(QuestionPart.Moderates), moderates));
        }
    }
}
