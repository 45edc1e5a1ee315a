using CalCities.Collab.Bills;

namespace CalCities.Collab.Counts;

/// <summary>Leans and votes in words and signs, never in color alone.</summary>
internal static class CountWords
{
    /// <summary>From yes to no.</summary>
    public static readonly Lean[] Leans = [Lean.Yes, Lean.LeaningYes, Lean.Unknown, Lean.LeaningNo, Lean.No];

    public static string Of(Lean lean) => lean switch
    {
        Lean.Yes => "Yes",
        Lean.LeaningYes => "Leaning yes",
        Lean.LeaningNo => "Leaning no",
        Lean.No => "No",
        _ => "Unknown",
    };

    public static string Of(Ballot ballot) => ballot switch { Ballot.Aye => "Aye", Ballot.No => "No", _ => "Not voting" };

    public static string Sign(Lean lean) =>
        lean switch { Lean.Yes => "▲", Lean.LeaningYes => "△", Lean.LeaningNo => "▽", Lean.No => "▼", _ => "?" };

    public static string Sign(Ballot ballot) => ballot switch { Ballot.Aye => "▲", Ballot.No => "▼", _ => "–" };
}
