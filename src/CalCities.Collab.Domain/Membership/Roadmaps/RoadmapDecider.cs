namespace CalCities.Collab.Roadmaps;

/// <summary>The rules of a roadmap: a member's own notes, which prove nothing to anyone.</summary>
public sealed class RoadmapDecider : IDecider<RoadmapView, RoadmapCommand, RoadmapEvent>
{
    public static RoadmapView Initial { get; } = new("", null, null, HasWatched: false);

    public static Decision<RoadmapEvent> Decide(RoadmapView state, RoadmapCommand command, DecisionContext context)
    {
        if (RoadmapRights.Validate((context.Actor as Actor.Person)?.Member, context.To.Key) is { } refusal)
            return refusal;
        return command switch
        {
            RoadmapCommand.SetDates c => SetDates(c, California.Day(context.Time)),
            RoadmapCommand.WatchMeeting => state.HasWatched ? Decision<RoadmapEvent>.Accept() : new RoadmapEvent.MeetingWatched(),
        };
    }

    public static RoadmapView Fold(RoadmapView state, Recorded<RoadmapEvent> recorded) => RoadmapView.Fold(state, recorded);

    private static Decision<RoadmapEvent> SetDates(RoadmapCommand.SetDates c, DateOnly today)
    {
        if (c.TookOffice < California.Statehood || c.TookOffice > today.AddYears(1))
            return RoadmapRefusals.BadStart;
        if (c.Trained < California.Statehood || c.Trained > today)
            return RoadmapRefusals.BadTraining;
        if (c.FiscalTrained < California.Statehood || c.FiscalTrained > today)
            return RoadmapRefusals.BadFiscalTraining;
        return new RoadmapEvent.DatesSet(c.TookOffice, c.Trained) { FiscalTrained = c.FiscalTrained };
    }
}
