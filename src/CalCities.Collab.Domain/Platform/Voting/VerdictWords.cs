namespace CalCities.Collab.Voting;

/// <summary>The verb before a resolution's name. The General Assembly adopts and rejects; others approve and disapprove.</summary>
public static class VerdictWords
{
    public static string Moved(Verdict verdict, bool isAssembly) => Forms(verdict, isAssembly).Moved;

    public static string Present(Verdict verdict, bool isAssembly) => Forms(verdict, isAssembly).Present;

    public static string Past(Verdict verdict, bool isAssembly) => Forms(verdict, isAssembly).Past;

    /// <summary>What follows the resolution's name.</summary>
    public static string Grounds(Verdict verdict) => verdict switch
    {
        Verdict.NotGermane => " as not germane to city issues",
        Verdict.Duplicate => " as substantially the same as another",
        _ => "",
    };

    private static (string Moved, string Present, string Past) Forms(Verdict verdict, bool isAssembly) => verdict switch
    {
        Verdict.Approve => isAssembly ? ("Adopt", "adopts", "adopted") : ("Approve", "approves", "approved"),
        Verdict.Disapprove => isAssembly ? ("Reject", "rejects", "rejected") : ("Disapprove", "disapproves", "disapproved"),
        Verdict.NoPosition => ("Take no position on", "takes no position on", "took no position on"),
        _ => ("Disqualify", "disqualifies", "disqualified"),
    };
}
