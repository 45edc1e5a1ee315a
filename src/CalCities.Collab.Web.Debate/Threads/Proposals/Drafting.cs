using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads.Proposals;

/// <summary>What the parts of "Proposed motions" need to know beside their own motion or poll.</summary>
/// <param name="TakesPositions">The thread is on a bill, and its group recommends or decides.</param>
public sealed record Drafting(Debater Debater, ThreadId Thread, ThreadHead Head, bool IsOpen, bool TakesPositions, bool SoundingsAreOff)
{
    public required IReadOnlyDictionary<string, Held> Seats { get; init; }

    public required bool KeepsTextOutOfEmail { get; init; }

    public required ImmutableArray<AnswerRequest> Requests { get; init; }

    /// <summary>The thread has no bill, and its group recommends or decides.</summary>
    public bool MakesPolicy { get; init; }

    public MemberId Me => Debater.Viewer.Member;

    public bool MayPropose => IsOpen && May(ThreadRights.Propose);

    /// <summary>The polls to show: where soundings are off, only those of dates.</summary>
    public static IEnumerable<StrawPoll> PollsOf(ThreadView view, bool soundingsAreOff) =>
        view.Polls.Where(poll => !poll.IsRemoved && (poll.Poll.Kind == PollKind.Dates || !soundingsAreOff));

    /// <summary>Only those who take part in the group are sure to see its whole roster, so only they are told who votes.</summary>
    public bool SeesWhoVotes => May(ThreadRights.Write);

    /// <summary>How someone who answered is listed. An answer stays in the count when its seat ends.</summary>
    public string NameOf(string member, Byline by) =>
        SeesWhoVotes && !(Seats.GetValueOrDefault(member) is { } seat && AnswerRequest.IsAsked(seat))
            ? $"{by.DisplayName} (no vote here now)"
            : by.DisplayName;

    public bool May(Right right) => right.Allows(Debater.Viewer.Profile.To(Head.Group));

    /// <summary>The same for something that the owner wrote.</summary>
    public bool May(Right right, MemberId owner) => May(ThreadRights.Write)
        && right.Allows(ThreadRights.RolesOf(Me, Debater.Viewer.Profile, Head.Group, owner));
}
