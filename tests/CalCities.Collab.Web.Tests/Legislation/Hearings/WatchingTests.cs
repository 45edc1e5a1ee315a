using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Front;
using CalCities.Collab.Live;
using CalCities.Collab.Records;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Hearings;

/// <summary>A hearing's page, from its first report to its last result.</summary>
public sealed class WatchingTests(WholeHost host) : IClassFixture<WholeHost>
{
    private static readonly BillId First = new("202520260AB1"), Second = new("202520260AB2"), Mine = SomeBills.Number.Id;
    private static HearingId Today => HearingId.Of("CX15", California.Day(TestClock.Now));

    [Fact]
    public async Task A_watcher_sees_what_is_up_and_how_far_their_bill_is_and_live_ends_with_the_last_result()
    {
        var (mayor, staff) = (await host.Join("mayor", "Mayor", "Davis"), await host.Join("staff", "Legislative staff", null, Duty.Staff));
        await host.Do(Mine, new BillCommand.Observe(SomeBills.Observed));
        BillListing[] file =
            [.. new[] { First, Second, Mine }.Select((bill, at) => new BillListing(bill, at + 1, HearingStatus.Set, null))];
        await host.Do(Today, new HearingCommand.Observe("Local Government", [new("", "Room 447", "")], [.. file]));
        await Do(mayor, FollowingId.Of(mayor), new FollowingCommand.Follow(SubjectId.Of(Mine.Stream)));
        await Report(mayor, First, MomentKind.ItemUp);
        using HttpClient phone = await host.Browser(mayor), desk = await host.Browser(staff);

        var page = await phone.Read($"/hearings/{Today}");
        Assert.Equal(["Live", "Up now: AB 1", "AB 2"], page.Says("#sitting .chip, #now h2, #next b"));
        Assert.Equal(["2 bills away"], page.Says("[data-copy-of]"));
        Assert.Empty(page.Says("#to-confirm"));
        Assert.Equal(["Confirm 1 report"], (await desk.Read($"/hearings/{Today}")).Says("#to-confirm"));

        using var watched = await HeardStream.Open(phone, $"/hearings/{Today}/watch/events");
        Assert.DoesNotMatch("data-copy-of|to-confirm", watched.First);
        await Report(staff, First, MomentKind.Held);
        await Report(staff, Second, MomentKind.Held);
        Assert.True(await IsListedAsLive());
        await Report(staff, Mine, MomentKind.Held);
        Assert.DoesNotContain("chip live", await watched.Until("Ended"), StringComparison.Ordinal);
        Assert.False(await IsListedAsLive());

        await Do(staff, Today, new HearingCommand.Strike(4));
        Assert.True(await IsListedAsLive());
    }

    private async Task<bool> IsListedAsLive() =>
        (await host.Services.GetRequiredService<HearingQueries>().Of(Mine)).Rows.Single().IsLive(TestClock.Now);

    private Task Report(MemberId by, BillId bill, MomentKind kind) =>
        Do(by, Today, new HearingCommand.Report(bill, new(kind, null, null, "")));

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(by), to, new($"{Guid.NewGuid():N}"), command));
        await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(default));
    }
}
