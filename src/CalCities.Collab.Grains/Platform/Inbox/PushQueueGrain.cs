using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Inbox;

/// <summary>The key pair by which push services know this hub (RFC 8292), in base64url.</summary>
[GenerateSerializer, Immutable, Alias("inbox.push-keys")]
public sealed record PushKeys(string Public, string Private);

/// <summary>A member who has notices to push from one position to another.</summary>
[GenerateSerializer, Immutable, Alias("inbox.push-due")]
public sealed record PushDue(MemberId Member, long First, long Last);

/// <summary>Hands each new notice to one host, once. A host that dies then loses its pushes; the inbox has the notices.</summary>
[Alias("inbox.IPushQueueGrain")]
public interface IPushQueueGrain : IGrainWithStringKey
{
    public const string Key = "push";

    /// <summary>The hub's keys; the first time, these. Until then nothing is due.</summary>
    [Alias("KeysOr")]
    Task<PushKeys> KeysOr(PushKeys first);

    [Alias("TakeDue")]
    Task<ImmutableArray<PushDue>> TakeDue();

    /// <summary>True for the first host that asks on a day, once the hub has keys.</summary>
    [Alias("TakeDay")]
    Task<bool> TakeDay(DateOnly day);
}

/// <inheritdoc cref="IPushQueueGrain"/>
[GrainType("push-queue")]
internal sealed class PushQueueGrain(
    [PersistentState("push-queue", GrainLog.StorageName)] IPersistentState<PushProgress> stored, InboxQueries queries,
    IHubDatabase database) : Grain, IPushQueueGrain
{
    /// <summary>Stored only when something was due, which is enough never to push twice.</summary>
    private long looked;

    public async Task<PushKeys> KeysOr(PushKeys first)
    {
        if (stored.State.Keys is null)
            await Save(new(first, await queries.Reached() ?? 0));
        return stored.State.Keys!;
    }

    public async Task<ImmutableArray<PushDue>> TakeDue()
    {
        var after = Math.Max(looked, stored.State.UpTo);
        if (stored.State.Keys is null || await queries.Reached() is not { } reached || reached <= after)
            return [];
        // A restored hub may be a rehearsal, and still knows members' real phones.
        if (await RecoveryMark.Restored.IsSet(database))
            return [];
        var members = await queries.ToPush(after, reached);
        if (!members.IsEmpty)
            await Save(stored.State with { UpTo = reached });
        looked = reached;
        return [.. members.Select(member => new PushDue(member, after + 1, reached))];
    }

    public async Task<bool> TakeDay(DateOnly day)
    {
        if (stored.State.Keys is null || day.DayNumber <= stored.State.LastDay || await RecoveryMark.Restored.IsSet(database))
            return false;
        await Save(stored.State with { LastDay = day.DayNumber });
        return true;
    }

    private async Task Save(PushProgress progress)
    {
        try
        {
            stored.State = progress;
            await stored.WriteStateAsync();
        }
        catch
        {
            DeactivateOnIdle();   // the next call starts from what was stored
            throw;
        }
    }
}

[GenerateSerializer, Immutable, Alias("inbox.push-progress")]
internal sealed record PushProgress(PushKeys? Keys, long UpTo)
{
    public PushProgress() : this(null, 0) { }

    [Id(2)]
    public int LastDay { get; init; }
}
