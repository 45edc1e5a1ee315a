using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Front;

/// <summary>What became of a bill, as far as results count it.</summary>
public enum Fate
{
    /// <summary>Under way, or no bill that could reach the Governor.</summary>
    Open,
    WithGovernor,
    Law,
    Vetoed,
    Died,
}

/// <summary>
/// All that the public is told of the league and a bill: the league's position and what committees adopted. Staff's advice, analyses,
/// tiers and failed motions are for members.
/// </summary>
public sealed record PublicBill(BillId Id, string Subject, string Status)
{
    public Position? Position { get; init; }

    public bool IsAmendedSince { get; init; }

    /// <summary>It is moving, and is not before the voters.</summary>
    public bool TakesLetters { get; init; }

    public Fate Fate { get; init; }

    /// <summary>In which it met its fate; 0 while that is open.</summary>
    public int Year { get; init; }

    public ImmutableArray<(GroupId Group, Position Position, DateTimeOffset At)> Adopted { get; init; } = [];

    /// <summary>Whether it ended as the league asked. Null until it has ended, and where the league took neither side.</summary>
    public bool? IsWin => Fate is Fate.Law or Fate.Vetoed or Fate.Died && Position is { } position
        && LetterDecider.AsksToSign(position) is { } isSupported ? isSupported == (Fate == Fate.Law) : null;

    /// <summary>Null where the league has said nothing in public.</summary>
    public static PublicBill? Of(BillView bill, PositionView said)
    {
        if (bill.Number is not { } number || bill.Successor is not null)
            return null;
        var status = BillStatus.Of(bill);
        var (fate, day) = number.IsResolution ? default : FateOf(bill);
        var freshness = said.FreshnessOn(bill.Prints);
        var word = said.IsDeclined || freshness == Freshness.Replaced ? null : said.InForce;
        var isAfterTheEnd = word is not null && fate is not (Fate.Open or Fate.WithGovernor) && California.Day(word.At) > day;
        var told = new PublicBill(number.Id, bill.Subject, status.Words)
        {
            Position = isAfterTheEnd ? EarlierAsked(said, word!) : word?.Words.Position,
            IsAmendedSince = freshness == Freshness.Stale && !status.HasEnded,
            TakesLetters = status is { HasEnded: false, IsStopped: false } && said.BeforeVoters.Length == 0
                && number.Rules.LettersGoTo != LetterRecipient.Nobody,
            Fate = fate,
            Year = fate == Fate.Open ? 0 : day.Year,
            Adopted =
            [
                .. from one in said.OfCommittees.Append(word)
                   where one is { By: not null, Standing: ResolutionStatus.Adopted, Words.Position: not null }
                   where FreshnessOf.Print(one.Print, bill.Prints) != Freshness.Replaced
                   select (one.By!.Group, one.Words.Position!.Value, one.At),
            ],
        };
        return told is { Position: null, Adopted: [] } ? null : told;
    }

    /// <summary>What was asked when the bill ended, unless that was this late word itself: the hub can hear of an end days later.</summary>
    private static Position? EarlierAsked(PositionView said, PositionEntry late) =>
        said.Conclusion is { } end && end.At < late.At ? end.Asked?.Words.Position : null;

    /// <summary>A veto may be overridden; one that stands is followed by the bill's death on the file, often in the next year.</summary>
    private static (Fate, DateOnly) FateOf(BillView bill)
    {
        var last = bill.History is [.., var action] ? action.Date : DateOnly.FromDateTime(bill.AsOf);
        (string, Fate)[] ends = [("Chaptered", Fate.Law), ("Signed by Governor", Fate.Law), ("Vetoed", Fate.Vetoed), ("Died", Fate.Died)];
        foreach (var (status, fate) in ends)
        {
            if (bill.History.FirstOrDefault(step => step.Status == status) is { } ended)
                return (fate, ended.Date);
            if (bill.Place?.Status == status)
                return (fate, last);
        }
        if (bill.SessionEnd is { Result: SessionResult.Died } end)
            return (Fate.Died, end.On);
        return (bill.Place?.House == "Governor" ? Fate.WithGovernor : Fate.Open, last);
    }
}
