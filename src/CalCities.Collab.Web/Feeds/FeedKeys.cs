using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Accounts;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Feeds;

/// <summary>
/// The secret part of a member's feed addresses: calendars and feed readers have no session. Only this hub can write one, so a guessed one asks nothing of
/// anybody's records; and only the last one that a member was given opens anything.
/// </summary>
internal sealed class FeedKeys(IDataProtectionProvider protection, IGrainFactory grains)
{
    private readonly IDataProtector protector = protection.CreateProtector("feeds");

    public Task<string> Of(MemberId member) => grains.GetGrain<IFeedKeyGrain>(member.Value).KeyOr(New(member));

    public Task Change(MemberId member) => grains.GetGrain<IFeedKeyGrain>(member.Value).Change(New(member));

    /// <summary>Whose key it is, with the profile that they have now; null for one that opens nothing (any more).</summary>
    public async Task<Viewer?> Open(string key)
    {
        MemberId member;
        try
        {
            member = new(protector.Unprotect(key));
        }
        catch (CryptographicException)
        {
            return null;
        }

        var kept = await grains.GetGrain<IFeedKeyGrain>(member.Value).Key();
        return kept is not null && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(kept), Encoding.UTF8.GetBytes(key))
            && await grains.FactOf(member) is { } fact
            ? new(member, fact.Profile) : null;
    }

    private string New(MemberId member) => protector.Protect(member.Value);
}
