using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>Rows of a history that the Legislature marks as rescinded.</summary>
public abstract class RescindedStepsContract(string database) : LaterExtractSteps(database)
{
    private const string Set = "Set for hearing October 7.", Died = "Died pursuant to Joint Rule 56.";

    [Theory, InlineData("Rescinded"), InlineData("Reconsidered")]
    public async Task An_undone_row_is_no_step_no_hearing_no_end_and_no_news(string status)
    {
        AddStep("2026-09-29", Set, applied: status);
        AddStep("2026-09-30", Died, "Died", status);

        Assert.Equal(0, (await Import()).Refused);

        Assert.Equal("Referred to Com. on L. GOV.", (await Row(Trees)).LastAction);
        Assert.Null((await View<BillView, BillEvent>(Trees.Stream)).End);
        Assert.Empty(await Hearings());
        Assert.Empty(await Notices());
        Assert.Equal(0, (await Import()).Events);
    }

    /// <summary>A hub that stored rescinded rows as steps is in the same state: the bill's time of change stays as it is.</summary>
    [Fact]
    public async Task A_stored_step_that_is_rescinded_takes_back_its_outcome_its_hearing_and_its_notices()
    {
        AddStep("2026-09-29", Set);
        AddStep("2026-09-30", Died, "Died");
        await Import();
        Assert.Equal([Died, Set], await Notices());
        Assert.Equal(Ending.Died, await Outcome());

        Folder.With("BILL_HISTORY_TBL", text => text.Replace("`1`\t`Applied`\t`Assembly`\t`Comm", "`1`\t`Rescinded`\t`Assembly`\t`Comm",
            StringComparison.Ordinal));
        await Import();

        Assert.Null(await Outcome());
        Assert.Equal([HearingStatus.Gone], await Hearings());
        Assert.Equal(["October 7 hearing no longer scheduled.", ""], await Notices());   // that it died is withdrawn, with no excerpt

        AddStep("2026-10-01", "From committee without further action.", "Died");
        await Import();

        Assert.Equal(Ending.Died, await Outcome());
        Assert.Equal("From committee without further action.", (await Notices())[0]);
    }

    private async Task<Ending?> Outcome() => (await View<PositionView, PositionEvent>(PositionId.Of(Trees).Stream)).Conclusion?.End;

    private async Task<IEnumerable<HearingStatus>> Hearings() =>
        (await Hub.Services.GetRequiredService<HearingQueries>().Of(Trees, Cancel)).Rows.Select(row => row.Bills[0].Standing);
}

public sealed class SqliteRescindedStepsTests() : RescindedStepsContract("SQLite");

public sealed class PostgresRescindedStepsTests() : RescindedStepsContract("PostgreSQL");
