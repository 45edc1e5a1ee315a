using System.Diagnostics;
using System.Globalization;
using System.IO.Compression;
using System.Text;

namespace CalCities.Collab.Bench;

/// <summary>Imports of a whole session as the Legislature's nightly snapshot holds it, made up here: how long each takes and how much memory the program has at most.</summary>
internal static class Extracts
{
    private static readonly string[] Outcomes = ["new", "changed", "unchanged"];
    private static readonly string[] Tables = ["BILL_TBL", "BILL_VERSION_TBL", "BILL_VERSION_AUTHORS_TBL", "BILL_HISTORY_TBL", "BILL_SUMMARY_VOTE_TBL", "BILL_DETAIL_VOTE_TBL"];

    public const int Usual = 5_000, Fewest = 50;

    /// <summary>5,000 bills have 31,000 texts.</summary>
    private const int TextsOfTenBills = 62;

    private static readonly string[] Words = [.. "the a city county state department shall may not be and or of to for in by on with under section subdivision pursuant housing water tree grant fee permit public local agency existing law this bill would require that any person board commission report January 1 2026 plan project development fund program".Split(' ')];

    public static async Task Measure(int bills, string? database)
    {
        var folder = Directory.CreateTempSubdirectory("collab-bench-extract-").FullName;
        try
        {
            var (first, next) = (Path.Combine(folder, "first.zip"), Path.Combine(folder, "next.zip"));
            Make(first, bills, changedEvery: 0);
            Console.WriteLine(FormattableString.Invariant($"{bills:N0} bills, {bills * TextsOfTenBills / 10:N0} texts; the zip has {new FileInfo(first).Length / 1e6:N0} MB, unpacked {Unpacked(first) / 1e6:N0} MB."));
            var table = new Table("Import", "seconds", "of the first", "the program's memory at most, MB", "bills new / changed / unchanged");
            var whole = 0.0;
            foreach (var (what, file) in new[] { ("the first", first), ("the same again", first), ("1 % of the bills changed", next), ("that again", next) })
            {
                if (!File.Exists(file))
                    Make(file, bills, changedEvery: 100);
                var (seconds, peak, summary) = await Import(folder, file, database);
                whole = whole == 0 ? seconds : whole;
                table.Row(what, seconds.ToString("N1", CultureInfo.InvariantCulture), (seconds / whole).Ratio(), (peak / 1024.0).Whole(), summary);
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>The program's own command, from its start to its end, with the settings that it has anywhere.</summary>
    private static async Task<(double Seconds, long PeakKilobytes, string Summary)> Import(string folder, string file, string? database)
    {
        var program = Path.Combine(Repository.Root, "src", "CalCities.Collab.Web", "bin",
            Path.GetRelativePath(Path.Combine(Repository.Root, "bench", "CalCities.Collab.Bench", "bin"), AppContext.BaseDirectory), "CalCities.Collab.Web.dll");
        var since = Stopwatch.GetTimestamp();
        using var process = Process.Start(new ProcessStartInfo("dotnet", [program, "import", file, .. database is null ? Array.Empty<string>() : [$"--ConnectionStrings:Hub={database}"]])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        })!;
        var printed = process.StandardOutput.ReadToEndAsync();
        var peak = 0L;
        while (!process.HasExited)
        {
            peak = Math.Max(peak, Peak(process.Id));
            await Task.WhenAny(process.WaitForExitAsync(), Task.Delay(100));
        }

        var seconds = Stopwatch.GetElapsedTime(since).TotalSeconds;
        using var summary = System.Text.Json.JsonDocument.Parse(await printed);
        return process.ExitCode == 0 ? (seconds, peak, string.Join(" / ", Outcomes.Select(name => summary.RootElement.GetProperty(name).GetInt32().ToString("N0", CultureInfo.InvariantCulture))))
            : throw new InvalidOperationException("The import failed.");
    }

    /// <summary>The most memory that the process has had so far (VmHWM), as the kernel counts it.</summary>
    private static long Peak(int process)
    {
        try
        {
            return File.ReadLines(string.Create(CultureInfo.InvariantCulture, $"/proc/{process}/status")).Where(line => line.StartsWith("VmHWM:", StringComparison.Ordinal))
                .Select(line => long.Parse(line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)[1], CultureInfo.InvariantCulture)).FirstOrDefault();
        }
        catch (IOException)
        {
            return 0;
        }
    }

    private static long Unpacked(string zip)
    {
        using var archive = ZipFile.OpenRead(zip);
        return archive.Entries.Sum(entry => entry.Length);
    }

    /// <summary>A snapshot in the official form: per bill six prints, some thirty actions and four roll calls of 40 votes. Each hundredth bill can have moved on: another action, and one print's words corrected.</summary>
    public static void Make(string path, int bills, int changedEvery)
    {
        using var zip = ZipFile.Open(path, ZipArchiveMode.Create);
        var tables = Tables.ToDictionary(name => name, _ => new StringBuilder(), StringComparer.Ordinal);
        var lob = 0;
        for (var bill = 1; bill <= bills; bill++)
        {
            var hasMoved = changedEvery > 0 && bill % changedEvery == 0;
            var (id, day) = (FormattableString.Invariant($"202520260AB{bill}"), hasMoved ? "2025-09-02" : "2025-09-01");
            // Of ten bills eight have six prints and two have seven.
            var prints = 6 + (bill % 10 < 2 ? 1 : 0);
            Row("BILL_TBL", $"`{id}`\t`20252026`\t`0`\t`AB`\t{bill}\t`Amended Senate`\tNULL\tNULL\tNULL\tNULL\t`20250AB{bill}{100 - prints}AMD`\t`Y`\t`HS_INT`\t{day} 16:06:50\t`CX25`\t`Committee`\t`Assembly`\t`In Committee Process`\t2025-01-02 00:00:00");
            for (var print = 0; print < prints; print++)
            {
                var version = FormattableString.Invariant($"20250AB{bill}{99 - print}{(print == 0 ? "INT" : "AMD")}");
                Row("BILL_VERSION_TBL", $"`{version}`\t`{id}`\t{99 - print}\t2025-0{print + 2}-01 00:00:00\t`{(print == 0 ? "Introduced" : "Amended Senate")}`\tNULL\t`Subject of bill {bill}.`\t`Majority`\t`No`\t`Yes`\t`No`\tNULL\t`No`\t`No`\tBILL_VERSION_TBL_{++lob}.lob\t`Y`\t`LEG_ESI`\t2025-0{print + 2}-01 00:00:00");
                for (var author = 0; author < 4; author++)
                    Row("BILL_VERSION_AUTHORS_TBL", $"`{version}`\t`Legislator`\t`ASSEMBLY`\t`Member {(bill + author) % 80}`\t`{(author == 0 ? "LEAD_AUTHOR" : "COAUTHOR")}`\tNULL\t`Y`\t`LEG_ESI`\t2025-02-01 00:00:00\t`{(author == 0 ? "Y" : "N")}`");
                using var text = new StreamWriter(zip.CreateEntry($"BILL_VERSION_TBL_{lob}.lob", CompressionLevel.Fastest).Open(), new UTF8Encoding(false));
                WriteText(text, bill, print, hasMoved && print == 0);
            }

            for (var action = 1; action <= (hasMoved ? 31 : 30); action++)
                Row("BILL_HISTORY_TBL", $"`{id}`\t{(bill * 100) + action}\t2025-0{1 + (action / 4)}-01 00:00:00\t`From committee: Do pass and re-refer to Com. on  APPR. (Ayes {action}. Noes  2.) (April  2). Re-referred to Com. on  APPR.`\t`LEG_ESI`\t{day} 16:06:50\t{action}\t`6`\t`Applied`\t`Assembly`\t`Committee`\t`CX25`\t`In Committee Process`");
            for (var call = 1; call <= 4; call++)
            {
                Row("BILL_SUMMARY_VOTE_TBL", $"`{id}`\t`CX25`\t2025-0{call + 2}-03 13:05:35\t{call}\t{147000 + call}\t30\t8\t2\t`(PASS)`\t`committee_service`\t2025-03-04 13:05:35\tNULL\tNULL\tNULL\t2025-03-04 00:00:00");
                for (var member = 0; member < 40; member++)
                    Row("BILL_DETAIL_VOTE_TBL", $"`{id}`\t`CX25`\t`Member {member}`\t2025-0{call + 2}-03 13:05:35\t{call}\t`{(member < 30 ? "AYE" : member < 38 ? "NOE" : "ABS")}`\t{147000 + call}\t`committee_service`\t2025-03-04 13:05:35\t{member}\t2025-03-04 00:00:00\tNULL");
            }
        }

        foreach (var (name, rows) in tables)
        {
            using var table = new StreamWriter(zip.CreateEntry($"{name}.dat", CompressionLevel.Fastest).Open(), new UTF8Encoding(false));
            foreach (var piece in rows.GetChunks())
                table.Write(piece);
        }

        void Row(string table, FormattableString row) => tables[table].Append(row.ToString(CultureInfo.InvariantCulture)).Append('\n');
    }

    /// <summary>Some 32 KB: mostly what the print before had, with a tenth of the paragraphs written anew.</summary>
    private static void WriteText(StreamWriter text, int bill, int print, bool isCorrected)
    {
        text.Write("<?xml version=\"1.0\" encoding=\"UTF-8\"?><caml:MeasureDoc xmlns:caml=\"http://lc.ca.gov/legalservices/schemas/caml.1#\"><caml:Description><caml:RelatingClause>trees</caml:RelatingClause></caml:Description><caml:Bill xmlns=\"http://www.w3.org/1999/xhtml\">");
        for (var section = 1; section <= 6; section++)
        {
            text.Write(FormattableString.Invariant($"<caml:BillSection><caml:Num>SEC. {section}.</caml:Num><caml:ActionLine>Section {section} of the Public Resources Code is amended to read:</caml:ActionLine><caml:Content>"));
            for (var paragraph = 0; paragraph < 12; paragraph++)
            {
                var seed = HashCode(bill, section, paragraph, paragraph % 10 == print ? print : 0, isCorrected && paragraph == 0 ? 1 : 0);
                text.Write("<p>(a)<span class=\"EnSpace\"/>");
                for (var word = 0; word < 70; word++)
                {
                    seed = unchecked((seed * 1_103_515_245) + 12_345);
                    text.Write(Words[(seed >> 16) % (uint)Words.Length]);
                    text.Write(' ');
                }

                text.Write("</p>");
            }

            text.Write("</caml:Content></caml:BillSection>");
        }

        text.Write("</caml:Bill></caml:MeasureDoc>");
    }

    /// <summary>The same in every run, as the framework's own is not.</summary>
    private static uint HashCode(params ReadOnlySpan<int> parts)
    {
        var code = 2_166_136_261u;
        foreach (var part in parts)
            code = unchecked((code ^ (uint)part) * 16_777_619);
        return code;
    }
}
