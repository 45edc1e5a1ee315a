using CalCities.Collab.Shell;

namespace CalCities.Collab.SignIn;

/// <summary>What can stand against signing in, each with what works next.</summary>
internal static class SignInRefusals
{
    public static readonly Refusal NoAddress = new("NoAddress", "That isn’t an email address. Write it as name@city.gov.");
    public static readonly Refusal TooMany = new("TooMany", "Too many attempts. Wait a minute and try again.");
    public static readonly Refusal DiskFull = new(
        "DiskFull", "The hub’s disk is full, so no link was sent. Tell league staff, and try again once they free up space.");
    public static readonly Refusal WrongCode = new("WrongCode", "The address and code don’t match, or the code has expired. Check both. A code works once and locks after five wrong tries; you can ask for a new email.");
    public static readonly Refusal LinkUsed = new("LinkUsed",
        "This link has been used. Each link works only once. Request a new one here.");
    public static readonly Refusal LinkExpired = new("LinkExpired", "This link has expired. Ask for a new one here.");
    public static readonly Refusal LinkUnknown = new("LinkUnknown", "This link isn’t valid. Your email app may have cut it off. Request a new one here.");
    public static readonly Refusal InvitationUsed = new("InvitationUsed", "This invitation has been used. You have an account: ask for a sign-in link here.");
    public static readonly Refusal InvitationExpired = new("InvitationExpired", "This invitation has expired. You still have an account: ask for a sign-in link here.");
    public static readonly Refusal NoStanding = new("NoStanding", "Your account is suspended. Ask your city clerk or league staff.");
    public static readonly Refusal PasskeyFailed = new("PasskeyFailed",
        "This passkey wasn’t recognized, or the request timed out. Try again, or ask for a sign-in link.");
    public static readonly Refusal PasskeyPaused = new("PasskeyPaused",
        "Your passkey is paused, because the hub was restored from a backup. Sign in with an email link once, "
        + "then turn the passkey back on under Your account.");
    public static readonly Refusal PasskeyNotKept = new("PasskeyNotKept", "The passkey could not be saved. Try once more; you can sign in without one.");
    public static readonly Refusal OnlyForNow = new("OnlyForNow", "A clerk’s code gives temporary access only. Sign in with an email link to set this up.");
    public static readonly Refusal SignOnUnknown = new("SignOnUnknown",
        "The sign-on worked, but no account here has that address. If your account has another one, sign in with an email link and "
        + "link the sign-on under Your account. Otherwise ask league staff for an invitation.");
    public static readonly Refusal SignOnUnverified = new("SignOnUnverified",
        "The sign-on did not confirm your email address. Sign in with an email link once, then link the sign-on under Your account.");
    public static readonly Refusal SignOnTaken = new("SignOnTaken",
        "This sign-on belongs to another account here. Sign out of that service and try again as yourself, or ask league staff.");
    public static readonly Refusal SignInAgain = new("SignInAgain",
        "To link a sign-on, you must have signed in within the last hour. Sign out, sign in again and come back here.");
    public static readonly Refusal LinkingExpired = new("LinkingExpired",
        "Nothing was linked, because you started in another session. Start again here.");
    public static readonly Refusal NoAccount = new("NoAccount", "Your account has no email address. Ask league staff to add one first.");
    public static readonly Refusal SignOnFailed = new("SignOnFailed",
        "Signing in with that service didn’t work. Try again, or ask for a sign-in link.");

    private static readonly RefusalCodes All = new(typeof(SignInRefusals));

    /// <summary>The sentence that a page shows for what stands in its address; null for anything else.</summary>
    public static string? Sentence(string? code) => All.Sentence(code);
}
