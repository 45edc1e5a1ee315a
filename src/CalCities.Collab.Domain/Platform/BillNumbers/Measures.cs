using System.Collections.Frozen;
using System.Collections.Immutable;

namespace CalCities.Collab.Bills;

/// <summary>Measures that aren't in the Legislature's extract. Staff enter them, and everything else treats them as bills.</summary>
[GenerateSerializer, Alias("bills.measure-kind")]
public enum MeasureKind
{
    /// <summary>A state agency's regulation, by its docket.</summary>
    Rulemaking = 0,
    BudgetItem = 1,
    FederalHouseBill = 2,
    FederalSenateBill = 3,
    BallotMeasure = 4,
}

/// <summary>How each kind is numbered and called.</summary>
public static class Measures
{
    /// <summary>The status of one that has not ended.</summary>
    public const string UnderWay = "Under way";

    /// <summary>The type in an id, and what stands before the number where people read it.</summary>
    private static readonly ImmutableArray<(MeasureKind Kind, string Type, string Name)> All =
    [
        (MeasureKind.Rulemaking, "RULE", "Rulemaking"), (MeasureKind.BudgetItem, "ITEM", "Budget item"),
        (MeasureKind.FederalHouseBill, "USHR", "H.R."),
        (MeasureKind.FederalSenateBill, "USS", "S."), (MeasureKind.BallotMeasure, "PROP", "Proposition"),
    ];

    private static readonly FrozenDictionary<string, (MeasureKind Kind, string Name)> ByType =
        All.ToFrozenDictionary(one => one.Type, one => (one.Kind, one.Name), StringComparer.Ordinal);

    /// <summary>The kind of a type of number; null for the Legislature's own.</summary>
    public static MeasureKind? KindOf(string type) => ByType.TryGetValue(type, out var found) ? found.Kind : null;

    public static string TypeOf(MeasureKind kind) => All[(int)kind].Type;

    /// <summary>Congress and voters number theirs; the hub counts the others.</summary>
    public static bool HasOwnNumber(MeasureKind kind) => kind is not (MeasureKind.Rulemaking or MeasureKind.BudgetItem);

    /// <summary>"Proposition" before its number; the type itself where that is how people say it.</summary>
    internal static string NameOf(string type) => ByType.TryGetValue(type, out var found) ? found.Name : type;
}
