using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;

namespace CalCities.Collab.Push;

/// <summary>What a device shows, and the page that a press on it opens. push-worker.js reads it.</summary>
internal sealed record PushText(string Title, string Body, string Address)
{
    /// <summary>Anyone near a phone can read its lock screen, so nothing of a group-only thread is on it.</summary>
    public static PushText Of(Notices.Notice notice) => notice.IsForGroupOnly
        ? new("You were mentioned", "Open the hub to read it.", notice.Address)
        : new(notice.Sentence, notice.Excerpt, notice.Address);
}

/// <summary>Sends new notices to members' devices, by their rights, choices and sessions at that moment.</summary>
internal sealed class PushSender(
    IGrainFactory grains, InboxQueries inbox, PushServices services, MailLinks links, TimeProvider clock, ILogger<PushSender> logger)
    : PeriodicJob(TimeSpan.FromSeconds(1), clock, logger)
{
    private const int AtOnce = 32;

    /// <summary>Later than this, a bill is no longer next and a vote is closed.</summary>
    private static readonly TimeSpan FleetingFor = TimeSpan.FromMinutes(10), OthersFor = TimeSpan.FromHours(4);

    private static readonly HttpClient Http =
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false, PooledConnectionLifetime = TimeSpan.FromMinutes(5) })
        {
            Timeout = TimeSpan.FromSeconds(10),
        };

    private readonly PushServiceClient client = new(Http) { AutoRetryAfter = false };
    private PushKeys? keys;

    private IPushQueueGrain Queue => grains.GetGrain<IPushQueueGrain>(IPushQueueGrain.Key);

    public async Task<PushKeys> Keys() => keys ??= await Queue.KeysOr(PushServices.NewKeys());

    /// <summary>The member's devices whose sessions still hold: signing out turns notifications off.</summary>
    public async Task<ImmutableArray<PushDevice>> DevicesOf(MemberId member)
    {
        var devices = await grains.GetGrain<IPushDevicesGrain>(member.Value).All();
        var sessions = devices.IsEmpty ? [] : await grains.GetGrain<IAccessGrain>(member.Value).Sessions();
        return devices.RemoveAll(device => sessions.All(session => session.Handle != device.Session));
    }

    /// <summary>Whether the push service took it. A device that the service reports gone is removed.</summary>
    public async Task<bool> Send(MemberId member, PushDevice device, PushText text, TimeSpan life, CancellationToken cancel)
    {
        if (!services.Allow(device.Endpoint))
            return false;
        var subscription = new PushSubscription { Endpoint = device.Endpoint };
        subscription.SetKey(PushEncryptionKeyName.P256DH, device.PublicKey);
        subscription.SetKey(PushEncryptionKeyName.Auth, device.Secret);
        var message = new PushMessage(JsonSerializer.Serialize(text, JsonSerializerOptions.Web))
        {
            TimeToLive = (int)life.TotalSeconds,
            Urgency = PushMessageUrgency.High,
        };
        var own = await Keys();
        using var signature = new VapidAuthentication(own.Public, own.Private);
        if (links.Origin is { } origin && origin.StartsWith("https:", StringComparison.Ordinal))
            signature.Subject = origin;
        try
        {
            await client.RequestPushMessageDeliveryAsync(subscription, message, signature, cancel);
            return true;
        }
        catch (PushServiceClientException gone) when (gone.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Gone)
        {
            await grains.GetGrain<IPushDevicesGrain>(member.Value).Remove(device);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // One device's trouble must not stop the others.
        {
            logger.LogWarning(failure, "A push to a device of {Member} failed.", member);
        }

        return false;
    }

    protected override async Task RunOnce(CancellationToken cancel) => await Parallel.ForEachAsync(
        await Queue.TakeDue(), new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
        async (due, stop) => await Attempt(nameof(PushSender), _ => SendDue(due, stop), stop));

    private async Task SendDue(PushDue due, CancellationToken cancel)
    {
        var devices = await DevicesOf(due.Member);
        if (devices.IsEmpty || await Presence.StandingOf(grains, due.Member) is not { } standing)
            return;
        var choices = await grains.GetGrain<IInboxGrain>(due.Member.Value).Choices();
        var notices = await inbox.Within(due.Member, due.First, due.Last, cancel) ?? new([]);
        foreach (var row in InboxList.For(new(due.Member, standing), notices).Rows)
        {
            var now = Clock.GetUtcNow();
            var life = row.At + (row.Type.IsFleeting ? FleetingFor : OthersFor) - now;
            if (life > TimeSpan.Zero && choices.Pushes(row, now))
                await Task.WhenAll(devices.Select(device => Send(due.Member, device, PushText.Of(row.Notice), life, cancel)));
        }
    }
}
