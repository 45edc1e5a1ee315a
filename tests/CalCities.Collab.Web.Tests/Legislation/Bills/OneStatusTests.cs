using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Front;
using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;
using CalCities.Collab.Positions.StaffDesk;
using CalCities.Collab.Records;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>Bills with random histories and hearings have the same status wherever a member or a program meets them.</summary>
public sealed class OneStatusTests
{
    private const int Seed = 7, Bills = 20;

    private static readonly (string Text, string Kind, string Place)[] Steps =
    [
        ("From committee: Amend, and do pass as amended and re-refer to Com. on APPR. (Ayes 9. Noes 0.)", "Floor", "Second Reading"),
        ("Re-referred to Com. on L. GOV.", "Committee", "CX15"), ("In committee: Referred to suspense file.", "Committee", "CX15"),
        ("In committee: Held under submission.", "Committee", "CX15"), ("Read second time.", "Floor", "Third Reading"),
    ];

    private static readonly Moment?[] Results =
    [
        null, new(MomentKind.Failed, 6, 6, ""), new(MomentKind.Passed, 7, 2, "Do pass as amended"), new(MomentKind.Held, null, null, ""),
        new(MomentKind.OnSuspense, null, null, ""),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Rows_pages_tables_the_report_and_the_API_agree()
    {
        await using var host = await WholeHost.Start();
        var staff = await host.Join("staff", "Lobbyist", null, Duty.Staff);
        var ids = await Fill(host, staff);
        using var browser = await host.Browser(staff);

        var rows = (await browser.Read("/bills?position=any&sort=number")).Says(".bills .status");

        Assert.Equal(Bills, rows.Length);
        Assert.Contains("Assembly Local Government: Failed 6–6 (confirmed by staff)", rows, StringComparer.Ordinal);
        Assert.Equal(rows, (await browser.Read("/bills/desk/report?view=%3Fposition%3Dany")).Says(".report tbody tr > :last-child"));
        var viewer = new Viewer(staff, new("Lobbyist", null, Duty.Staff, []));
        var desk = await host.Services.GetRequiredService<LeagueBills>().Read(ids, viewer, Cancel);
        Assert.Equal(rows, desk.Select(bill => PositionColumns.All.Single(column => column.Title == "Status").Text(new(bill))));
        var token = await host.Services.GetRequiredService<IGrainFactory>().GetGrain<ITokenGrain>(staff.Value)
            .Make("A test", false, TestClock.Now.AddDays(1));
        using var program = await host.Browser(null);
        program.DefaultRequestHeaders.Authorization = new("Bearer", token.Secret);
        var listed = (await program.GetFromJsonAsync<JsonElement>("/api/v1/bills", Cancel)).GetProperty("items").EnumerateArray()
            .ToDictionary(bill => new BillId(bill.GetProperty("id").GetString()!), bill => bill.GetProperty("outlook"));
        Assert.Equal(rows, ids.Select(id => listed[id].GetProperty("status").GetString()));
        foreach (var (id, status) in ids.Zip(rows))
            Assert.Equal([status], (await browser.Read($"/bills/{id}")).Says(".now-at > :last-child"));
    }

    [Fact]
    public async Task Each_filter_offers_and_finds_the_bills_whose_rows_show_its_status_or_committee()
    {
        await using var host = await WholeHost.Start();
        var staff = await host.Join("staff", "Lobbyist", null, Duty.Staff);
        var ids = await Fill(host, staff);
        using var browser = await host.Browser(staff);
        var viewer = new Viewer(staff, new("Lobbyist", null, Duty.Staff, []));
        var shown = ids.Zip(await host.Services.GetRequiredService<LeagueBills>().Read(ids, viewer, Cancel),
            (id, bill) => (Number: id.Number!.ToString(), bill.Outlook)).ToList();
        Assert.Contains(shown, bill => bill.Outlook is { Heard: not null, Status.State: BillState.Failed });

        Assert.Equal(shown.Select(bill => bill.Outlook.Status.State).Distinct().Order().Select(BillStatus.NameOf).Prepend("Any"),
            (await browser.Read("/bills")).Says("select#status option"));
        foreach (var filter in Enum.GetValues<BillState>().Skip(1).Select(BillStatus.NameOf))
        {
            Assert.Equal(shown.Where(bill => bill.Outlook.Status.Matches(filter)).Select(bill => bill.Number),
                await Found($"status={Uri.EscapeDataString(filter)}"));
        }

        Assert.Equal(shown.Where(bill => bill.Outlook.Holder?.Code == "CX15").Select(bill => bill.Number), await Found("committee=CX15"));

        async Task<string[]> Found(string query) => (await browser.Read($"/bills?{query}&sort=number")).Says(".bills .no");
    }

    private static async Task<List<BillId>> Fill(WholeHost host, MemberId staff)
    {
        var random = new Random(Seed);
        var hearing = HearingId.Of("CX15", California.Day(host.Services.GetRequiredService<TimeProvider>().GetUtcNow()));
        var bills = Enumerable.Range(1, Bills).Select(number => Observed(number, random)).ToList();
        var ids = bills.ConvertAll(bill => bill.Number.Id);
        foreach (var bill in bills)
            await host.Do(bill.Number.Id, new BillCommand.Observe(bill));
        await host.Do(hearing,
            new HearingCommand.Observe("Local Government", [], [.. ids.Select(id => new BillListing(id, null, default, null))]));
        foreach (var id in ids)
        {
            await AsStaff(PositionId.Of(id), new PositionCommand.TakeUnderPolicy(new(Position.Watch, "", ""), "p. 1"));
            if (Results[random.Next(Results.Length)] is not { } result)
                continue;
            await AsStaff(hearing, new HearingCommand.Report(id, new(MomentKind.ItemUp, null, null, "")));
            await AsStaff(hearing, new HearingCommand.Report(id, result));
        }

        await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head());
        return ids;

        async Task AsStaff<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
            Assert.IsType<Outcome.Recorded>(
                await host.Dispatcher.Execute(Caller.InProcess(staff), to, new($"{Guid.NewGuid():N}"), command, Cancel));
    }

    private static BillObservation Observed(int number, Random random)
    {
        var steps = random.GetItems(Steps, random.Next(1, 4))
            .Select((step, at) => SomeBills.Action(2025, 4, at + 1, at + 4, step.Text, "Assembly", step.Kind, step.Place, "In Process"));
        var history = SomeBills.Observed.History!.Value.AddRange(steps);
        return SomeBills.Observed with
        {
            Number = SomeBills.Number with { Number = number },
            History = history,
            Place = new("Assembly", history[^1].Secondary, history[^1].Location, history[^1].Status, "Introduced", null, null),
        };
    }
}
