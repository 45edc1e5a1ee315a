using CalCities.Collab.Shell;

namespace CalCities.Collab.Spreadsheets;

/// <summary>
/// What one file may cost to read, in all its sheets together. A reader spends before it works. Each step throws an
/// <see cref="InvalidDataException"/> past a limit, and an <see cref="OperationCanceledException"/> once the request has ended.
/// </summary>
/// <param name="scale">Multiplies the bytes, rows and cells, for an import of unusually long tables.</param>
public sealed class SheetBudget(CancellationToken cancel, int scale = 1)
{
    /// <summary>In bytes unpacked, and again in characters read; 30,000 rows of twelve cells have 15 million.</summary>
    public const int MaxBytes = 25 * 1024 * 1024;

    /// <summary>Empty rows count too. That is several times the longest roster.</summary>
    public const int MaxRows = 200_000;

    /// <summary>Empty cells count too. An export of 30,000 rows and fifty columns has 1.5 million.</summary>
    public const int MaxCells = 2_000_000;

    /// <summary>In characters: three times what Excel allows in a cell.</summary>
    public const int MaxRowLength = 100_000;

    /// <summary>More than a sheet for each of the league's groups.</summary>
    public const int MaxSheets = 200;

    private const string Trim = "Delete stray cells below or beside the table, or copy the table into a new file.";

    private long bytes, rows, cells, characters, tags;

    /// <summary>The limit that the file has passed, and what would work; null while it is within all of them.</summary>
    public Refusal? Refusal { get; private set; }

    public void SpendBytes(long count)
    {
        bytes += count;
        Check(bytes, scale * MaxBytes, TooMuchText);
    }

    /// <summary>A small file can name one long text a million times.</summary>
    public void SpendCharacters(long count)
    {
        characters += count;
        Check(characters, scale * MaxBytes, TooMuchText);
    }

    /// <param name="sheet">Empty for a text file.</param>
    public void SpendRows(long count, string sheet = "")
    {
        rows += count;
        Check(rows, scale * MaxRows, () => $"A file can have up to {scale * MaxRows:N0} rows in all, counting empty ones. "
            + $"{Subject(sheet)} goes down to row {count:N0}. {Trim}");
    }

    /// <param name="sheet">Empty for a text file.</param>
    public void SpendCells(long rowCount, int columns, string sheet = "")
    {
        cells += rowCount * columns;
        Check(cells, scale * MaxCells, () => $"A file can have up to {scale * MaxCells:N0} cells in all, counting empty ones. "
            + $"{Subject(sheet)} has {Plural.Of(columns, "column")}. {Trim}");
    }

    /// <summary>One element of a workbook's XML. Real sheets reach <see cref="MaxBytes"/> first, but a tag can be four bytes.</summary>
    public void SpendTag()
    {
        tags++;
        if (tags > scale * MaxCells)
            Refuse($"A workbook can have up to {scale * MaxCells:N0} values and formats. Copy only the values into a new file.");
    }

    /// <param name="most">Higher for a row that is measured with its markup.</param>
    public void CheckRowLength(long length, int most = MaxRowLength) => Check(length, most,
        static () => $"A row can have up to {MaxRowLength:N0} characters, and this file has a longer one. Shorten or delete that row.");

    public void CheckSheets(int count) => Check(count, MaxSheets,
        static () => $"A workbook can have up to {MaxSheets} sheets. Copy the ones that you need into a new file.");

    public void ThrowIfCanceled() => cancel.ThrowIfCancellationRequested();

    private static string Subject(string sheet) => sheet is "" ? "This one" : $"The sheet “{sheet}”";

    private string TooMuchText() =>
        $"A file can hold up to {Uploads.SizeOf(scale * MaxBytes)} once it is unpacked. Save only what you need in a new file.";

    private void Check(long amount, int most, Func<string> sentence)
    {
        ThrowIfCanceled();
        if (amount > most)
            Refuse(sentence());
    }

    private void Refuse(string sentence)
    {
        Refusal = new("OverBudget", sentence);
        throw new InvalidDataException(sentence);
    }
}
