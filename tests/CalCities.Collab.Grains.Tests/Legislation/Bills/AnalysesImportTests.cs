using System.IO.Compression;
using System.Text;
using CalCities.Collab.Kernel.Files;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>Analyses that come to a hub which has their bills already.</summary>
public abstract class AnalysesImportContract(string database) : LaterExtractSteps(database)
{
    private const string Table = "BILL_ANALYSIS_TBL";

    [Fact]
    public async Task Analyses_come_at_the_next_import_without_a_notice_and_their_files_may_follow()
    {
        Folder.WithAnalysis(1, null, day: "2026-09-30").WithAnalysis(2, null);
        var tables = await Import();
        Assert.Equal((1, 2L, 0, 2), (tables.Changed, tables.Events, tables.Refused, tables.AnalysesWithoutFiles));
        Assert.Equal(
            [new(1, new(2026, 9, 30), "Assembly", "Assembly Local Government", new(2025, 2, 19), null),
                new BillAnalysis(2, new(2025, 4, 1), "Assembly", "Assembly Local Government", new(2025, 2, 19), null)],
            await Listed());

        File.Delete(Folder[Table]);
        Folder.WithTexts().WithAnalysis(1, "First"u8.ToArray(), day: "2026-09-30").WithAnalysis(2, "Second"u8.ToArray());
        var whole = await Import();
        Assert.Equal((0, 0), (whole.Refused, whole.AnalysesWithoutFiles));
        Assert.Equal(["First", "Second"], await Contents());
        Assert.Equal(0, (await Import()).Events);

        File.Delete(Folder[Table]);
        Folder.WithAnalysis(1, "Corrected"u8.ToArray()).WithAnalysis(2, null, active: "N");
        await Import();
        Assert.Equal(["Corrected"], await Contents());
        Assert.Empty(await Notices());
    }

    [Fact]
    public async Task A_bad_analysis_is_reported_and_stops_neither_the_others_nor_its_bill()
    {
        AddStep("2026-09-29", "Read second time.");
        Folder.WithTexts().WithAnalysis(1, "Good"u8.ToArray()).WithAnalysis(2, null).WithAnalysis(3, [])
            .WithAnalysis(4, new byte[AnalysisFiles.Kind.MaxBytes + 1]).WithAnalysis(5, "Damaged in the zip"u8.ToArray())
            .WithAnalysis(6, null, bill: "202520260AB1").WithAnalysis(7, null, day: "April").WithAnalysis(1, null);
        var zip = Folder.Zip(CompressionLevel.NoCompression);
        var bytes = await File.ReadAllBytesAsync(zip, Cancel);
        bytes[bytes.AsSpan().IndexOf("Damaged in the zip"u8)] = (byte)'d';
        await File.WriteAllBytesAsync(zip, bytes, Cancel);

        var result = await BillImport.Of(Hub.Services).Run(zip, cancel: Cancel);

        Assert.Equal(
        [
            $"{Table}.dat, line 6: its bill, 202520260AB1, is not in this extract. Import a full one, such as pubinfo_daily_Mon.zip",
            $"{Table}.dat, line 7: analysis_date is not a date with a time: 'April 00:00:00'",
            $"{Table}.dat, line 8: an earlier line has analysis 1 already",
            $"{Table}_5.lob: analysis 5 of {Trees} can't be read: {Table}_5.lob is not what the zip says it holds. "
                + "The file is damaged: download it again",
            $"{Table}_4.lob: analysis 4 of {Trees} has 20971521 bytes, and the hub stores 20971520 at most",
            $"{Table}_3.lob: analysis 3 of {Trees} has an empty file",
            $"{Table}_2.lob: analysis 2 of {Trees} has no file in this extract",
        ], result.Rows.Select(row => row.ToString()));
        Assert.Equal(7, result.Refused);
        Assert.Equal([null, null, null, null, "Good"], await Contents());
        Assert.Equal("Read second time.", (await Row(Trees)).LastAction);

        // A table that is cut off, and more analyses than any bill has.
        Folder.With(Table, text => text[..^40]);
        Assert.StartsWith($"{Table}.dat: no analysis was read: ", (await Import()).Rows[^1].ToString(), StringComparison.Ordinal);
        File.Delete(Folder[Table]);
        foreach (var id in Enumerable.Range(10, BillAnalysis.MaxPerBill + 1))
            Folder.WithAnalysis(id, null);
        Assert.Equal($"{Trees} has 201 analyses, and only the latest 200 count", Assert.Single((await Import()).Rows).Reason);
        Assert.Equal(BillAnalysis.MaxPerBill, (await Listed()).Length);
    }

    private async Task<BillAnalysis[]> Listed() => [.. (await View<BillView, BillEvent>(Trees.Stream)).Analyses];

    private async Task<IEnumerable<string?>> Contents()
    {
        var files = Hub.Services.GetRequiredService<FileStore>();
        return await Task.WhenAll((await Listed()).Select(async analysis =>
            analysis.File is { } hash ? Encoding.UTF8.GetString((await files.Read(AnalysisFiles.Kind, hash, Cancel))!) : null));
    }
}

public sealed class SqliteAnalysesImportTests() : AnalysesImportContract("SQLite");

public sealed class PostgresAnalysesImportTests() : AnalysesImportContract("PostgreSQL");
