using System.Security.Claims;
using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Identity;

namespace CalCities.Collab.SignIn;

/// <summary>Whom the provider signed on for a session, named by its handle. Email and Label are only what the provider claims.</summary>
internal sealed record SignOnOffer(string Session, string Issuer, string Subject, string? Email, string Label);

/// <summary>Signed-in members link and unlink a sign-on themselves, so its provider need not vouch for their address.</summary>
internal sealed class SignOnLinks(
    UserManager<Account> users, IGrainFactory grains, IDataProtectionProvider protection, IOutbox outbox, IAudit audit, TimeProvider clock)
{
    public const string Page = "/me/sign-on";

    /// <summary>Whoever finds a browser that was left signed in must not be able to add a way in of their own.</summary>
    public static readonly TimeSpan FreshFor = TimeSpan.FromHours(1);

    private const int MaxLabel = 100;

    private readonly IDataProtector protector = protection.CreateProtector("sign-on-offer");

    /// <summary>Why this session can't link a sign-on; null when it can.</summary>
    public static Refusal? Validate(SignInSession? session, DateTimeOffset now)
    {
        if (session is { Lasts: false })
            return SignInRefusals.OnlyForNow;
        return session is null || now - session.Began > FreshFor ? SignInRefusals.SignInAgain : null;
    }

    public async Task<SignInSession?> SessionOf(Caller caller) =>
        (await grains.GetGrain<IAccessGrain>(caller.Member.Value).Sessions())
            .FirstOrDefault(session => session.Credential == caller.Credential);

    public string Seal(string session, ClaimsPrincipal token, string? email)
    {
        var subject = token.FindFirstValue("sub")!;
        var label = PlainText.Line(email ?? token.FindFirstValue("preferred_username") ?? token.FindFirstValue("name") ?? subject);
        var offer = new SignOnOffer(session, SignOn.ProviderOf(token), subject, email, label[..Math.Min(label.Length, MaxLabel)]);
        return protector.Protect(JsonSerializer.Serialize(offer));
    }

    /// <summary>Null for what this hub never sealed, or sealed for another session.</summary>
    public SignOnOffer? Open(string text, SignInSession? session)
    {
        try
        {
            var offer = JsonSerializer.Deserialize<SignOnOffer>(protector.Unprotect(text))!;
            return offer.Session == session?.Handle ? offer : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Without the links that have no issuer, which let nobody in.</summary>
    public async Task<IReadOnlyList<UserLoginInfo>> Of(MemberId member) => await users.FindByIdAsync(member.Value) is { } account
        ? [.. (await users.GetLoginsAsync(account)).Where(login => login.LoginProvider.Length > 0)]
        : [];

    /// <summary>Null when it is linked, now or before. The member is told by email, in case it was not they who did it.</summary>
    public async Task<Refusal?> Link(MemberId member, SignInSession? session, SignOnOffer offer, SignOn signOn, string origin)
    {
        if (Validate(session, clock.GetUtcNow()) is { } refusal)
            return refusal;
        if (await users.FindByIdAsync(member.Value) is not { Email: { } address } account)
            return SignInRefusals.NoAccount;
        if (await users.FindByLoginAsync(offer.Issuer, offer.Subject) is { } holder)
            return holder.Id == account.Id ? null : SignInRefusals.SignOnTaken;
        // On a shared computer the provider may still know the colleague who sat there before.
        if (offer.Email is not null && await users.FindByEmailAsync(offer.Email) is { } other && other.Id != account.Id)
            return SignInRefusals.SignOnTaken;
        if (!(await users.AddLoginAsync(account, new(offer.Issuer, offer.Subject, signOn.Label(offer.Label)))).Succeeded)
            return SignInRefusals.SignOnFailed;
        await audit.Note(member.Value, "sign-on linked", offer.Issuer);
        await outbox.Send(Mails.SignOnLinked(member, address, origin, signOn.Name));
        return null;
    }

    /// <summary>Removes the link that an earlier release may have made for this guest of Entra ID, and ends its sessions.</summary>
    public async Task EndEarlierLinkOfGuest(ClaimsPrincipal token)
    {
        if (!VerifiedAddress.IsGuest(token.FindFirstValue))
            return;
        var issuer = token.FindFirstValue("iss")!;
        var subject = token.FindFirstValue("sub")!;
        if (await users.FindByLoginAsync(issuer, subject) is not { } account)
            return;
        var access = grains.GetGrain<IAccessGrain>(account.Id);
        foreach (var session in (await access.Sessions()).Where(session => session.By == SignInSession.BySignOn))
            await access.End(session.Credential);
        await users.RemoveLoginAsync(account, issuer, subject);
        await audit.Note(account.Id, "sign-on unlinked", "By the hub, which had linked it without asking whether it is a guest’s.");
    }

    public async Task Unlink(MemberId member, string issuer, string subject)
    {
        if (await users.FindByLoginAsync(issuer, subject) is not { } account || account.Id != member.Value)
            return;
        if ((await users.RemoveLoginAsync(account, issuer, subject)).Succeeded)
            await audit.Note(member.Value, "sign-on unlinked", issuer);
    }
}
