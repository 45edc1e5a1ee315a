using CalCities.Collab.Bills;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Extracts;

public sealed class SessionEndScheduleTests
{
    [Fact]
    public async Task A_running_hub_ends_the_session_without_another_import()
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        var (calendar, timer) = (DuringSession.Clock(), new FakeTimeProvider());
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(calendar));
        await BillImport.Of(hub.Services).Run(ExtractFolder.Original, cancel: cancel);
        var bills = hub.Services.GetRequiredService<BillQueries>();
        var ends = new SessionEnds(hub.Dispatcher, bills, calendar);
        var deadlines = ActivatorUtilities.CreateInstance<DeadlineChecks>(hub.Services);
        using var schedule = new SessionEndSchedule(ends, deadlines, hub.Grains, timer, NullLogger<SessionEndSchedule>.Instance);
        await schedule.StartAsync(cancel);

        calendar.Later += TimeSpan.FromDays(62);
        using var patience = new CancellationTokenSource(Effort.Patience);
        FoundBills ended;
        while ((ended = await bills.Find(new(Status: SessionEnd.Label), cancel)).Total < 2 && !patience.IsCancellationRequested)
        {
            timer.Advance(TimeSpan.FromMinutes(1));
            await hub.CaughtUp();
        }

        await schedule.StopAsync(cancel);
        Assert.Equal(["AB 9001", "ACR 9003"], ended.Rows.Select(row => row.Number));
    }
}
