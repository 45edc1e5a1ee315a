using System.Net;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Briefings.Attendees;

/// <summary>Any visitor can have a briefing's link sent to any address. This counts those emails on one host, over all briefings.</summary>
internal sealed class LinkLimits(TimeProvider clock)
{
    /// <summary>Someone who registers for several briefings and loses a link or two.</summary>
    public const int PerMailbox = 6;

    /// <summary>A hall of a thousand behind one network address, half of whom ask twice.</summary>
    public const int PerNetwork = 1_500;

    public static readonly Refusal MailboxFull = new("MailboxFull",
        "This mailbox got several links in the last hour, so no new one was sent. Use one of those, or try again in an hour.");

    public static readonly Refusal NetworkFull = new("NetworkFull",
        "Too many links were requested from your network in the last hour. Try from a phone without Wi-Fi, or in an hour.");

    private static readonly TimeSpan Window = TimeSpan.FromHours(1);

    private readonly Lock gate = new();
    private readonly Queue<(DateTimeOffset At, string Mail, string Mailbox, IPAddress Network)> sent = new();
    private readonly HashSet<string> mails = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> byMailbox = new(StringComparer.Ordinal);
    private readonly Dictionary<IPAddress, int> byNetwork = [];

    /// <summary>Counts an email, by its id, unless a limit is reached. One that is asked for again goes once, so it counts once.</summary>
    public Refusal? Take(string mailId, string email, IPAddress? from)
    {
        var (mailbox, network) = (MailboxOf(email), SignInLimits.Network(from));
        lock (gate)
        {
            var now = clock.GetUtcNow();
            ForgetUpTo(now - Window);
            if (mails.Contains(mailId))
                return null;
            if (byMailbox.GetValueOrDefault(mailbox) >= PerMailbox)
                return MailboxFull;
            if (byNetwork.GetValueOrDefault(network) >= PerNetwork)
                return NetworkFull;
            sent.Enqueue((now, mailId, mailbox, network));
            mails.Add(mailId);
            Count(byMailbox, mailbox, 1);
            Count(byNetwork, network, 1);
            return null;
        }
    }

    /// <summary>The same for the spellings that providers deliver to one mailbox: with a +tag, with dots, in any case.</summary>
    internal static string MailboxOf(string email)
    {
        var at = email.LastIndexOf('@');
        var name = email[..at].Split('+')[0].Replace(".", "", StringComparison.Ordinal);
        var domain = email[(at + 1)..].ToLowerInvariant();
        return $"{name.ToLowerInvariant()}@{(domain == "googlemail.com" ? "gmail.com" : domain)}";
    }

    private static void Count<TKey>(Dictionary<TKey, int> counts, TKey key, int more) where TKey : notnull
    {
        counts[key] = counts.GetValueOrDefault(key) + more;
        if (counts[key] == 0)
            counts.Remove(key);
    }

    private void ForgetUpTo(DateTimeOffset time)
    {
        while (sent.TryPeek(out var oldest) && oldest.At <= time)
        {
            sent.Dequeue();
            mails.Remove(oldest.Mail);
            Count(byMailbox, oldest.Mailbox, -1);
            Count(byNetwork, oldest.Network, -1);
        }
    }
}
