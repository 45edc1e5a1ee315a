using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using CalCities.Collab.Bills;
using CalCities.Collab.Testing;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab;

/// <summary>The program's command "import", as whoever runs it meets it.</summary>
public sealed class ImportTests : IDisposable
{
    private static readonly string Extract = Bills.ExtractFolder.Original;

    private readonly string folder = Directory.CreateTempSubdirectory("collab-import-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    /// <summary>Assert.Equal would cut the errors short.</summary>
    private static void AssertClean(int code, string errors) => Assert.True(code == 0 && errors == "", $"Exit code {code}.\n{errors}");

    [Fact]
    public async Task An_import_ends_with_its_figures_and_the_same_again_changes_nothing()
    {
        var (code, output, errors) = await HostProcess.RunToEnd(folder, "import", Extract);
        AssertClean(code, errors);
        Assert.Equal((4, 4, 0, 0, 0), Figures(output));
        var file = Path.Combine(folder, "data", "collab.db");
        Assert.True(File.Exists(file));

        var again = await ImportHere($"Data Source={file}", Extract);
        Assert.Equal(((4, 0, 0, 4, 0), 0), (Figures(again), again.Events));
    }

    [Fact]
    public async Task A_damaged_row_is_told_with_file_line_and_reason_while_the_rest_comes_in()
    {
        foreach (var file in Directory.EnumerateFiles(Extract, "*.dat"))
            File.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
        var bills = Path.Combine(folder, "BILL_TBL.dat");
        await File.WriteAllTextAsync(bills, (await File.ReadAllTextAsync(bills, TestContext.Current.CancellationToken)).Replace("\t9001\t", "\tmany\t", StringComparison.Ordinal), TestContext.Current.CancellationToken);

        var (code, output, errors) = await HostProcess.RunToEnd(folder, "import", folder);

        Assert.Equal(("Not taken: BILL_TBL.dat, line 1: measure_num is not a whole number: 'many'.\n", 0), (errors, code));
        Assert.Equal((3, 3, 0, 0, 1), Figures(output));
    }

    [Fact]
    public async Task An_import_killed_halfway_goes_on_where_it_was_and_nothing_is_doubled()
    {
        var bills = Effort.Of(gate: 800, full: 1_500);
        const int eventsOfEach = 8;
        var many = Directory.CreateDirectory(Path.Combine(folder, "many")).FullName;
        foreach (var table in new[] { "BILL_TBL", "BILL_VERSION_TBL", "BILL_VERSION_AUTHORS_TBL", "BILL_HISTORY_TBL", "LOCATION_CODE_TBL" })
        {
            var lines = await File.ReadAllLinesAsync(Path.Combine(Extract, $"{table}.dat"), TestContext.Current.CancellationToken);
            // The one bill AB 9001 becomes many.
            await File.WriteAllLinesAsync(Path.Combine(many, $"{table}.dat"), table == "LOCATION_CODE_TBL" ? lines
                : Enumerable.Range(1, bills).SelectMany(n => lines.Where(line => line.Contains("AB9001", StringComparison.Ordinal))
                    .Select(line => line.Replace("9001", n.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal))), TestContext.Current.CancellationToken);
        }

        await using var database = HubDatabase.OnSqlite();
        await KillImport(database, many, onceFilled: "events where stream like 'bill/%'");

        var rest = await ImportHere(database.ConnectionString, many);
        Assert.Equal((bills, rest.New, 0, bills - rest.New, 0), Figures(rest));
        Assert.True(rest is { Unchanged: > 0, New: > 0 }, $"It was killed too late or too early: {Figures(rest)}");
        Assert.Equal(rest.New * eventsOfEach, rest.Events);
    }

    /// <summary>Killed while it keeps texts, and again while it tells bills; then whole, and compared with one that nobody disturbed.</summary>
    [Theory]
    [MemberData(nameof(HubDatabase.KindsForKills), MemberType = typeof(HubDatabase))]
    public async Task An_import_with_texts_killed_twice_ends_in_the_state_of_one_that_was_not(string kind)
    {
        var bills = Effort.Of(gate: 200, full: 600);
        var extract = Directory.CreateDirectory(Path.Combine(folder, "texts")).FullName;
        foreach (var table in new[] { "BILL_TBL", "BILL_VERSION_TBL", "BILL_VERSION_AUTHORS_TBL", "BILL_HISTORY_TBL" })
        {
            var lines = await File.ReadAllLinesAsync(Path.Combine(Extract, $"{table}.dat"), TestContext.Current.CancellationToken);
            await File.WriteAllLinesAsync(Path.Combine(extract, $"{table}.dat"), Enumerable.Range(1, bills).SelectMany(n => lines.Where(line => line.Contains("AB9001", StringComparison.Ordinal))
                .Select(line => line.Replace("9001", n.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal).Replace("TBL_1.lob", $"TBL_{n}.lob", StringComparison.Ordinal))), TestContext.Current.CancellationToken);
        }

        for (var n = 1; n <= bills; n++)
            await File.WriteAllTextAsync(Path.Combine(extract, $"BILL_VERSION_TBL_{n}.lob"),
                $"<?xml version=\"1.0\"?><a><Bill><BillSection>{string.Concat(Enumerable.Range(n, 300).Select(word => $"<p>A city may plant {word} trees.</p>"))}</BillSection></Bill></a>", TestContext.Current.CancellationToken);
        await using var disturbed = await HubDatabase.On(kind);
        await using var calm = await HubDatabase.On(kind);

        await KillImport(disturbed, extract, onceFilled: "files");
        await KillImport(disturbed, extract, onceFilled: "events");
        var (code, output, errors) = await HostProcess.RunToEnd(
            folder, "import", extract, $"--ConnectionStrings:Hub={disturbed.ConnectionString}");
        AssertClean(code, errors);
        Assert.Equal((bills, 0, 0), (Figures(output).Bills, Figures(output).Changed, Figures(output).Refused));
        Assert.Equal((bills, bills, 0, 0, 0), Figures(await ImportHere(calm.ConnectionString, extract)));

        Assert.True((await Held(calm)).Length > 8 * bills);
        Assert.Equal(await Held(calm), await Held(disturbed));
        Assert.Equal((bills, 0, 0, bills, 0), Figures(await ImportHere(disturbed.ConnectionString, extract)));

        // Each event of each bill, and each text; when and in which order of bills is the run's own.
        static async Task<string[]> Held(HubDatabase database) =>
        [
            .. await database.Rows("select stream || ' ' || version || ' ' || kind || ' ' || body from events order by stream, version"),
            .. await database.Rows("select hash from files order by hash"),
        ];
    }

    [Fact]
    public async Task What_is_no_extract_is_refused_with_a_sentence_and_wrong_use_with_how_to_use_it()
    {
        var (code, output, errors) = await HostProcess.RunToEnd(folder, "import", folder);
        Assert.Equal((1, ""), (code, output));
        Assert.Matches(new Regex(@"\ANothing was imported\. .+BILL_TBL\.dat.+ are missing\.\n\z", RegexOptions.CultureInvariant), errors);

        foreach (var wrong in new string[][] { ["import"], ["import", "--all"], ["import", "a", "b"] })
        {
            (code, output, errors) = await HostProcess.RunToEnd(folder, wrong);
            Assert.Equal((2, ""), (code, output));
            Assert.Contains("collab import <folder-or-zip>", errors, StringComparison.Ordinal);
        }
    }

    /// <summary>Imports in the tests' process, which costs far less than a process of its own.</summary>
    private static async Task<ImportResult> ImportHere(string connectionString, string extract)
    {
        // The host stops while rules still follow the import, and Orleans would log each of their calls as an error.
        await using var hub = await GrainHost.Start(connectionString,
            builder => builder.Logging.AddFilter("Orleans", LogLevel.None), ("Cluster:SiloPort", $"{HostProcess.FreePort()}"));
        return await BillImport.Of(hub.Services).Run(extract);
    }

    /// <param name="onceFilled">The table, with a condition or without, whose first row is the signal to kill.</param>
    private async Task KillImport(HubDatabase database, string extract, string onceFilled)
    {
        using var import = HostProcess.Program(folder, ["import", extract, $"--ConnectionStrings:Hub={database.ConnectionString}"]);
        import.Start();
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (await database.Rows($"select cast(count(*) as text) from {onceFilled}") is [] or ["0"])
        {
            Assert.False(import.HasExited, "It ended before it was killed.");
            await poll.WaitForNextTickAsync(TestContext.Current.CancellationToken);
        }

        import.Kill();
        await import.WaitForExitAsync(TestContext.Current.CancellationToken);
    }

    private static (int, int, int, int, int) Figures(ImportResult result) =>
        (result.Bills, result.New, result.Changed, result.Unchanged, result.Refused);

    private static (int Bills, int New, int Changed, int Unchanged, int Refused) Figures(string output)
    {
        var last = output.TrimEnd('\n').Split('\n')[^1];
        Assert.Matches("""\A\{"bills":\d+,"new":\d+,"changed":\d+,"unchanged":\d+,"events":\d+,"refused":\d+,"seconds":[\d.]+\}\z""", last);
        using var figures = JsonDocument.Parse(last);
        int Of(string name) => figures.RootElement.GetProperty(name).GetInt32();
        return (Of("bills"), Of("new"), Of("changed"), Of("unchanged"), Of("refused"));
    }
}
