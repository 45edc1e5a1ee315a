using System.Diagnostics;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>A command or event about one straw poll of a thread.</summary>
public interface IAboutPoll
{
    int Poll { get; }
}

public sealed record PollAnswer(ImmutableArray<int> Picks, Byline By);

/// <summary>Who named a choice of the poll of conditions.</summary>
public sealed record ChoiceAuthor(MemberId Member, Byline By);

/// <summary>A poll in a thread. Answers are by member id, and not secret. A removed poll keeps only its number.</summary>
public sealed record StrawPoll(Poll Poll, MemberId Asker, Byline By, ImmutableSortedDictionary<string, PollAnswer> Answers, bool IsRemoved)
{
    /// <summary>Removed ones included.</summary>
    public const int MaxInThread = 30;

    /// <summary>One for each choice of the poll of conditions. One that was merged or removed keeps its place, with no text.</summary>
    public ImmutableArray<ChoiceAuthor> Authors { get; private init; } = [];

    /// <summary>The places of the choices that can be picked.</summary>
    public IEnumerable<int> OpenChoices => Poll.Choices.Index().Where(choice => choice.Item.Length > 0).Select(choice => choice.Index);

    /// <summary>A thread's one poll of conditions; null until someone has named one.</summary>
    public static StrawPoll? ConditionsIn(ImmutableArray<StrawPoll> polls) =>
        polls.FirstOrDefault(one => one.Poll.Kind == PollKind.Conditions);

    public IEnumerable<MemberId> WhoPicked(int choice) =>
        Answers.Where(answer => answer.Value.Picks.Contains(choice)).Select(answer => new MemberId(answer.Key));

    public bool IsAnsweredBy(MemberId member) => Answers.ContainsKey(member.Value);

    public ImmutableArray<int> PicksOf(MemberId member) => Answers.GetValueOrDefault(member.Value)?.Picks ?? [];

    /// <summary>The same array if this member needs no condition.</summary>
    internal static ImmutableArray<StrawPoll> WithoutConditionsOf(ImmutableArray<StrawPoll> polls, MemberId member)
    {
        if (ConditionsIn(polls) is not { } poll || !poll.Answers.TryGetValue(member.Value, out var answer))
            return polls;
        return polls.SetItem(poll.Poll.Number - 1, poll.WithAnswer(member, answer with { Picks = [] }));
    }

    internal static ImmutableArray<StrawPoll> Fold(ImmutableArray<StrawPoll> polls, Recorded<ThreadEvent> recorded)
    {
        var actor = ThreadDecider.AuthorOf(recorded);
        if (recorded.Event is ThreadEvent.PollOpened e)
        {
            var opened = Opened(Poll.Of(e.Poll, e.Question, e.Choices, e.Kind), actor, e.By);
            return polls.Add(e.Replaces is { } earlier ? opened.WithAnswersOf(polls[earlier - 1]) : opened);
        }

        if (recorded.Event is ThreadEvent.ConditionNamed first && first.Poll > polls.Length)
            polls = polls.Add(Opened(Poll.Of(first.Poll, "Which amendments do you need?", [], PollKind.Conditions), actor, first.By));
        var place = ((IAboutPoll)recorded.Event).Poll - 1;
        return polls.SetItem(place, polls[place].After(recorded.Event, actor));
    }

    private static StrawPoll Opened(Poll poll, MemberId asker, Byline by) => new(
        poll with { IsOpen = true }, asker, by, ImmutableSortedDictionary.Create<string, PollAnswer>(StringComparer.Ordinal), false);

    private StrawPoll WithChoice(ThreadEvent.ConditionNamed e, MemberId author)
    {
        var grown = this with
        {
            Poll = Poll with { Choices = Poll.Choices.Add(e.Text), Counts = Poll.Counts.Add(0) },
            Authors = Authors.Add(new(author, e.By)),
        };
        return grown.WithAnswer(author, new(PicksOf(author).Add(e.Choice), e.By));
    }

    /// <summary>Whoever needed a removed condition loses her whole answer, or she would count as content with the rest of it.</summary>
    private StrawPoll WithoutChoice(ThreadEvent.ConditionRemoved e, MemberId actor)
    {
        var poll = this with { Poll = Poll with { Choices = Poll.Choices.SetItem(e.Choice, "") } };
        foreach (var member in WhoPicked(e.Choice))
        {
            var answer = Answers[member.Value];
            var others = answer.Picks.Remove(e.Choice);
            ImmutableArray<int> picks = e.Into is { } into ? [.. others.Union([into]).Order()] : member == actor ? others : [];
            poll = poll.WithAnswer(member, answer with { Picks = picks });
        }

        return poll;
    }

    /// <summary>A date works or doesn't, whatever stands beside it. Any other answer was given to the earlier words.</summary>
    private StrawPoll WithAnswersOf(StrawPoll earlier)
    {
        if (Poll.Kind != PollKind.Dates || earlier.Poll.Kind != PollKind.Dates)
            return this;
        return earlier.Answers.Aggregate(this, (poll, answer) =>
        {
            var picks = answer.Value.Picks.Select(pick => Poll.Choices.IndexOf(earlier.Poll.Choices[pick], StringComparer.Ordinal));
            return poll.WithAnswer(new(answer.Key), answer.Value with { Picks = [.. picks.Where(place => place >= 0)] });
        });
    }

    private StrawPoll WithAnswer(MemberId member, PollAnswer answer) => this with
    {
        Poll = Poll.Recounted(PicksOf(member), answer.Picks),
        Answers = answer.Picks.IsEmpty ? Answers.Remove(member.Value) : Answers.SetItem(member.Value, answer),
    };

    private StrawPoll After(ThreadEvent happened, MemberId actor) => happened switch
    {
        ThreadEvent.PollAnswered e => WithAnswer(actor, new(e.Picks, e.By)),
        ThreadEvent.ConditionNamed e => WithChoice(e, actor),
        ThreadEvent.ConditionRemoved e => WithoutChoice(e, actor),
        ThreadEvent.PollSet e => this with { Poll = Poll with { IsOpen = e.IsOpen } },
        ThreadEvent.PollRemoved => this with { Poll = Poll.Of(Poll.Number, "", []), Answers = Answers.Clear(), IsRemoved = true },
        _ => throw new UnreachableException($"{happened.GetType().Name} changes no poll."),
    };
}
