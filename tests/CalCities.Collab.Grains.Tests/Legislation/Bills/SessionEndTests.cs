using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Letters;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>What becomes of imported bills after November 30, 2026.</summary>
public abstract class SessionEndContract(string database) : LaterExtractSteps(database)
{
    private static readonly BillId Resolution = new("202520260ACR9003"), Law = new("202520260SB9002");

    [Fact]
    public async Task An_old_extract_ends_the_session_closes_letters_and_alerts_and_notifies_nobody()
    {
        SetDay(2026, 11, 30);
        await Do<AlertCommand, AlertEvent>(Staff, AlertId.Of(Trees),
            new AlertCommand.Call("Call the author.", Clock.GetUtcNow().AddDays(30), ["Davis"], [new(Mayor, "")]));
        await Import();
        Assert.Equal("In Committee Process", (await Row(Trees)).OfficialStatus);

        SetDay(2026, 12, 1);
        await Import();

        var row = await Row(Trees);
        Assert.Equal(("Session ended", "Session ended", "Referred to Com. on L. GOV."),
            (row.OfficialStatus, row.Whereabouts, row.LastAction));
        Assert.Equal("Chaptered", (await Row(Law)).OfficialStatus);
        Assert.Equal(AlertEnd.MeasureEnded, Assert.Single((await View<AlertView, AlertEvent>(AlertId.Of(Trees).Stream)).Alerts).End);
        var letter = await Try<LetterCommand, LetterEvent>(Mayor, CityLettersId.Of(new("davis"), Trees),
            new LetterCommand.Begin(new(AddresseeKind.Floor, "AFLOOR", "Assembly"), "City of Davis"));
        Assert.Equal(LetterRefusals.HasEnded, Assert.IsType<Outcome.Refused>(letter).Refusal);
        Assert.Empty(await Notices());

        var head = await Store.Head(Cancel);
        var again = await Import();
        Assert.Equal((4, 0L, head), (again.Unchanged, again.Events, await Store.Head(Cancel)));
    }

    [Fact]
    public async Task Only_an_extract_from_after_the_last_day_that_holds_the_bill_makes_it_a_death()
    {
        SetDay(2026, 12, 5);
        Changed(Law.Value, "2026-11-30");
        await Import();
        Assert.Equal("Session ended", (await Row(Trees)).OfficialStatus);

        Changed(Law.Value, "2026-12-01");
        Folder.With("BILL_TBL", text => string.Join('\n', text.Split('\n').Where(line => !line.Contains("ACR", StringComparison.Ordinal))));
        await Import();

        Assert.Equal(("Died", "Died when the session ended"), ((await Row(Trees)).OfficialStatus, (await Row(Trees)).Whereabouts));
        Assert.Equal("Session ended", (await Row(Resolution)).OfficialStatus);
        Assert.Empty(await Notices());
    }

    [Fact]
    public async Task A_newer_extract_corrects_the_last_step_and_a_real_end_takes_the_place_of_the_sessions()
    {
        SetDay(2026, 12, 5);
        await Import();

        AddStep("2026-01-12", "Re-referred to Com. on L. GOV.");
        var moved = await Import();
        Assert.Equal((1, "Session ended"), (moved.Changed, (await Row(Trees)).OfficialStatus));
        Assert.Equal("Re-referred to Com. on L. GOV.", (await Row(Trees)).LastAction);

        AddStep("2026-09-30", "Vetoed by Governor.", "Vetoed");
        Changed(Law.Value, "2026-12-02");
        await Import();

        Assert.Equal("Vetoed", (await View<BillView, BillEvent>(Trees.Stream)).End);
        Assert.Equal("Vetoed", (await Row(Trees)).Whereabouts);
    }

    [Fact]
    public async Task Without_any_import_the_session_ends_by_the_calendar_and_the_admin_is_told_what_to_import()
    {
        var demo = SomeBills.Observed with { Number = SomeBills.Number with { Number = 306 } };
        var rule = new BillNumber("20252026", 0, "RULE", 1);
        Assert.IsType<Outcome.Recorded>(
            await Hub.Dispatcher.Execute(new Actor.Program("demo"), demo.Number.Id, new("demo"), new BillCommand.Observe(demo), Cancel));
        await Do<BillCommand, BillEvent>(Staff, rule.Id, new BillCommand.Enter(rule, "Small engines", new("Air Board", "", null, "")));
        var queries = Hub.Services.GetRequiredService<BillQueries>();
        SetDay(2026, 12, 1);

        await new SessionEnds(Hub.Dispatcher, queries, Clock).Record(Cancel);
        await Hub.CaughtUp();

        Assert.Equal(["AB 9001", "ACR 9003"], (await queries.Find(new(Status: "Session ended"), Cancel)).Rows.Select(row => row.Number));
        Assert.Equal(
            "The 2025–26 session has ended, and 2 of its bills have no known outcome. "
            + "Import a pubinfo_2025.zip from after November 30, 2026 to see which died.",
            Assert.Single(await queries.UnconfirmedSessions(Cancel)));

        Changed(Law.Value, "2026-12-01");
        await Import();
        Assert.Empty(await queries.UnconfirmedSessions(Cancel));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public async Task A_demonstration_that_is_filled_after_an_import_has_its_bills_open(int daysLater)
    {
        SetDay(2026, 12, 1);
        await Import();
        var seen = new BillCommand.Observe(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(daysLater) });

        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(new Actor.Program("demo"), Trees, new("demo"), seen, Cancel));
        await Import();

        Assert.Null((await View<BillView, BillEvent>(Trees.Stream)).End);
        Assert.Equal("In Committee Process", (await Row(Trees)).OfficialStatus);
    }

    private IEventStore Store => Hub.Services.GetRequiredService<IEventStore>();
}

public sealed class SqliteSessionEndTests() : SessionEndContract("SQLite");

public sealed class PostgresSessionEndTests() : SessionEndContract("PostgreSQL");
