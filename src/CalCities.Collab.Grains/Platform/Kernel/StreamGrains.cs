using System.Collections.Concurrent;
using Orleans.Metadata;

namespace CalCities.Collab.Kernel;

/// <summary>Finds a stream's grain. The stream's type is the grain's type, and its key is the grain's key.</summary>
internal sealed class StreamGrains(IGrainFactory grains, GrainInterfaceTypeResolver resolver)
{
    /// <summary>Interface types are cached, because resolving one by reflection costs half as much as the grain call.</summary>
    private readonly ConcurrentDictionary<Type, GrainInterfaceType> interfaceTypes = new();

    public TGrain GetGrain<TGrain>(StreamId stream) where TGrain : IGrain
    {
        var id = GrainId.Create(stream.Type, stream.Key);
        var interfaceType = interfaceTypes.GetOrAdd(typeof(TGrain), resolver.GetGrainInterfaceType);
        return (TGrain)grains.GetGrain(id, interfaceType);
    }

    public Task<KnownFact> GetFact(StreamId stream) => GetGrain<IFactGrain>(stream).GetFact();

    /// <inheritdoc cref="IFactGrain.GetSettledFact"/>
    public Task<KnownFact> GetSettledFact(StreamId stream) => GetGrain<IFactGrain>(stream).GetSettledFact();
}
