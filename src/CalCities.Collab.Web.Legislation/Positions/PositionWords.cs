using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>Positions in words and signs, as pages write them.</summary>
public static class PositionWords
{
    /// <summary>Stands in place of a policy where staff only watch a bill.</summary>
    public const string WhyWatched = "Staff follow it, and ask nothing of the Legislature.";

    /// <summary>The sign beside the words; hidden from what is read aloud.</summary>
    public static string Sign(Position position) => position switch
    {
        Position.Support or Position.Sponsor => "▲",
        Position.SupportIfAmended => "◆▲",
        Position.Oppose => "▼",
        Position.OpposeUnlessAmended => "◆▼",
        _ => "●",
    };

    /// <summary>The chip's colour: support, oppose, conditional, or none.</summary>
    public static string Color(Position position) => position switch
    {
        Position.Support or Position.Sponsor => "green",
        Position.Oppose => "red",
        Position.SupportIfAmended or Position.OpposeUnlessAmended or Position.Concerns => "gold",
        _ => "",
    };

    /// <summary>Who said it: "Staff", "Staff, under existing policy", or the body; and that staff entered it, where it didn't vote in the hub.</summary>
    public static string Who(PositionEntry word) => word.Kind switch
    {
        PositionEntryKind.Recommendation => "Staff recommendation",
        _ when word.Import is { IsUndated: true } => "Staff, date unknown, imported",
        _ when word.Import is not null => $"{word.By?.Name ?? "Staff"}, imported",
        PositionEntryKind.UnderPolicy => word.RestsOnPolicy() ? "Staff, under existing policy" : "Staff",
        _ when word.IsFromPaper => $"{word.By!.Name}, {DecisionWords.FromPaper}",
        _ => word.IsEntered ? $"{word.By!.Name}, entered by staff" : word.By!.Name,
    };

    /// <summary>Only an imported position can be conditional without saying on what.</summary>
    public static bool LacksCondition(Position? position, string condition) =>
        position is Position.SupportIfAmended or Position.OpposeUnlessAmended && condition.Length == 0;

    /// <summary>What became of a body's motion, beside its words.</summary>
    public static string Became(PositionEntry word) => (word.Standing, word.By?.Power) switch
    {
        (ResolutionStatus.Rejected, Groups.GroupPower.Recommends) => "No recommendation: the motion failed",
        (ResolutionStatus.Rejected, _) => "The motion failed",
        (ResolutionStatus.Suspended, _) => "Suspended: being reconsidered",
        (ResolutionStatus.TakenBack, _) when word.IsStaffs() || word.TakenBackFor != "" => $"Taken back by staff: {word.TakenBackFor}",
        (ResolutionStatus.TakenBack, _) => "The vote on this motion was voided, reconsidered or entered by mistake",
        _ => "",
    };

    /// <summary>"the version amended June 23", as people name a print by its action and day.</summary>
    public static string Of(string print, IEnumerable<BillPrint> prints) =>
        prints.FirstOrDefault(known => known.Id == print) is { } found ? $"{(found.Action.Length > 0 ? found.Action : "Printed")}, {California.Date(found.Date)}" : "no text published yet";

    /// <summary>What became of the text since a word on it; null where it holds.</summary>
    public static string? Since(Freshness fresh) => fresh switch
    {
        Freshness.Stale => "Text changed since",
        Freshness.Replaced => "The bill was replaced since",
        _ => null,
    };

    /// <summary>Where the text that a position was taken on is compared with the latest; null while the hub doesn't have both, or they are one, corrected.</summary>
    public static string? Comparison(BillId bill, PositionView position, ImmutableArray<BillPrint> prints) => Comparison(bill, position.Bound, prints);

    /// <inheritdoc cref="Comparison(BillId, PositionView, ImmutableArray{BillPrint})" />
    public static string? Comparison(BillId bill, string? bound, ImmutableArray<BillPrint> prints) =>
        prints.FirstOrDefault(print => print.Id == bound) is { Text.Length: > 0 } basis && prints[0].Text.Length > 0 && basis != prints[0]
            ? FormattableString.Invariant($"/bills/{bill}/compare/{basis.Order}/{prints[0].Order}") : null;

    /// <summary>What the league had asked when the measure ended.</summary>
    public static string Of(Asked? asked) => asked?.Words.Position is { } position
        ? $"The league’s position was {MotionText.Of(position)} ({PositionEntry.Basis(asked.Words, asked.Body)})."
        : "The league had taken no position on its final text.";

    public static string Of(Tier tier) => tier switch
    {
        Tier.Hot => "Hot priority",
        Tier.Priority => "Priority",
        _ => "Low priority",
    };
}
