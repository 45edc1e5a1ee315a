using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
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

    /// <summary>For one notice, or several that are sent together.</summary>
    public static PushText Of(ImmutableArray<InboxRow> rows) => rows is [var only]
        ? Of(only.Notice)
        : Of(rows[0].Notice with
        {
            Sentence = InboxWords.Title(new(rows, IsUnread: true)),
            Excerpt = Notices.Notice.Shorten(string.Join(' ', rows.Select(row => row.Notice.Sentence))),
            Address = "/inbox",
        });
}

/// <summary>What a push service answered. Without a pause, trying again would not help.</summary>
internal readonly record struct PushResult(bool IsTaken, TimeSpan? Pause = null);

/// <summary>Sends new notices to members' devices, by their rights, choices and sessions at that moment.</summary>
internal sealed class PushSender(
    IGrainFactory grains, InboxQueries inbox, SentNotices sent, PushServices services, MailLinks links, TimeProvider clock,
    DiscreetNotices discreet, ILogger<PushSender> logger)
    : PeriodicJob(TimeSpan.FromSeconds(1), clock, logger)
{
    private const int AtOnce = 32;

    /// <summary>Later than this, a bill is no longer next and a vote is closed.</summary>
    private static readonly TimeSpan FleetingFor = TimeSpan.FromMinutes(10), OthersFor = TimeSpan.FromHours(4);

    /// <summary>It doubles with each try, unless the service names its own.</summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(2);

    private static readonly HttpClient Http =
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false, PooledConnectionLifetime = TimeSpan.FromMinutes(5) })
        {
            Timeout = TimeSpan.FromSeconds(10),
        };

    private readonly PushServiceClient client = new(Http) { AutoRetryAfter = false };
    private readonly VapidTokens tokens = new();

    /// <summary>Pushes that wait for their service or for the morning. They end with their life, or with this host.</summary>
    private readonly ConcurrentQueue<Delivery> retries = new();

    private PushKeys? keys;

    private IPushQueueGrain Queue => grains.GetGrain<IPushQueueGrain>(IPushQueueGrain.Key);

    public async Task<PushKeys> Keys() => keys ??= await Queue.KeysOr(PushServices.NewKeys());

    /// <summary>The member's devices whose sessions still hold: signing out turns notifications off.</summary>
    public async Task<ImmutableArray<PushDevice>> DevicesOf(MemberId member)
    {
        var devices = await grains.GetGrain<IPushDevicesGrain>(member.Value).All();
        var sessions = devices.IsEmpty ? [] : await grains.GetGrain<IAccessGrain>(member.Value).Sessions();
        return devices.RemoveAll(device => device.IsGone || sessions.All(session => session.Handle != device.Session));
    }

    /// <summary>A device that the service reports gone gets no more.</summary>
    public async Task<PushResult> Send(MemberId member, PushDevice device, PushText text, TimeSpan life, CancellationToken cancel)
    {
        if (!services.Allow(device.Endpoint))
            return default;
        var subscription = new PushSubscription { Endpoint = device.Endpoint };
        subscription.SetKey(PushEncryptionKeyName.P256DH, device.PublicKey);
        subscription.SetKey(PushEncryptionKeyName.Auth, device.Secret);
        var message = new PushMessage(JsonSerializer.Serialize(text, JsonSerializerOptions.Web))
        {
            TimeToLive = (int)life.TotalSeconds,
            Urgency = PushMessageUrgency.High,
        };
        var own = await Keys();
        using var signature = new VapidAuthentication(own.Public, own.Private) { TokenCache = tokens };
        if (links.Origin is { } origin && origin.StartsWith("https:", StringComparison.Ordinal))
            signature.Subject = origin;
        try
        {
            await client.RequestPushMessageDeliveryAsync(subscription, message, signature, cancel);
            return new(IsTaken: true);
        }
        catch (PushServiceClientException gone) when (gone.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Gone)
        {
            await grains.GetGrain<IPushDevicesGrain>(member.Value).Replace(device, device with { IsGone = true });
            return default;
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // One device's trouble must not stop the others.
        {
            logger.LogWarning(failure, "A push to a device of {Member} failed.", member);
            return new(IsTaken: false, PauseAfter(failure));
        }
    }

    protected override async Task RunOnce(CancellationToken cancel)
    {
        var deliveries = (await Queue.TakeDue()).Select(due => new Delivery(due, Only: null, Tries: 0, At: default)).ToList();
        for (var left = retries.Count; left > 0 && retries.TryDequeue(out var retry); left--)
        {
            if (retry.At <= Clock.GetUtcNow())
                deliveries.Add(retry);
            else
                retries.Enqueue(retry);
        }

        await Parallel.ForEachAsync(deliveries, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
            async (delivery, stop) => await Attempt(nameof(PushSender), _ => Deliver(delivery, stop), stop));
    }

    /// <summary>A request that timed out may have arrived, so it is not repeated.</summary>
    private TimeSpan? PauseAfter(Exception failure) => failure switch
    {
        PushServiceClientException { StatusCode: HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError } busy =>
            busy.Headers?.RetryAfter?.Delta ?? (busy.Headers?.RetryAfter?.Date - Clock.GetUtcNow()) ?? TimeSpan.Zero,
        HttpRequestException => TimeSpan.Zero,
        _ => null,
    };

    /// <summary>A retry reads the notice again, so a vote that has closed meanwhile is not announced.</summary>
    private async Task Deliver(Delivery delivery, CancellationToken cancel)
    {
        var (member, first, last) = delivery.Due;
        var devices = (await DevicesOf(member)).RemoveAll(device => delivery.Only is { } only && device != only.Device);
        if (devices.IsEmpty || await Presence.ProfileOf(grains, member) is not { } profile)
            return;
        var choices = await grains.GetGrain<IInboxGrain>(member.Value).Choices();
        var notices = InboxList.For(new(member, profile), await inbox.Within(member, first, last, cancel) ?? new([]));
        var (unsent, began) = (await sent.ToSend(member, NoticeChannel.Push, notices.Rows), Clock.GetUtcNow());
        // Official results come at night, so a correction waits for the quiet hours to end.
        if (MailTimes.AtOnce(began, choices) is var morning && morning > began && unsent.Any(row => row.IsFollowUp))
            retries.Enqueue(delivery with { At = morning });
        var news = unsent.Where(row => choices.Pushes(row, began));
        foreach (var rows in InboxList.Messages(news.Where(row => delivery.Only is not { } only || row.MessageItem == only.Item)))
        {
            var (row, now) = (rows[0], Clock.GetUtcNow());
            var text = await discreet.MayTellOthers(new(member, profile), row.Group, namesOthers: true)
                ? PushText.Of(rows)
                : new(DiscreetNotices.Sentence, "", row.Notice.Address);
            var since = row.IsFollowUp ? MailTimes.AtOnce(row.At, choices) : row.At;
            var life = since + (row.Type.IsFleeting ? FleetingFor : OthersFor) - now;
            if (life > TimeSpan.Zero)
                await Task.WhenAll(devices.Select(device => SendOrRetry(device, rows, text, life)));
        }

        async Task SendOrRetry(PushDevice device, ImmutableArray<InboxRow> rows, PushText text, TimeSpan life)
        {
            var (row, result) = (rows[0], await Send(member, device, text, life, cancel));
            if (result.IsTaken)
                await sent.Record(member, NoticeChannel.Push, rows);
            if (result.Pause is not { } asked)
                return;
            var pause = TimeSpan.FromTicks(Math.Max(asked.Ticks, FirstPause.Ticks << delivery.Tries));
            var again = new PushDue(member, row.Position, row.Position);
            if (pause < life)
                retries.Enqueue(new(again, (device, row.MessageItem), delivery.Tries + 1, Clock.GetUtcNow() + pause));
        }
    }

    /// <summary>A member's new notices, or a retry of one of them on one device.</summary>
    private sealed record Delivery(PushDue Due, (PushDevice Device, int Item)? Only, int Tries, DateTimeOffset At);
}
