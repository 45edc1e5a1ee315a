using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>A command or event about one straw poll of a thread.</summary>
public interface IAboutPoll
{
    int Poll { get; }
}

[GenerateSerializer, Immutable, Alias("threads.poll-answer")]
public sealed record PollAnswer(ImmutableArray<int> Picks, Byline By);

/// <summary>A poll in a thread. Answers are by member id, and not secret. A removed poll keeps only its number.</summary>
[GenerateSerializer, Immutable, Alias("threads.straw-poll")]
public sealed record StrawPoll(Poll Poll, MemberId Asker, Byline By, ImmutableSortedDictionary<string, PollAnswer> Answers, bool IsRemoved)
{
    /// <summary>Removed ones included.</summary>
    public const int MaxInThread = 30;

    public ImmutableArray<int> PicksOf(MemberId member) => Answers.GetValueOrDefault(member.Value)?.Picks ?? [];

    internal static ImmutableArray<StrawPoll> Fold(ImmutableArray<StrawPoll> polls, Recorded<ThreadEvent> recorded)
    {
        var actor = ThreadDecider.AuthorOf(recorded);
        if (recorded.Event is ThreadEvent.PollOpened e)
        {
            var poll = Poll.Of(e.Poll, e.Question, e.Choices, e.Kind) with { IsOpen = true };
            return polls.Add(new(poll, actor, e.By, ImmutableSortedDictionary.Create<string, PollAnswer>(StringComparer.Ordinal), false));
        }

        var place = ((IAboutPoll)recorded.Event).Poll - 1;
        return polls.SetItem(place, polls[place].After(recorded.Event, actor));
    }

    private StrawPoll After(ThreadEvent happened, MemberId actor) => happened switch
    {
        ThreadEvent.PollAnswered e => this with
        {
            Poll = Poll.Recounted(PicksOf(actor), e.Picks),
            Answers = e.Picks.IsEmpty ? Answers.Remove(actor.Value) : Answers.SetItem(actor.Value, new(e.Picks, e.By)),
        },
        ThreadEvent.PollSet e => this with { Poll = Poll with { IsOpen = e.IsOpen } },
        ThreadEvent.PollRemoved => this with { Poll = Poll.Of(Poll.Number, "", []), Answers = Answers.Clear(), IsRemoved = true },
        _ => throw new UnreachableException($"{happened.GetType().Name} changes no poll."),
    };
}
