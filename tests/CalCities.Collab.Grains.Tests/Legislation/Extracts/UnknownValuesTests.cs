using System.Globalization;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Extracts;

/// <summary>Values of the bills' tables that the importer doesn't know.</summary>
public sealed class UnknownValuesTests() : LaterExtractSteps("SQLite")
{
    [Fact]
    public async Task A_step_of_unknown_status_is_listed_and_its_bill_stays_as_it_was()
    {
        AddStep("2026-09-29", "Set for hearing October 7.", applied: "Expunged");
        AddStep("2026-09-30", "Died pursuant to Joint Rule 56.", "Died", "Expunged");

        Assert.Equal([new("BILL_HISTORY_TBL", "action_status", "Expunged", 2, "The bill was not updated.")], await ImportUnknown());
        Assert.Equal("Referred to Com. on L. GOV.", (await Row(Trees)).LastAction);
        Assert.Empty(await Notices());
    }

    [Fact]
    public async Task A_roll_call_of_unknown_result_neither_passed_nor_failed()
    {
        await File.AppendAllTextAsync(Folder["BILL_SUMMARY_VOTE_TBL"],
            $"`{Trees}`\t`CX15`\t2026-09-30 00:00:00\t1\t147510\t5\t4\t0\t`(CALL)`\t`x`\tNULL\tNULL\tNULL\tNULL\tNULL\n", Cancel);

        Assert.Equal(
            [new("BILL_SUMMARY_VOTE_TBL", "vote_result", "(CALL)", 1, "The roll call was stored without a result.")],
            await ImportUnknown());
        Assert.Null(Assert.Single((await View<BillView, BillEvent>(Trees.Stream)).RollCalls).Passed);
    }

    [Fact]
    public async Task A_table_that_is_read_twice_is_counted_once()
    {
        Folder.With("LOCATION_CODE_TBL", text => text.Replace("`CX29`\t`B`", "`CX29`\t`J`", StringComparison.Ordinal));

        Assert.Equal([new("LOCATION_CODE_TBL", "location_type", "J", 1, "The row was skipped.")], await ImportUnknown());
    }

    [Fact]
    public async Task Values_beyond_a_columns_limit_are_counted_together()
    {
        string[] statuses = [.. Enumerable.Range(1, UnknownValues.MaxPerColumn + 2).Select(n => n.ToString(CultureInfo.InvariantCulture))];
        foreach (var status in statuses)
            AddStep("2026-09-30", "Read.", status);

        Assert.Equal(
            [.. statuses[..^2].Select(status => ((string?)status, 1)), (null, 2)],
            (await ImportUnknown()).Select(unknown => (unknown.Value, unknown.Count)));
    }

    private async Task<UnknownValue[]> ImportUnknown() => [.. (await Import()).UnknownValues ?? []];
}
