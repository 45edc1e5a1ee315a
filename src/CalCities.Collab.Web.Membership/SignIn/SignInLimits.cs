using System.Collections.Concurrent;
using System.Net;

namespace CalCities.Collab.SignIn;

/// <summary>
/// How often one may try to come in: by account and address together, so that sixty officials behind one address don't count against each
/// other while one who guesses is stopped; and a generous cap for an address alone. (An hour's mails to an account are counted with the account.)
/// </summary>
public sealed class SignInLimits(TimeProvider clock)
{
    /// <summary>One person who mistypes.</summary>
    public const int PairPerMinute = 6;

    /// <summary>A conference's whole room behind one address, each trying a few times in a minute.</summary>
    public const int AddressPerMinute = 600;

    private readonly KeyedBuckets<(string Account, IPAddress Address)> pairs = new(clock);
    private readonly KeyedBuckets<IPAddress> addresses = new(clock);

    /// <summary>When a member last signed in from each network, for a day.</summary>
    private readonly ConcurrentDictionary<IPAddress, DateTimeOffset> signIns = new();

    public void NoteSignIn(IPAddress? from)
    {
        var now = clock.GetUtcNow();
        signIns[Network(from)] = now;
        foreach (var old in signIns.Where(signIn => signIn.Value < now.AddDays(-1)))
            signIns.TryRemove(old);
    }

    /// <summary>Whether a member has signed in from this network within a day, as in a meeting room.</summary>
    public bool HasMembers(IPAddress network) => signIns.GetValueOrDefault(network) > clock.GetUtcNow().AddDays(-1);

    /// <summary>Takes one try of an account (an e-mail address, a passkey's id) from a network address.</summary>
    public bool TryTake(string account, IPAddress? from) =>
        TryTake(from) && pairs.TryTake((account.Trim().ToUpperInvariant(), Network(from)), PairPerMinute);

    /// <summary>Takes one try of a network address that names no account.</summary>
    public bool TryTake(IPAddress? from) => addresses.TryTake(Network(from), AddressPerMinute);

    /// <summary>One household or office has 2^64 addresses of IPv6: they count as one.</summary>
    public static IPAddress Network(IPAddress? from)
    {
        if (from is null)
            return IPAddress.None;
        if (from.IsIPv4MappedToIPv6)
            return from.MapToIPv4();
        if (from.AddressFamily is not System.Net.Sockets.AddressFamily.InterNetworkV6)
            return from;
        var bytes = from.GetAddressBytes();
        bytes.AsSpan(8).Clear();
        return new IPAddress(bytes);
    }
}
