namespace CalCities.Collab.Kernel;

/// <summary>Refusals that any command can meet, whatever its slice.</summary>
public static class KernelRefusals
{
    public static readonly Refusal CommandIdReused = new("CommandIdReused",
        "This form was already submitted with different content, which is shown. Send yours again as a new entry.");
    public static readonly Refusal BadCommandId = new("BadCommandId",
        "This request has an invalid id. Reload the page and try again.");
    public static readonly Refusal UnknownCommand = new("UnknownCommand",
        "The hub doesn't recognize this request. Reload the page and try again.");
    public static readonly Refusal NoStanding = new("NoStanding",
        "Your account isn't active. Ask your city clerk or league staff.");
    public static readonly Refusal TooFast = new("TooFast",
        "Too many requests in one minute. Your text is safe. Wait a moment and send it again.");
    public static readonly Refusal DiskFull = new("DiskFull",
        "The hub's disk is full, so this was not saved. Tell league staff, and send it again once they free up space.");
    public static readonly Refusal SignedOut = new("SignedOut",
        "You were signed out on this device. Sign in again: your text is kept here.");
    public static readonly Refusal TokenReadsOnly = new("TokenReadsOnly",
        "This token is read-only. Create one with write access under Your account.");
    public static readonly Refusal NotByToken = new("NotByToken",
        "A program's token can't do this. Sign in and do it on the hub's page.");
}
