using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

public static class ConditionRefusals
{
    public static readonly Refusal BadCondition =
        new("BadCondition", $"Say how the bill should be amended, in up to {Poll.MaxLength} characters.");

    public static readonly Refusal TooManyConditions = new("TooManyConditions",
        $"A discussion can have up to {Poll.MaxChoices} conditions. Join one, ask the chair to merge two, or put yours in a post.");

    public static readonly Refusal ConditionGone =
        new("ConditionGone", "This condition was merged or removed. Choose from those that are shown now.");

    public static readonly Refusal OnlyChairOrStaffMerge =
        new("OnlyChairOrStaffMerge", "Only the chair, the vice chair or league staff can merge conditions. Suggest it in a post.");

    public static readonly Refusal OthersNeedCondition =
        new("OthersNeedCondition", "Other members need this condition too, so it stays. To say that you don’t, press it again.");
}

/// <summary>Who names, merges and removes conditions. Joining one is an answer to their poll (<see cref="StrawPollRules"/>).</summary>
internal static class ConditionRules
{
    /// <summary>Merged and removed ones included.</summary>
    private const int MaxEverNamed = 100;

    public static Decision<ThreadEvent> Name(ThreadBook book, ThreadCommand.NameCondition c, Actor.Person by, DecisionContext context)
    {
        if (ThreadRights.Sound.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        if (StrawPollRules.IsTurnedOff(book, PollKind.Conditions, context))
            return ProposalRefusals.SoundingsOff;
        var text = PlainText.Line(c.Text);
        if (!PlainText.Fits(text, Poll.MaxLength))
            return ConditionRefusals.BadCondition;

        var line = ThreadDecider.BylineOf(book, by);
        if (StrawPoll.ConditionsIn(book.Polls) is not { Poll: var poll } named)
            return new ThreadEvent.ConditionNamed(book.Polls.Length + 1, 0, line, text);
        if (poll.Choices.IndexOf(text, 0, StringComparer.OrdinalIgnoreCase) is >= 0 and var same)
            return StrawPollRules.Answer(book, new(poll.Number, named.PicksOf(by.Member).Add(same)), by, context);
        if (named.OpenChoices.Count() >= Poll.MaxChoices || poll.Choices.Length >= MaxEverNamed)
            return ConditionRefusals.TooManyConditions;
        return new ThreadEvent.ConditionNamed(poll.Number, poll.Choices.Length, line, text);
    }

    public static Decision<ThreadEvent> Merge(ThreadBook book, ThreadCommand.MergeConditions c, Actor.Person by)
    {
        if (ThreadRights.MergeConditions.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        if (Having(book, c.Choice) is not { } poll || Having(book, c.Into) is null)
            return ConditionRefusals.ConditionGone;
        return c.Choice == c.Into ? Decision<ThreadEvent>.Accept() : Removed(book, poll, c.Choice, c.Into, by);
    }

    public static Decision<ThreadEvent> Remove(ThreadBook book, ThreadCommand.RemoveCondition c, Actor.Person by)
    {
        var author = StrawPoll.ConditionsIn(book.Polls)?.Authors.ElementAtOrDefault(c.Choice)?.Member ?? default;
        var roles = ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, author);
        if (ThreadRights.Retract.Validate(roles) is { } forbidden)
            return forbidden;
        if (Having(book, c.Choice) is not { } poll)
            return ConditionRefusals.ConditionGone;
        if (!ThreadRights.MayHide(by.Profile, book.About.Group) && poll.WhoPicked(c.Choice).Any(member => member != by.Member))
            return ConditionRefusals.OthersNeedCondition;
        return Removed(book, poll, c.Choice, into: null, by);
    }

    private static StrawPoll? Having(ThreadBook book, int choice) =>
        StrawPoll.ConditionsIn(book.Polls) is { } poll && poll.OpenChoices.Contains(choice) ? poll : null;

    private static ThreadEvent.ConditionRemoved Removed(ThreadBook book, StrawPoll poll, int choice, int? into, Actor.Person by) =>
        new(poll.Poll.Number, choice, into, ThreadDecider.BylineOf(book, by),
            [.. poll.WhoPicked(choice).Union([poll.Authors[choice].Member])]);
}
