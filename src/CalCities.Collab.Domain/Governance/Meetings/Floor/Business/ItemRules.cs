using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The chair calls an item, leads it through its stages, and finishes it.</summary>
internal static class ItemRules
{
    public static Decision<MeetingEvent> CallItem(MeetingContext context, MeetingCommand.CallItem c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Plan.Find(c.Item) is null)
            return MeetingRefusals.NoSuchItem;
        if (context.Session.Item == c.Item)
            return Decision<MeetingEvent>.Accept();
        if (context.Session.Item is { } up)
            return FinishAndCall(context, up, c.Item);
        if (ValidateCalling(context, c.Item) is { } outOfOrder)
            return outOfOrder;
        return new MeetingEvent.ItemCalled(c.Item);
    }

    public static Decision<MeetingEvent> OpenStage(MeetingContext context, MeetingCommand.OpenStage c)
    {
        if (context.ChairMayNot(Act.OpenStage) is { } refusal)
            return refusal;
        if (!Enum.IsDefined(c.Stage))
            return MeetingRefusals.NotNow;
        if (context.Business.Stage == c.Stage && !context.Business.AsksRecusals)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.StageOpened(c.Stage);
    }

    public static Decision<MeetingEvent> FinishItem(MeetingContext context, MeetingCommand.FinishItem c)
    {
        if (context.ChairMayNot(Act.FinishItem) is { } refusal)
            return refusal;
        if (c.Item is { } named && named != context.Session.Item)
            return MeetingRefusals.AnotherItemIsUp;
        var (finished, against) = ItemEndings.Finish(context.Plan, context.Session, c.Ending, c.Direction);
        return finished is null ? against! : finished;
    }

    private static Decision<MeetingEvent> FinishAndCall(MeetingContext context, int up, int next)
    {
        if (context.ChairMayNot(Act.FinishItem) is { } unfinished)
            return unfinished;
        if (ValidateCalling(context.After(context.Business.Cleared() with { Up = null }), next) is { } outOfOrder)
            return outOfOrder;
        return Decision<MeetingEvent>.Accept(new MeetingEvent.ItemFinished(up), new MeetingEvent.ItemCalled(next));
    }

    private static Refusal? ValidateCalling(MeetingContext context, int item)
    {
        if (context.ChairMayNot(Act.CallItem) is { } refusal)
            return refusal;
        if (context.Session.SentOn(item) is not null && !context.Business.Leeway.AreRulesSuspended)
            return MeetingRefusals.SentOn;
        var lastWord = context.Session.Results.LastOrDefault(done => done.Voided is null && done.Motion.IsOn(item));
        var isDeclined = lastWord is { Motion.Kind: MotionKind.ObjectToConsideration, IsAdopted: true };
        return isDeclined && !context.Business.Leeway.AreRulesSuspended ? MeetingRefusals.NotConsidered : null;
    }
}
