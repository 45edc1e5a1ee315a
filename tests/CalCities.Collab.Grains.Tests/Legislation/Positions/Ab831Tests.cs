using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Positions;

/// <summary>The real case: AB 831 began as a bill on gaming compacts and became one on sweepstakes (../shared/data).</summary>
public sealed class Ab831Tests
{
    private static readonly BillId Ab831 = new("202520260AB831");

    [Fact]
    public async Task A_position_on_its_introduced_text_is_left_behind_by_the_later_extract_and_staff_alone_can_not_confirm_it()
    {
        if (Repository.Shared("data", "pubinfo_20250310") is not { } early || Repository.Shared("data", "pubinfo_later_two_bills") is not { } later)
        {
            Assert.Skip("../shared/data is absent.");
            return;
        }

        using var earlyBill = OnlyAb831(early);
        await using var hub = await GrainHost.Start();
        var staff = await hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await BillImport.Of(hub.Services).Run(earlyBill.Path);
        Assert.IsType<Outcome.Recorded>(await Send(new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Watch, "", ""), "Existing policy on gaming compacts")));
        Assert.Equal(Freshness.Fresh, (await OfIt()).FreshnessOn((await Bill()).Prints));

        await BillImport.Of(hub.Services).Run(later);

        var (position, bill) = (await OfIt(), await Bill());
        Assert.Equal(("20250AB83199INT", Freshness.Replaced), (position.InForce!.Print, position.FreshnessOn(bill.Prints)));
        Assert.Equal("Gambling: operation of a contest or sweepstakes.", bill.Prints[0].Subject);
        Assert.Equal(("gambling", ""), (bill.Prints[0].Relating, bill.Prints[^1].Text.Length == 64 ? "" : "no words"));
        var latest = await hub.Services.GetRequiredService<FileStore>().ReadBillText(bill.Prints[0].Text);
        Assert.Equal("Section 17539.1 of the Business and Professions Code is amended to read:", latest!.Sections[2].Lead);
        var refused = Assert.IsType<Outcome.Refused>(await Send(new PositionCommand.Confirm("Same aim.", "Board, March")));
        Assert.Equal(PositionRefusals.CantConfirmReplaced, refused.Refusal);

        Task<Outcome> Send(PositionCommand command) =>
            hub.Dispatcher.Execute(staff, PositionId.Of(Ab831), new CommandId(Kinds.OfTheHub.NameOf(command)), command, TestContext.Current.CancellationToken);

        async Task<PositionView> OfIt() => (await hub.Grains.GetGrain<IPositionGrain>(Ab831.Value).ReadAfter(0)).Events.Aggregate(PositionView.Nothing, PositionView.Fold);

        async Task<BillView> Bill() => (await hub.Grains.GetGrain<IBillGrain>(Ab831.Value).ReadAfter(0)).Events.Aggregate(BillView.Unknown, BillView.Fold);
    }

    /// <summary>The extract without its 2,545 other bills, which the tests of imports bring in.</summary>
    private static ExtractFolder OnlyAb831(string real)
    {
        var extract = new ExtractFolder();
        foreach (var file in Directory.GetFiles(extract.Path))
            File.Delete(file);
        foreach (var file in Directory.GetFiles(real))
            File.WriteAllBytes(Path.Combine(extract.Path, Path.GetFileName(file)), File.ReadAllBytes(file));
        foreach (var table in Directory.GetFiles(extract.Path, "BILL_*.dat"))
            File.WriteAllLines(table, File.ReadAllLines(table).Where(row => row.Contains("AB831", StringComparison.Ordinal)));
        return extract;
    }
}
