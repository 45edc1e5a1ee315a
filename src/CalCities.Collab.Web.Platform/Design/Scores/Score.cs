using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Design.Scores;

/// <summary>How a vote stands or came out, in a meeting or a hearing. <see cref="Scoreboard"/> draws it.</summary>
public sealed record Score(int Yes, int No, int Abstain = 0)
{
    /// <summary>Null once the vote is closed.</summary>
    public int? Awaited { get; init; }

    /// <summary>The Yes votes that carry it, if all who are awaited vote. Null where that isn't known.</summary>
    public int? Needed { get; init; }

    /// <summary>Legislators say Aye, and don't abstain.</summary>
    public bool IsOfLegislators { get; init; }

    /// <summary>The league wants it to fail, so No is green.</summary>
    public bool WantsNo { get; init; }

    public int Seats => Yes + No + Abstain + (Awaited ?? 0);

    /// <summary>"19–16"</summary>
    public string Brief => Invariant($"{Yes}–{No}");

    /// <summary>"19 yes, 16 no, 1 abstaining"</summary>
    public string InWords => IsOfLegislators ? Invariant($"{Yes} aye, {No} no") : Invariant($"{Yes} yes, {No} no, {Abstain} abstaining");

    public static Score Of(VoteResult result) => new(result.Count.Yes, result.Count.No, result.Count.Abstain) { Needed = result.Needed };
}
