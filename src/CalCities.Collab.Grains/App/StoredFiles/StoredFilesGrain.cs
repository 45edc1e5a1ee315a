namespace CalCities.Collab.StoredFiles;

[Alias("files.IStoredFilesGrain")]
public interface IStoredFilesGrain : IEventSourcedGrain<StoredFileCommand, StoredFileEvent>;

[GrainType(StoredFilesId.StreamType)]
internal sealed class StoredFilesGrain(GrainLog log, TimeProvider clock)
    : EventSourcedGrain<StoredFileDecider, StoredFilesView, StoredFileCommand, StoredFileEvent>(log, clock), IStoredFilesGrain;
