using CalCities.Collab.Inbox;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Push;

/// <summary>A session ends after a month without use, and its device's notifications with it. Such devices are warned first.</summary>
internal sealed class QuietDevices(
    PushSender sender, MemberQueries members, IGrainFactory grains, TimeProvider clock, ILogger<QuietDevices> logger)
    : PeriodicJob(TimeSpan.FromMinutes(10), clock, logger)
{
    private static readonly PushText Warning =
        new("Open the hub to keep notifications on", "They end on a device that hasn’t opened it for 30 days.", "/");

    internal async Task Warn(MemberId member, CancellationToken cancel)
    {
        var devices = await sender.DevicesOf(member);
        var sessions = devices.IsEmpty ? [] : await grains.GetGrain<IAccessGrain>(member.Value).Sessions();
        foreach (var session in sessions)
        {
            var left = session.Used + IAccessGrain.UnusedFor - Clock.GetUtcNow();
            if (left.Days is 4 or 1 && devices.FirstOrDefault(device => device.Session == session.Handle) is { } quiet)
                await sender.Send(member, quiet, Warning, left, cancel);
        }
    }

    /// <summary>Once a day, in the afternoon, when few have quiet hours.</summary>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        var now = Clock.GetUtcNow();
        var queue = grains.GetGrain<IPushQueueGrain>(IPushQueueGrain.Key);
        if (California.Local(now).Hour is < 12 or >= 18 || !await queue.TakeDay(California.Day(now)))
            return;
        foreach (var member in (await members.Everyone(cancel)).Keys)
            await Attempt(nameof(QuietDevices), stop => Warn(member, stop), cancel);
    }
}
