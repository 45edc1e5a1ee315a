using CalCities.Collab.Desks;
using CalCities.Collab.Mail;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Accounts;

/// <summary>Everyone's accounts and the mail that hasn't reached them. It handles the forms in the desk's dialogs.</summary>
public sealed partial class AccountsPage
{
    /// <summary>Invitations that one press sends. A roster's several hundred take seconds, and another press sends the next ones.</summary>
    private const int MaxInvitedAtOnce = 500;

    private int waiting, uninvited;
    private ImmutableArray<MailRow> failed = [];
    private ImmutableArray<WaitingMails> reasons = [];

    /// <summary>Of the person whom the last form was about.</summary>
    private string? name;

    [Inject] private AccountDirectory Accounts { get; set; } = null!;

    [Inject] private Invitations Invitations { get; set; } = null!;

    [Inject] private SignOuts SignOuts { get; set; } = null!;

    [Inject] private IOutbox Outbox { get; set; } = null!;

    [Inject] private IAudit Audit { get; set; } = null!;

    protected override bool IsThere => Viewer is not null;

    protected override FormHandler[] Handlers =>
        [On<AccountInput>(Act), On<SuspendInput>(Suspend), On<InviteWaitingInput>(_ => InviteWaiting())];

    private DeskPlace Place => DeskPlace.Of(Http.Request);

    private bool IsAdmin => Viewer!.Profile.Duty == Duty.Admin;

    private string Uninvited => uninvited switch
    {
        1 => "the one",
        MaxInvitedAtOnce => $"the first {uninvited}",
        _ => $"the {uninvited}",
    };

    private string? Done => Asked("done") switch
    {
        "invited" => $"The invitation to {name} is on its way.",
        "all-invited" => Number(Asked("count")) switch
        {
            0 => "Nobody was left to invite.",
            1 => "1 invitation is on its way.",
            > 1 and <= MaxInvitedAtOnce and var count => $"{count} invitations are on their way.",
            _ => null,
        },
        "suspended" => $"{name} is suspended: the account can’t be used until you reinstate it. Their briefing spots go to others.",
        "reinstated" => $"{name} can sign in again.",
        "ended" => $"{name} is signed out everywhere, and their passkeys, tokens and links are revoked. "
            + "Open pages close within 30 seconds. If a lost phone has their email, have them sign it out of that too.",
        "ended-sessions" => $"{name} is signed out everywhere, and their tokens and links are revoked. Their passkeys still work. "
            + "Open pages close within 30 seconds.",
        _ => null,
    };

    /// <summary>The address of this page with a sentence about what was done to a member.</summary>
    internal static string AddressAfter(string done, MemberId member, DeskPlace place) =>
        place.At($"/admin/accounts?done={done}&member={Uri.EscapeDataString(member.Value)}");

    protected override async Task Load()
    {
        waiting = await Outbox.Waiting();
        reasons = await Outbox.WhyWaiting();
        failed = await Outbox.Failed(50);
        uninvited = (await Accounts.NotInvited(MaxInvitedAtOnce)).Length;
        if (Asked("member") is { Length: > 0 and <= 120 } member)
            name = await NameOf(new(member));
    }

    private async Task<string> NameOf(MemberId member) => (await Accounts.Of(member))?.DisplayName ?? member.Value;

    /// <summary>Null, and refused, for a text that can't be a member's id.</summary>
    private MemberId? MemberOf(string id)
    {
        if (new MemberId(id).Stream.IsWellFormed())
            return new(id);
        Refuse(AccountRefusals.NobodyThere);
        return null;
    }

    private void Finish(string done, MemberId member)
    {
        if (!IsRefused)
            Navigation.NavigateTo(AddressAfter(done, member, Place));
    }

    private Task Act(AccountInput form) => (MemberOf(form.Member), form.Do) switch
    {
        (null, _) => Task.CompletedTask,
        ({ } member, AccountAction.Invite) => InviteAgain(member),
        ({ } member, AccountAction.EndSessions) => EndSessions(member, form.KeepsPasskeys),
        ({ } member, _) => Reinstate(member),
    };

    private async Task Invite(MemberId member)
    {
        if (await Invitations.Send(Viewer!.Member, member, PasskeysHosting.Origin(Http.Request)) is { } refusal)
            Refuse(refusal);
    }

    private async Task InviteAgain(MemberId member)
    {
        await Invite(member);
        Finish("invited", member);
    }

    private async Task InviteWaiting()
    {
        var invited = 0;
        foreach (var member in await Accounts.NotInvited(MaxInvitedAtOnce))
        {
            // The list may not know yet that someone is suspended.
            if (!await IsActive(member))
                continue;
            await Invite(member);
            if (IsRefused)
            {
                await Load();
                return;
            }
            invited++;
        }
        Navigation.NavigateTo(Place.At($"/admin/accounts?done=all-invited&count={invited}"));
    }

    private async Task EndSessions(MemberId member, bool keepsPasskeys)
    {
        if (!IsAdmin && (await Topics.Read(member, Viewer)).View is { Profile.Duty: Duty.Admin } or { Kept.Duty: Duty.Admin })
        {
            Refuse(MemberRefusals.OnlyAnAdmin);
            return;
        }
        await SignOuts.Everywhere(member, keepsPasskeys);
        await Audit.Note(Viewer!.Member.Value, "session ended", $"all of {member}");
        if (!keepsPasskeys)
            await Audit.Note(Viewer.Member.Value, "passkey removed", $"all of {member}");
        Finish(keepsPasskeys ? "ended-sessions" : "ended", member);
    }

    private async Task Suspend(SuspendInput form)
    {
        if (MemberOf(form.Member) is not { } member)
            return;
        name = await NameOf(member);
        var isActive = await Change(member, new MemberCommand.Suspend(form.Reason.Trim()), "suspended");
        // Sessions and tokens end too, so that none comes back when the account is reinstated.
        if (!isActive && !IsRefused)
            await Grains.GetGrain<IAccessGrain>(member.Value).EndOthers(null);
        if (isActive && !IsRefused)
        {
            Refuse($"This form was already sent, and {name} is now reinstated. To suspend them again, open their row below.");
            ShowForm(null);
        }
        Finish("suspended", member);
    }

    private async Task Reinstate(MemberId member)
    {
        if (!await Change(member, new MemberCommand.Reinstate(), "reinstated") && !IsRefused)
            Refuse($"This form was already sent, and {await NameOf(member)} is now suspended. To reinstate them, open their row below.");
        Finish("reinstated", member);
    }

    /// <summary>
    /// Sends the command and returns whether the account is active now. A form that is sent again is answered like the first time but
    /// changes nothing, so only a real change goes into the audit.
    /// </summary>
    private async Task<bool> Change(MemberId member, MemberCommand command, string audited)
    {
        var wasActive = await IsActive(member);
        var refusal = await Send(member, command);
        var isActive = await IsActive(member);
        if (isActive != wasActive && (refusal is null || refusal == WebRefusals.NotReached))
            await Audit.Note(Viewer!.Member.Value, audited, member.Value);
        return isActive;
    }

    private async Task<bool> IsActive(MemberId member) => await Presence.ProfileOf(Grains, member) is not null;
}
