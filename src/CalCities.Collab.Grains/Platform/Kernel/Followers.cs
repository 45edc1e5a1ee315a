namespace CalCities.Collab.Kernel;

/// <summary>The hosts that follow a grain. Calls to them are one-way, so a dead host delays nobody.</summary>
internal sealed class Followers<TFollower>(TimeProvider clock) where TFollower : notnull
{
    /// <summary>A follower that hasn't renewed for this long is dropped.</summary>
    private readonly TimeSpan lifetime = TimeSpan.FromSeconds(60);

    private readonly Dictionary<TFollower, long> renewedAt = [];

    public void Renew(TFollower follower) => renewedAt[follower] = clock.GetTimestamp();

    public void Remove(TFollower follower) => renewedAt.Remove(follower);

    public void Notify(Func<TFollower, Task> call)
    {
        foreach (var (follower, since) in renewedAt)
        {
            if (clock.GetElapsedTime(since) > lifetime)
                renewedAt.Remove(follower);
            else
                call(follower).Ignore();
        }
    }
}
