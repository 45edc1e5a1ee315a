using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.BillLists;

/// <summary>The desk's queries on PostgreSQL. Web's tests run them on SQLite.</summary>
public sealed class BillListQueriesTests(PostgresFixture database) : IClassFixture<PostgresFixture>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_person_finds_the_lists_that_they_have_and_the_bills_to_put_on_them()
    {
        await using var hub = await GrainHost.Start(database.ConnectionString);
        var (bill, eq) = (SomeBills.Number.Id, await hub.Found("eq", "Environmental Quality"));
        await hub.Dispatcher.Execute(new Actor.Program("test"), bill, new("observe"), new BillCommand.Observe(SomeBills.Observed), Cancel);
        var staff = new Viewer(await hub.Join("staff", "Staff", null, Duty.Staff), new("Staff", null, Duty.Staff, []));
        var member = new Viewer(new("member"), new("Mayor", "Davis", Duty.None, [new(eq, Role.Member)]));
        (string List, BillListCommand Command)[] acts =
        [
            ("a", new BillListCommand.Create("Own", Sharing.Private)), ("a", new BillListCommand.Share(Sharing.With(eq))),
            ("a", new BillListCommand.Rename("Committee")), ("a", new BillListCommand.Add([new(bill)])),
            ("b", new BillListCommand.Create("Private", Sharing.Private)), ("b", new BillListCommand.Add([new(bill)])),
            ("b", new BillListCommand.Remove([bill])),
            ("c", new BillListCommand.Create("Gone", Sharing.With(eq))), ("c", new BillListCommand.Delete()),
        ];
        foreach (var (place, (list, command)) in acts.Index())
            Assert.IsType<Outcome.Recorded>(
                await hub.Dispatcher.Execute(staff.Member, new BillListId(list), new($"{place}"), command, Cancel));
        await hub.CaughtUp();

        var (lists, bills) = (hub.Services.GetRequiredService<BillListQueries>(), hub.Services.GetRequiredService<ListedBillQueries>());
        Assert.Equal([("Committee", 1), ("Private", 0)], Counted(await lists.Of(staff, Cancel)));
        Assert.Equal([("Committee", 1)], Counted(await lists.Of(member, Cancel)));
        Assert.Equal([("Gone", 0)], Counted(await lists.DeletedOf(staff, Cancel)));
        Assert.Empty(await lists.DeletedOf(member, Cancel));
        BillOutline[] known = [new(bill, "Street trees: grants.", "Primero")];
        Assert.Equal(known, await bills.WithNumbers([1, SomeBills.Number.Number], Cancel));
        Assert.Equal(known, await bills.OfSession("20252026", Cancel));
        Assert.Empty((await hub.Services.GetRequiredService<HearingQueries>().Coming([], DateOnly.MinValue, Cancel)).Rows);
    }

    private static IEnumerable<(string, int)> Counted(IEnumerable<BillListRow> rows) =>
        rows.Select(row => (row.Head.Name, row.Bills.Length));
}
