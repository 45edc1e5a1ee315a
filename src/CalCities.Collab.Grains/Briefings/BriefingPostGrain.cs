using CalCities.Collab.Kernel;

namespace CalCities.Collab.Briefings;

/// <summary>The position up to which briefings' emails are in the outbox. Its key is <see cref="Key"/>.</summary>
[Alias("briefings.IBriefingPostGrain")]
public interface IBriefingPostGrain : IGrainWithStringKey
{
    public const string Key = "briefing-post";

    /// <summary>Goes on to this position unless it is further, and says where it is.</summary>
    [Alias("Reach")]
    Task<long> Reach(long position);
}

[GenerateSerializer, Alias("briefings.post-progress")]
internal sealed class PostProgress
{
    [Id(0)] public long Position { get; set; }
}

[GrainType("briefing-post")]
internal sealed class BriefingPostGrain([PersistentState("briefing-post", GrainLog.StorageName)] IPersistentState<PostProgress> kept)
    : Grain, IBriefingPostGrain
{
    public async Task<long> Reach(long position)
    {
        if (position > kept.State.Position)
        {
            kept.State.Position = position;
            await kept.WriteStateAsync();
        }
        return kept.State.Position;
    }
}
