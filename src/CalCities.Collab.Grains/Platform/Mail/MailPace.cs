namespace CalCities.Collab.Mail;

/// <summary>When the sender may offer the next email: within the minute's limit, and not while the server keeps refusing.</summary>
internal sealed class MailPace(TimeProvider clock)
{
    /// <summary>One or two refusals may be about those emails; so many different ones in a row are about the sender.</summary>
    public const int RefusalsInARow = 3;

    /// <summary>Soon enough to notice that a quota is free again; too seldom for a provider to throttle the mailbox for errors.</summary>
    public static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(15);

    /// <summary>One in so many of a minute's emails is reserved for those that a person is waiting for.</summary>
    private const int ReservedShare = 5;

    private readonly Queue<DateTimeOffset> offered = new();
    private readonly HashSet<string> refused = new(StringComparer.Ordinal);
    private DateTimeOffset pausedUntil;
    private int pauses;

    /// <summary>Why sending was paused; null once an email has gone since.</summary>
    public string? PausedFor { get; private set; }

    /// <summary>An email that a person is waiting for is tried even during a pause.</summary>
    public bool Allows(bool isAwaited, int? perMinute)
    {
        var now = clock.GetUtcNow();
        while (offered.TryPeek(out var oldest) && now - oldest >= TimeSpan.FromMinutes(1))
            offered.Dequeue();
        if (!isAwaited && now < pausedUntil)
            return false;
        return perMinute is not { } limit || offered.Count < (isAwaited ? limit : limit - (limit / ReservedShare));
    }

    public void Offering() => offered.Enqueue(clock.GetUtcNow());

    public void Accepted()
    {
        refused.Clear();
        (pausedUntil, pauses, PausedFor) = (default, 0, null);
    }

    public void Refused(string mailId, string why)
    {
        refused.Add(mailId);
        if (refused.Count >= RefusalsInARow)
            Pause(why);
    }

    /// <summary>Each pause is twice the one before.</summary>
    public void Pause(string why)
    {
        var pause = MailSender.PauseAfter(pauses++);
        (pausedUntil, PausedFor) = (clock.GetUtcNow() + (pause < LongestPause ? pause : LongestPause), why);
        refused.Clear();
    }
}
