using CalCities.Collab.Security;

namespace CalCities.Collab.Accounts;

/// <summary>Who may ask for which account page, and who may hand over codes.</summary>
public sealed class AccountRights : IRights
{
    /// <summary>A clerk hands a code to a member whom they see: the league's clerk, or a group's.</summary>
    public static readonly Right GiveCode = new("any", ActorKinds.CommitteeClerk, AccountRefusals.NoCodes, "accounts.give-code");

    /// <summary>Beside that, to whom: the league's clerk to any member, a group's to its own. A code lets in as someone with all that they may, so who runs the hub comes in by their own ways.</summary>
    private static readonly Right GiveCodeTo = new("to a member of the clerk's own group", ActorKinds.CommitteeClerk, AccountRefusals.NotTheirClerk, "accounts.give-code");

    public static ImmutableArray<Right> Rows { get; } =
    [
        GiveCode, GiveCodeTo,
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /me", "POST /me/passkeys/options", "POST /me/passkeys", "page /codes"),
        new("any", ActorKinds.Admin | ActorKinds.Staff, WebRefusals.NotFound,
            "page /admin/accounts", "page /admin/accounts/merge", "page /admin/accounts/left"),
    ];

    /// <summary>What stands against a clerk's handing someone a code.</summary>
    public static Refusal? ValidateCode(Profile clerk, Profile to) =>
        GiveCode.Validate(Anywhere(clerk))
        ?? GiveCodeTo.Validate(to.Duty is Duty.Admin or Duty.Staff or Duty.Clerk ? ActorKinds.Nobody : to.Seats.Aggregate(Relations.Of(clerk), (kinds, seat) => kinds | clerk.To(seat.Group)));

    /// <summary>All that someone is anywhere, by duty and by every seat.</summary>
    public static ActorKinds Anywhere(Profile profile) =>
        profile.Seats.Aggregate(Relations.Of(profile), (kinds, seat) => kinds | profile.To(seat.Group));
}
