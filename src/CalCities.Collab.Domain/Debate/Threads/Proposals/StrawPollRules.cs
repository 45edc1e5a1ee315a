using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>Who starts, answers and ends a thread's polls. <see cref="Poll"/> has the rules that briefings share.</summary>
internal static class StrawPollRules
{
    public static Decision<ThreadEvent> Open(ThreadBook book, ThreadCommand.OpenPoll c, Actor.Person by, DecisionContext context)
    {
        if (ThreadRights.Propose.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        if (c.Replaces is { } number && ValidateChanging(book, number, by) is { } refusal)
            return refusal;
        if (IsTurnedOff(book, c.Kind, context))
            return ProposalRefusals.SoundingsOff;
        if (Poll.Typed(book.Polls.Length + 1, c.Question, c.Choices, c.Kind) is not { } poll)
            return ProposalRefusals.BadPoll;
        if (book.Polls.Length >= StrawPoll.MaxInThread)
            return ProposalRefusals.TooManyPolls;
        var earlier = c.Replaces is { } replaced ? Find(book, replaced)!.Poll : null;
        if (FirstPastDate(poll, earlier, context.Time) is { } past)
            return ProposalRefusals.PastDate(past);

        var line = ThreadDecider.BylineOf(book, by);
        var opened = new ThreadEvent.PollOpened(poll.Number, line, poll.Words, poll.Kind, poll.Choices) { Replaces = c.Replaces };
        if (earlier is null)
            return opened;
        return Decision<ThreadEvent>.Accept([opened, new ThreadEvent.PollRemoved(earlier.Number, line)]);
    }

    public static Decision<ThreadEvent> Answer(ThreadBook book, ThreadCommand.AnswerPoll c, Actor.Person by, DecisionContext context)
    {
        if (book.Polls.ElementAtOrDefault(c.Poll - 1) is not { IsRemoved: false, Poll: var poll } asked)
            return ProposalRefusals.PollGone;
        var right = poll.Kind == PollKind.Dates ? ThreadRights.PickDates : ThreadRights.Sound;
        if (right.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        ImmutableArray<int> picks = c.Picks.IsDefault ? [] : [.. c.Picks.Distinct().Order()];
        if (picks.SequenceEqual(asked.PicksOf(by.Member)))
            return Decision<ThreadEvent>.Accept();
        if (poll.IsOpen is not true)
            return ProposalRefusals.PollClosed;
        if (!poll.Allows(picks))
            return ProposalRefusals.BadAnswer;
        if (!picks.IsEmpty && IsTurnedOff(book, poll.Kind, context))
            return ProposalRefusals.SoundingsOff;
        if (picks.Except(asked.OpenChoices).Any())
            return ConditionRefusals.ConditionGone;
        ImmutableArray<MemberId> answered = poll.Kind == PollKind.Conditions
            ? [.. picks.Except(asked.PicksOf(by.Member)).Select(pick => asked.Authors[pick].Member)]
            : [asked.Asker];
        if (OwnCouncilRules.ValidateNotAddressing(context, answered) is { } held)
            return held;
        return new ThreadEvent.PollAnswered(c.Poll, ThreadDecider.BylineOf(book, by), picks) { IsByEmail = c.IsByEmail };
    }

    /// <summary>A pick changes the answer that is recorded by now, so presses that waited in a browser don't undo each other.</summary>
    public static Decision<ThreadEvent> Pick(ThreadBook book, ThreadCommand.Pick c, Actor.Person by, DecisionContext context)
    {
        if (book.Polls.ElementAtOrDefault(c.Poll - 1) is not { } asked)
            return ProposalRefusals.PollGone;

        var picks = asked.PicksOf(by.Member).Remove(c.Choice);
        if (c.IsPicked)
            picks = asked.Poll.Kind == PollKind.OneChoice ? [c.Choice] : picks.Add(c.Choice);
        return Answer(book, new ThreadCommand.AnswerPoll(c.Poll, picks), by, context);
    }

    public static Decision<ThreadEvent> Set(ThreadBook book, ThreadCommand.SetPoll c, Actor.Person by)
    {
        if (ValidateChanging(book, c.Poll, by) is { } refusal)
            return refusal;
        if (Find(book, c.Poll)!.Poll.IsOpen == c.IsOpen)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.PollSet(c.Poll, ThreadDecider.BylineOf(book, by), c.IsOpen);
    }

    public static Decision<ThreadEvent> Remove(ThreadBook book, ThreadCommand.RemovePoll c, Actor.Person by)
    {
        if (ValidateChanging(book, c.Poll, by) is { } refusal)
            return refusal;
        return new ThreadEvent.PollRemoved(c.Poll, ThreadDecider.BylineOf(book, by));
    }

    private static Refusal? ValidateChanging(ThreadBook book, int number, Actor.Person by) => Find(book, number) is { } poll
        ? ThreadRights.Retract.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, poll.Asker))
        : ProposalRefusals.PollGone;

    /// <summary>A correction may keep a date that has passed since the poll began.</summary>
    private static string? FirstPastDate(Poll poll, Poll? earlier, DateTimeOffset now)
    {
        if (poll.Kind != PollKind.Dates)
            return null;
        foreach (var choice in poll.Choices.Except(earlier is { Kind: PollKind.Dates } ? earlier.Choices : [], StringComparer.Ordinal))
        {
            var (day, time) = Poll.DateOf(choice)!.Value;
            if (day < California.Day(now) || (day == California.Day(now) && time < California.TimeOf(now)))
                return time is { } at ? $"{California.Date(day)} at {California.Time(at)}" : California.Date(day);
        }

        return null;
    }

    /// <summary>Finding a date sounds nobody out on the matter.</summary>
    public static bool IsTurnedOff(ThreadBook book, PollKind kind, DecisionContext context) =>
        kind != PollKind.Dates && ProposalRules.GroupOf(book, context) is { SoundingsAreOff: true };

    /// <summary>Never the poll of conditions, which nobody closes, corrects or removes as a whole.</summary>
    public static StrawPoll? Find(ThreadBook book, int number) =>
        book.Polls.ElementAtOrDefault(number - 1) is { IsRemoved: false, Poll.Kind: not PollKind.Conditions } poll ? poll : null;
}
