namespace CalCities.Collab.Threads;

public static class AskingRefusals
{
    public static readonly Refusal OnlyChairOrStaffAsk = new("OnlyChairOrStaffAsk",
        "Only the chair, the vice chair or league staff can ask the whole group. To reach a few people, mention them.");
    public static readonly Refusal BadAnswerDate =
        new("BadAnswerDate", $"Choose today or a later date, at most {AnswerRequest.MaxDays} days from now.");
    public static readonly Refusal NotAskedNow = new("NotAskedNow",
        "The group is not being asked this now. The chair can ask with a new date, and members can still answer in the discussion.");
    public static readonly Refusal AllAnswered = new("AllAnswered", "Everyone else has answered, so there is nobody to remind.");
    public static readonly Refusal RemindedToday = new("RemindedToday", "They were already reminded today. Try again tomorrow.");
}

/// <summary>The rules of asking a group to answer a motion or poll by a date.</summary>
internal static class AskingRules
{
    public static Decision<ThreadEvent> Ask(ThreadBook book, ThreadCommand.AskGroup c, Actor.Person by, DecisionContext context)
    {
        if ((Forbidden(book, by) ?? Unanswerable(book, c.Question, context)) is { } refusal)
            return refusal;
        if (c.Due.DayNumber - California.Day(context.Time).DayNumber is < 0 or > AnswerRequest.MaxDays)
            return AskingRefusals.BadAnswerDate;
        if (Open(book, c.Question, context)?.Due == c.Due)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.GroupAsked(c.Question, ThreadDecider.BylineOf(book, by), c.Due, Waiting(book, c.Question, by, context));
    }

    public static Decision<ThreadEvent> Remind(ThreadBook book, ThreadCommand.RemindGroup c, Actor.Person by, DecisionContext context)
    {
        if ((Forbidden(book, by) ?? Unanswerable(book, c.Question, context)) is { } refusal)
            return refusal;
        if (Open(book, c.Question, context) is not { } request)
            return AskingRefusals.NotAskedNow;
        if (request.RemindedOn == California.Day(context.Time))
            return AskingRefusals.RemindedToday;
        if (Waiting(book, c.Question, by, context) is not { IsEmpty: false } waiting)
            return AskingRefusals.AllAnswered;
        return new ThreadEvent.GroupReminded(c.Question, ThreadDecider.BylineOf(book, by), waiting);
    }

    public static Decision<ThreadEvent> Stop(ThreadBook book, ThreadCommand.StopAsking c, Actor.Person by)
    {
        if (Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (book.Requests.All(request => request.Question != c.Question))
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.AskingStopped(c.Question, ThreadDecider.BylineOf(book, by));
    }

    private static AnswerRequest? Open(ThreadBook book, GroupQuestion question, DecisionContext context) =>
        book.Requests.FirstOrDefault(request => request.Question == question && request.IsOpenAt(context.Time));

    private static Refusal? Forbidden(ThreadBook book, Actor.Person by) => ThreadRights.AskGroup.Validate(by.Profile.To(book.About.Group));

    private static Refusal? Unanswerable(ThreadBook book, GroupQuestion? question, DecisionContext context)
    {
        if (question is { Kind: GroupQuestionKind.Motion })
        {
            if (ProposalRules.Shown(book, question.Number) is null)
                return ProposalRefusals.ProposalGone;
            return ProposalRules.GroupOf(book, context) is { SoundingsAreOff: true } ? ProposalRefusals.SoundingsOff : null;
        }

        if (question is not { Kind: GroupQuestionKind.Poll } || StrawPollRules.Find(book, question.Number) is not { Poll: var poll })
            return ProposalRefusals.PollGone;
        if (poll.IsOpen is not true)
            return ProposalRefusals.PollClosed;
        return StrawPollRules.IsTurnedOff(book, poll.Kind, context) ? ProposalRefusals.SoundingsOff : null;
    }

    private static ImmutableArray<MemberId> Waiting(ThreadBook book, GroupQuestion question, Actor.Person by, DecisionContext context)
    {
        Func<MemberId, bool> hasAnswered = question.Kind == GroupQuestionKind.Motion
            ? book.Proposals[question.Number - 1].IsAnsweredBy
            : book.Polls[question.Number - 1].IsAnsweredBy;
        return [.. AnswerRequest.Asked(ProposalRules.GroupOf(book, context)!.Seats).Where(one => one != by.Member && !hasAnswered(one))];
    }
}
