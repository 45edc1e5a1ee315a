using CalCities.Collab.Threads.Proposals;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads.Asking;

/// <summary>What an emailed link lets one member answer: a motion, a poll or, with neither, her stance in the discussion.</summary>
public sealed record AskedQuestion(Viewer Viewer, ThreadView View, Proposal? Motion, StrawPoll? Poll)
{
    /// <summary>Stands for a motion's or poll's name where her stance is asked.</summary>
    public const string OwnStance = "stance";

    /// <summary>The chair's, while it is open.</summary>
    public AnswerRequest? Request { get; init; }

    /// <summary>The last day on which its link works.</summary>
    public DateOnly Until { get; init; }

    /// <summary>Its group, and its bill with the subject. A motion's words may be no more than "Support".</summary>
    public string Context { get; init; } = "";

    public ThreadHead Head => View.Head!;

    /// <summary>Null where her stance is asked.</summary>
    public GroupQuestion? Question => (Motion, Poll) switch
    {
        ({ } motion, _) => GroupQuestion.Motion(motion.Number),
        (_, { } poll) => GroupQuestion.Poll(poll.Poll.Number),
        _ => null,
    };

    public string Words => Motion?.Words.InWords() ?? Poll?.Poll.Words ?? Head.Title;

    public bool TakesSeveral => Poll is { Poll.Kind: not PollKind.OneChoice };

    public IReadOnlyList<string> Choices => (Motion, Poll?.Poll) switch
    {
        ({ }, _) => [.. Enum.GetValues<ProposalAnswer>().Select(StanceWords.Name)],
        (_, { } poll) => [.. poll.Choices.Select((_, place) => PollWords.Choice(poll, place))],
        _ => [.. CommonGround.Sides.Select(StanceWords.Name)],
    };

    /// <summary>Her answer on record, as places in <see cref="Choices"/>.</summary>
    public ImmutableArray<int> Picks
    {
        get
        {
            if (Poll is not null)
                return Poll.PicksOf(Viewer.Member);
            if (Motion is not null)
                return Motion.IsAnsweredBy(Viewer.Member) ? [(int)Motion.Soundings[Viewer.Member.Value].Answer] : [];
            return CommonGround.Sides.IndexOf(View.StanceOf(Viewer.Member)) is >= 0 and var place ? [place] : [];
        }
    }

    /// <summary>Null if the thread has no such question now, or it is closed or taken down.</summary>
    public static AskedQuestion? In(ThreadView view, Viewer viewer, string name)
    {
        var question = GroupQuestion.Parse(name);
        var motion = view.Proposals.FirstOrDefault(one => GroupQuestion.Motion(one.Number) == question && view.IsShown(one));
        var poll = view.Polls.FirstOrDefault(one => GroupQuestion.Poll(one.Poll.Number) == question && one.Poll.IsOpen is true
            && one.Poll.Kind != PollKind.Conditions);
        var exists = motion is not null || poll is not null || name == OwnStance;
        return exists && view.Closing is null ? new(viewer, view, motion, poll) : null;
    }

    public bool MayBeAnswered(bool soundingsAreOff)
    {
        if (Question is null)
            return ThreadRights.MayTakeStance(Viewer.Profile, Head.Group);
        return ThreadRights.Sound.Allows(Viewer.Profile.To(Head.Group)) && (!soundingsAreOff || Poll?.Poll.Kind == PollKind.Dates);
    }

    public bool Allows(ImmutableArray<int> picks) =>
        picks.All(pick => pick >= 0 && pick < Choices.Count) && (TakesSeveral || picks.Length <= 1);

    public string InWords(ImmutableArray<int> picks) => string.Join(" and ", picks.Select(pick => $"“{Choices[pick]}”"));

    /// <param name="version">Of the motion that the member read.</param>
    public ThreadCommand Answer(ImmutableArray<int> picks, int version)
    {
        if (Motion is not null)
            return new ThreadCommand.Sound(Motion.Number, version, picks.IsEmpty ? null : (ProposalAnswer)picks[0]) { IsByEmail = true };
        if (Poll is not null)
            return new ThreadCommand.AnswerPoll(Poll.Poll.Number, picks) { IsByEmail = true };
        return new ThreadCommand.SetStance(picks.IsEmpty ? Stance.None : CommonGround.Sides[picks[0]]);
    }
}
