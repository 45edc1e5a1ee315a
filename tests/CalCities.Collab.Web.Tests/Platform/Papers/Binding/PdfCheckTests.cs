using CalCities.Collab.Papers.Binding;
using static CalCities.Collab.Papers.SomePdfs;

namespace CalCities.Collab.Papers;

/// <summary>A process checks one file at a time, so other tests' uploads would wait for these.</summary>
[CollectionDefinition(nameof(SlowPdfChecks), DisableParallelization = true)]
public sealed class SlowPdfChecks;

/// <summary>Files that would take too much of the hub's memory or time.</summary>
[Long, Collection(nameof(SlowPdfChecks))]
public sealed class PdfCheckTests
{
    [Fact]
    public Task A_file_whose_check_runs_out_of_memory_is_refused() => IsRefusedAndTheNextIsChecked(
        Of(pdf => [$"/Contents {StreamOf(pdf, string.Concat(Enumerable.Repeat("0 0 0 0 re ", 8_000_000)))}"]));

    /// <summary>Each of twelve drawings draws the next ten times.</summary>
    [Fact]
    public Task A_file_whose_check_does_not_end_is_refused() => IsRefusedAndTheNextIsChecked(Of(pdf =>
    {
        const string Form = "/Subtype /Form /BBox [0 0 9 9]";
        var (entries, content) = ("", "q Q");
        foreach (var name in "ABCDEFGHIJKL")
        {
            entries = $"/Resources <</XObject <</{name} {StreamOf(pdf, content, $"{Form} {entries}")}>>>>";
            content = string.Concat(Enumerable.Repeat($"/{name} Do ", 10));
        }

        return [$"{entries} /Contents {StreamOf(pdf, content)}"];
    }));

    private static async Task IsRefusedAndTheNextIsChecked(byte[] upload)
    {
        using var check = new PdfCheck();

        Assert.Equal(PdfRefusals.TooDetailed, await check.Validate(upload, TestContext.Current.CancellationToken));
        Assert.Null(await check.Validate(Saying("Staff report"), TestContext.Current.CancellationToken));
    }
}
