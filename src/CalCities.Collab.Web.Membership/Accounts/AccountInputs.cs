namespace CalCities.Collab.Accounts;

/// <summary>The invitation form.</summary>
/// <param name="Another">Staff have confirmed that an account with the same name is someone else's.</param>
public sealed record InviteInput(
    string Email = "", string Name = "", string Office = "", string City = "", Duty Duty = Duty.None, bool Another = false);

internal sealed record InviteWaitingInput;

internal sealed record SuspendInput(string Member, string Reason = "");

/// <summary>A button in a person's dialog.</summary>
/// <param name="KeepsPasskeys">For ending sessions.</param>
internal sealed record AccountInput(string Member, AccountAction Do, bool KeepsPasskeys = false);

internal enum AccountAction { Invite, EndSessions, Reinstate }
