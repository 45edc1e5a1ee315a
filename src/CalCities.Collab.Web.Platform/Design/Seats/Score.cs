using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Design.Seats;

/// <summary>How a vote stands or came out, in a meeting or a hearing. A <see cref="SeatChart"/> draws it.</summary>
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

    /// <summary>In a closed vote, the legislators who cast none. They count against the bill, so they keep their seats.</summary>
    public int NotVoting { get; init; }

    /// <summary>"19–16"</summary>
    public string Brief => Invariant($"{Yes}–{No}");

    /// <summary>"19 yes, 16 no, 1 abstaining"</summary>
    public string InWords => IsOfLegislators ? Invariant($"{Yes} aye, {No} no") : Invariant($"{Yes} yes, {No} no, {Abstain} abstaining");

    public static Score Of(VoteResult result) => new(result.Count.Yes, result.Count.No, result.Count.Abstain) { Needed = result.Needed };

    public SeatCount ToSeats()
    {
        var yes = new SeatGroup(SeatKind.Yes, Yes, IsOfLegislators ? "Aye" : "Yes");
        var no = new SeatGroup(SeatKind.No, No, "No");
        SeatGroup[] between =
        [
            new(SeatKind.Empty, Awaited ?? 0, "to vote"),
            new(SeatKind.Empty, NotVoting, "didn’t vote"),
            new(SeatKind.Abstain, Abstain, "Abstain"),
        ];
        return new SeatCount([yes, .. between.Where(group => group.Count > 0), no], Brief, ToSentence())
        {
            Needed = Needed is null ? "" : Invariant($"{Needed} needed"),
            WantsNo = WantsNo,
        };
    }

    private string ToSentence()
    {
        var count = NotVoting > 0 ? Invariant($"{InWords}, {NotVoting} didn’t vote") : InWords;
        if (Needed is null)
            return $"{count}.";
        if (Awaited is null)
            return Invariant($"{count}. It needed {Needed}.");

        var needed = IsOfLegislators ? Invariant($"{Needed} needed") : Invariant($"{Needed} yes needed if all vote");
        return Invariant($"{count}, {Awaited} to vote. {needed}.");
    }
}
