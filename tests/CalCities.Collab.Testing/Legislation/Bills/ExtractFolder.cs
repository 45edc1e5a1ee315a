using System.IO.Compression;
using System.Text;

namespace CalCities.Collab.Bills;

/// <summary>A copy of the tests' own extract in a temporary folder, to be damaged; gone with the test.</summary>
public sealed class ExtractFolder : IDisposable
{
    public ExtractFolder()
    {
        Directory.CreateDirectory(Path);
        foreach (var file in Directory.EnumerateFiles(Original, "*.dat"))
            File.Copy(file, System.IO.Path.Combine(Path, System.IO.Path.GetFileName(file)));
    }

    public static string Original { get; } =
        System.IO.Path.Combine(Repository.Root, "tests", "CalCities.Collab.Grains.Tests", "Legislation", "Bills", "extract");

    public string Path { get; } = System.IO.Path.Combine(System.IO.Path.GetTempPath(), $"extract-{Guid.NewGuid():n}");

    public string this[string table] => System.IO.Path.Combine(Path, $"{table}.dat");

    public ExtractFolder With(string table, Func<string, string> change)
    {
        File.WriteAllText(this[table], change(File.ReadAllText(this[table])));
        return this;
    }

    /// <summary>Moves its bills to another session, such as "20272028". Dates stay as they are.</summary>
    public ExtractFolder InSession(string years)
    {
        foreach (var file in Directory.GetFiles(Path, "*.dat"))
        {
            File.WriteAllText(file, File.ReadAllText(file).Replace("`20252026", $"`{years}", StringComparison.Ordinal)
                .Replace("`20250", $"`{years[..4]}0", StringComparison.Ordinal)
                .Replace("`20251", $"`{years[..4]}1", StringComparison.Ordinal));
        }

        return this;
    }

    public ExtractFolder WithBytes(string table, Func<byte[], byte[]> change)
    {
        File.WriteAllBytes(this[table], change(File.ReadAllBytes(this[table])));
        return this;
    }

    public ExtractFolder Without(params ReadOnlySpan<string> tables)
    {
        foreach (var table in tables)
            File.Delete(this[table]);
        return this;
    }

    /// <summary>Puts the words of a print there, in the Legislature's XML, a paragraph a line.</summary>
    public ExtractFolder WithText(int number, string words, string relating = "street trees")
    {
        File.WriteAllText(System.IO.Path.Combine(Path, $"BILL_VERSION_TBL_{number}.lob"), $"""
            <?xml version="1.0" encoding="UTF-8"?><caml:MeasureDoc xmlns:caml="http://lc.ca.gov/legalservices/schemas/caml.1#"><caml:Description><caml:VersionNum>{number}</caml:VersionNum>
            <caml:Title>An act relating to {relating}.</caml:Title><caml:RelatingClause>{relating}</caml:RelatingClause></caml:Description>
            <caml:Bill xmlns="http://www.w3.org/1999/xhtml"><caml:BillSection><caml:Num>SECTION 1.</caml:Num><caml:Content>{string.Concat(words.Split('\n').Select(line => $"<p>{line}</p>"))}</caml:Content></caml:BillSection></caml:Bill></caml:MeasureDoc>
            """);
        return this;
    }

    /// <summary>The words of all prints that the tables name.</summary>
    public ExtractFolder WithTexts()
    {
        foreach (var number in Enumerable.Range(1, 6))
            WithText(number, $"Words of print {number}.");
        return this;
    }

    /// <summary>Adds the row of an analysis for Assembly Local Government, and its file unless the content is null.</summary>
    public ExtractFolder WithAnalysis(
        int id, byte[]? content, string bill = "202520260AB9001", string day = "2025-04-01", string active = "Y")
    {
        var file = FormattableString.Invariant($"BILL_ANALYSIS_TBL_{id}.lob");
        File.AppendAllText(this["BILL_ANALYSIS_TBL"], FormattableString.Invariant($"{id}\t`{bill}`\t`A`\t`ABPCA`\t`CX15`\t")
            + $"`Assembly Local Government`\t`Primero`\t{day} 00:00:00\t2025-02-19 00:00:00\tNULL\t{file}\t`Y`\t`{active}`\t`x`\tNULL\n");
        if (content is not null)
            File.WriteAllBytes(System.IO.Path.Combine(Path, file), content);
        return this;
    }

    /// <summary>The folder as a zip beside it, its files below this folder of the zip, with more entries.</summary>
    public string Zip(string folder = "", params ReadOnlySpan<(string Name, string Content)> more) => Zip(CompressionLevel.Optimal, folder, more);

    public string Zip(CompressionLevel level, string folder = "", params ReadOnlySpan<(string Name, string Content)> more)
    {
        var file = System.IO.Path.Combine(Path, "extract.zip");
        using var zip = ZipFile.Open(file, ZipArchiveMode.Create);
        foreach (var table in Directory.EnumerateFiles(Path).Where(found => found != file))
            zip.CreateEntryFromFile(table, folder + System.IO.Path.GetFileName(table), level);
        foreach (var (name, content) in more)
        {
            using var writer = new StreamWriter(zip.CreateEntry(name).Open(), new UTF8Encoding(false));
            writer.Write(content);
        }

        return file;
    }

    /// <summary>Makes a zip say of a file of this length that it has another one.</summary>
    public static void Lie(string zip, int length, int said)
    {
        var bytes = File.ReadAllBytes(zip);
        var (real, lie) = (BitConverter.GetBytes(length), BitConverter.GetBytes(said));
        for (var at = bytes.AsSpan().IndexOf(real); at >= 0; at = bytes.AsSpan().IndexOf(real))
            lie.CopyTo(bytes.AsSpan(at));
        File.WriteAllBytes(zip, bytes);
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
