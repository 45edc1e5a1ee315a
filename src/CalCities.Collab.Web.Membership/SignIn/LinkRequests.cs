using System.Net;
using System.Threading.Channels;
using System.Threading.RateLimiting;
using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.SignIn;

/// <summary>
/// Sends sign-in mails to those who have an account, after their page has been answered: whoever asks can't tell a known address from an
/// unknown one, neither by words nor by time. What is asked beyond the queue's length is dropped; asking again helps.
/// </summary>
internal sealed class LinkRequests(
    IAccountBook book, IGrainFactory grains, IOutbox outbox, IAudit audit, DiscreetNotices discreet, UnusedLinks unused,
    SignInLimits limits, TimeProvider clock, ILogger<LinkRequests> logger) : BackgroundService
{
    /// <summary>While links are short, a network from which no member has signed in gets so many requests a day.</summary>
    public const int ShortSupplyPerNetwork = 10;

    /// <summary>A minute's work; a flood fills it and no more.</summary>
    private const int MaxWaiting = 2_000;

    private readonly Channel<LinkRequest> asked = Channel.CreateBounded<LinkRequest>(new BoundedChannelOptions(MaxWaiting) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true });

    private readonly PartitionedRateLimiter<IPAddress> networks = PartitionedRateLimiter.Create<IPAddress, IPAddress>(network =>
        RateLimitPartition.GetFixedWindowLimiter(
            network, _ => new() { PermitLimit = ShortSupplyPerNetwork, Window = TimeSpan.FromDays(1) }));

    public void Ask(string email, string origin, string returnUrl, IPAddress? from) =>
        asked.Writer.TryWrite(new(email, origin, returnUrl, SignInLimits.Network(from)));

    public override void Dispose()
    {
        networks.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var request in asked.Reader.ReadAllAsync(stoppingToken))
        {
            try
            {
                await Answer(request);
            }
            catch (Exception failure) // The database is away: the person asks again.
            {
                logger.LogWarning(failure, "A sign-in mail could not be made.");
            }
        }
    }

    private async Task Answer(LinkRequest request)
    {
        // This comes first, so that an address without an account uses up a network's requests too.
        var supply = await unused.Supply();
        if (!TryTake(supply, request.Network))
        {
            await audit.Note("", "sign-in mail refused", $"too many of the day’s links are unused: {Masked(request.Email)}");
            return;
        }

        if (!(await book.MembersOf([request.Email])).TryGetValue(request.Email, out var member))
        {
            await audit.Note("", "sign-in mail refused", $"no account: {Masked(request.Email)}");
            return;
        }

        if (await Presence.ProfileOf(grains, member) is null)
        {
            await audit.Note(member.Value, "sign-in mail refused", "the account is closed");
            return;
        }

        if (await grains.GetGrain<IEntryGrain>(member.Value).Request(supply is LinkSupply.Short) is not { } issued)
        {
            await audit.Note(member.Value, "sign-in mail refused", "too many are unused, or too many in an hour");
            return;
        }

        var returnUrl = await discreet.InEmail(member, request.ReturnUrl);
        await outbox.Send(Mails.SignIn(member, request.Email, request.Origin, issued, returnUrl, clock.GetUtcNow()));
        await audit.Note(member.Value, "sign-in mail sent", "");
    }

    private bool TryTake(LinkSupply supply, IPAddress network)
    {
        if (supply is not LinkSupply.Short)
            return supply is LinkSupply.Plenty;
        if (limits.HasMembers(network))
            return true;
        using var lease = networks.AttemptAcquire(network);
        return lease.IsAcquired;
    }

    /// <summary>Enough to see that one address is tried again and again, not enough to write to it: "c…@davis.example".</summary>
    internal static string Masked(string email) => $"{email[0]}…{email[email.IndexOf('@', StringComparison.Ordinal)..]}";

    private sealed record LinkRequest(string Email, string Origin, string ReturnUrl, IPAddress Network);
}
