namespace CalCities.Collab.Shell;

/// <summary>What one open page has to say about calls that failed. It is used only on the page's own thread.</summary>
public sealed class FailedCalls(TimeProvider clock, ILogger<FailedCalls> logger)
{
    /// <summary>Each pause is a second longer than the one before, up to this.</summary>
    private const int MaxPauseSeconds = 5;

    /// <summary>Most loads work again within three seconds, and a notice that flashes by would only distract from a vote.</summary>
    private const int QuietAttempts = 2;

    private int overdue;

    public event EventHandler? Changed;

    public bool IsPartMissing => overdue > 0;

    public bool HasPressFailed { get; private set; }

    /// <summary>Repeats a load that has just failed, until none of its calls fails.</summary>
    public async Task Repeat(object part, Exception first, Func<Task> load)
    {
        Log(part, first);
        for (var attempt = 1; attempt <= QuietAttempts; attempt++)
        {
            if (await Works(load, attempt))
                return;
        }

        CountOverdue(+1);
        try
        {
            var attempt = QuietAttempts + 1;
            while (!await Works(load, attempt))
                attempt++;
        }
        finally
        {
            CountOverdue(-1);
        }
    }

    public void PressFailed(object part, Exception failure)
    {
        Log(part, failure);
        HasPressFailed = true;
        Changed?.Invoke(this, EventArgs.Empty);
    }

    public void ForgetPress()
    {
        if (!HasPressFailed)
            return;
        HasPressFailed = false;
        Changed?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>When a host dies, every page fails at once, and their stack traces would keep this one busy.</summary>
    public void Log(object part, Exception failure)
    {
        if (Outage.IsSignOfOne(failure))
            logger.LogWarning("{Part} got no answer: {Reason}", part.GetType().Name, failure.Message);
        else
            logger.LogError(failure, "A call of {Part} failed.", part.GetType().Name);
    }

    private async Task<bool> Works(Func<Task> load, int attempt)
    {
        await Task.Delay(TimeSpan.FromSeconds(Math.Min(attempt, MaxPauseSeconds)), clock);
        try
        {
            await load();
            return true;
        }
        catch (Exception failure) when (Outage.IsFailedCall(failure))
        {
            return false;
        }
    }

    private void CountOverdue(int loads)
    {
        overdue += loads;
        Changed?.Invoke(this, EventArgs.Empty);
    }
}
