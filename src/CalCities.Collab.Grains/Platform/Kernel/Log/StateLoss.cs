namespace CalCities.Collab.Kernel.Log;

/// <summary>When a start on SQLite found the state file missing and made a new one; null when none did, and on PostgreSQL.</summary>
public sealed record StateLoss(DateTimeOffset? Found)
{
    /// <summary>What only the state file holds.</summary>
    public const string Gone =
        "sessions, unused invitations and sign-in links, programs' tokens, feed and calendar addresses, email choices, " +
        "unsent emails, private notes, drafts, read marks, and the email addresses of briefing guests";

    /// <summary>What helps.</summary>
    public const string Remedy = "If you have the file, stop the hub and put it back.";
}
