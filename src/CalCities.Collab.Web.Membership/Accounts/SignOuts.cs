using CalCities.Collab.Sessions;

namespace CalCities.Collab.Accounts;

/// <summary>Signs a member out everywhere. A passkey would let a lost phone back in, so by default those go too.</summary>
public sealed class SignOuts(IGrainFactory grains, IAccountBook book)
{
    public async Task Everywhere(MemberId member, bool keepsPasskeys = false)
    {
        // A passkey can start a session and a session can add a passkey, so passkeys are removed both before and after.
        if (!keepsPasskeys)
            await book.ForgetKeys([member]);
        await grains.GetGrain<IAccessGrain>(member.Value).EndOthers(null);
        if (!keepsPasskeys)
            await book.ForgetKeys([member]);
    }
}
