using CalCities.Collab.BillNumbers;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>A made-up extract of 2027 in ../shared/cases, with bills that look alive by their last places.</summary>
public sealed class FiveBillsTests
{
    [Fact]
    public async Task Lists_tell_held_vetoed_and_dead_bills_and_a_small_change_of_title_is_no_gut_and_amend()
    {
        var folder = Repository.Shared("cases", "bills");
        Assert.SkipWhen(folder is null, "../shared/cases is absent.");
        var fall = new LaterClock { Later = California.At(new(2027, 10, 1), new(12, 0)) - TestClock.Now };
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(fall));

        await BillImport.Of(hub.Services).Run(Path.Combine(folder, "five-bills.zip"));

        var listed = await hub.Services.GetRequiredService<BillQueries>().Find(new(Order: BillOrder.Number));
        Assert.Equal(["Assembly desk", "Assembly Appropriations Committee", "Held in Assembly Appropriations Committee", "Vetoed", "Died"],
            listed.Rows.Select(row => row.Whereabouts));
        Assert.Equal("", Rewrites.Last((await Read(listed.Rows[0].Id)).Prints));
        var hearing = Assert.Single(HearingsInHistory.Of(await Read(listed.Rows[1].Id)));
        Assert.Equal((new DateOnly(2027, 4, 7), "Labor and Employment"), (hearing.Date, hearing.Committee));

        async Task<BillView> Read(BillId bill) =>
            (await hub.Grains.GetGrain<IBillGrain>(bill.Value).ReadAfter(0)).Events.Aggregate(BillView.Unknown, BillView.Fold);
    }
}
