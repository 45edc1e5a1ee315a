using CalCities.Collab.Papers;

namespace CalCities.Collab.Ledger;

public static class LedgerWords
{
    public const string OnlyForItsCaucus = "This entry names members of a caucus that hides seats. Ask its officers or league staff.";

    public static string When(LedgerEntry entry) => entry.EnteredLater
        ? $"Entered later: it happened on {California.Date(entry.Happened)}, before the ledger began. "
            + $"The entry shows how the record read on {California.Date(entry.Entered)}."
        : $"It {(entry.Kind == EntryKind.VoteCorrected ? "was corrected" : "happened")} "
            + $"on {California.DateAndTime(entry.Happened)} Pacific time.";

    /// <summary>What a printed record carries, so that a copy of the head exists outside the hub. Nothing without an entry.</summary>
    public static IEnumerable<PaperPart> OnPaper(LedgerRow? row) =>
        row is null ? [] : [PaperPart.Plain("Ledger head, to check this record against later:"), PaperPart.Plain(row.Head.InOneLine)];

    /// <summary>Ends a stream's record with the head at its latest entry, so the record reads the same until there is a new one.</summary>
    public static Paper WithHead(this Paper paper, LedgerView ledger, StreamId of) =>
        paper with { Parts = [.. paper.Parts, .. OnPaper(ledger.About(of.ToString()).LastOrDefault())] };
}
