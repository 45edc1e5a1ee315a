using System.Diagnostics;
using System.Net;
using CalCities.Collab.Api;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Testing;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>A hearing of 25 bills before a committee of twelve, whose roll a reporter enters by name.</summary>
internal sealed record HearingRoll(HearingId Hearing, CookieContainer Reporter)
{
    private static readonly BillId[] Bills = [.. Enumerable.Range(1, 25).Select(number => new BillId(Invariant($"202520260AB{number}")))];

    public static async Task<HearingRoll> Prepare(GrainHost hub)
    {
        var (program, today) = (new Actor.Program("bench"), California.Day(TimeProvider.System.GetUtcNow()));
        var hearing = HearingId.Of(SomeCommittee.Code, today);
        foreach (var (step, command) in SomeCommittee.Commands.Index())
            await hub.Dispatcher.Execute(program, LegislatureId.California, new(Invariant($"seats-{step}")), command);
        HearingCommand list =
            new HearingCommand.Observe(SomeCommittee.Name, [], [.. Bills.Select(bill => new BillListing(bill, null, default, null))]);
        await hub.Dispatcher.Execute(program, hearing, new("list"), list);
        return new(hearing, await hub.Cookies(await hub.Join("reporter", "Staff", null, Duty.Staff)));
    }

    /// <summary>From the sending of each vote to its arrival at each watcher. The first bill's roll warms the host up.</summary>
    public async Task Measure(Table table, MeasuredHost host, IReadOnlyList<CookieContainer> watchers, TimeSpan every)
    {
        await using var reporter = await HubSession.With(host.Address, Reporter).Connect();
        using var gallery = await Gallery.Open(
            host.Address, $"/hearings/{Hearing}/watch/events", watchers.Count, i => watchers[i].GetCookieHeader(host.Address));
        List<double> lags = [];
        using var beat = new PeriodicTimer(every);
        foreach (var bill in Bills[..2])
        {
            lags.Clear();
            foreach (var (before, mark) in SomeCommittee.Marks(bill, ayes: 12, noes: 0).Index())
            {
                await beat.WaitForNextTickAsync();
                var sent = Stopwatch.GetTimestamp();
                var answer = await reporter.Execute(Hearing.Stream, Invariant($"{bill}-{before}"), mark);
                if (answer.Outcome is not ExecuteAnswer.Recorded)
                    throw new InvalidOperationException($"The hub answered {answer}.");
                lags.AddRange((await gallery.Until(before + 1)).Select(seat => Electorate.Milliseconds(sent, seat[^1].At)));
            }
        }

        table.Row(Invariant($"A hearing's roll, {gallery.LastEvent.Length:N0} bytes"), lags.At(50).Whole(), lags.At(95).Whole(), "");
    }
}
