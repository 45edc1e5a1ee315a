using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Mail;

/// <summary>How much of the day's email is left for sign-in links that may never be used.</summary>
public enum LinkSupply
{
    Plenty = 0,

    /// <summary>An account gets one link at a time, and a network address only a few.</summary>
    Short = 1,

    /// <summary>No link is sent, so that members' other emails still go.</summary>
    None = 2,
}

/// <summary>Anyone can request a member's sign-in link, so those that no sign-in has followed get only a share of the day.</summary>
public sealed class UnusedLinks
{
    /// <summary>One in so many of the daily limit.</summary>
    private const int ShortShare = 5, WholeShare = 3;

    private readonly StateSource state;
    private readonly IHubDatabase database;
    private readonly IOptions<MailSettings> settings;
    private readonly TimeProvider clock;

    internal UnusedLinks(StateSource state, IHubDatabase database, IOptions<MailSettings> settings, TimeProvider clock)
    {
        this.state = state;
        this.database = database;
        this.settings = settings;
        this.clock = clock;
    }

    public async Task<LinkSupply> Supply()
    {
        if (settings.Value.DailyLimit is not { } limit)
            return LinkSupply.Plenty;
        var unused = await Count();
        if (unused * WholeShare >= limit)
            return LinkSupply.None;
        return unused * ShortShare >= limit ? LinkSupply.Short : LinkSupply.Plenty;
    }

    /// <summary>Those that wait or were sent within the budget's window. On SQLite, the outbox and the accounts are in two files.</summary>
    private async Task<int> Count()
    {
        var since = (clock.GetUtcNow() - DailyBudget.Window).ToUnixTimeMilliseconds();
        await using var outbox = await state.Connections.OpenConnectionAsync();
        var links = await outbox.QueryAsync<(string Member, long Made)>(
            """
            select member, made from outbox where sent is not null and sent > @since and kind = @SignIn
            union all select member, made from outbox where due is not null and kind = @SignIn
            """, new { since, MailKinds.SignIn });
        var signIns = await database.Read(connection => connection.QueryAsync<(string Member, long At)>(
            "select id, signed_in from accounts where signed_in > @since", new { since }));
        var lastSignIn = signIns.ToDictionary(row => row.Member, row => row.At, StringComparer.Ordinal);
        return links.Count(link => link.Made > lastSignIn.GetValueOrDefault(link.Member));
    }
}
