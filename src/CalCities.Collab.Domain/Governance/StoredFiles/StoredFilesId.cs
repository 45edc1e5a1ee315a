namespace CalCities.Collab.StoredFiles;

/// <summary>What people have decided about uploads: which are erased, and whose comments or changes the public may read.</summary>
public readonly record struct StoredFilesId(string Value)
    : IAggregateId<StoredFileCommand, StoredFileEvent>, IViewedId<StoredFileVisibility, StoredFilesView, StoredFileEvent>
{
    public const string StreamType = "stored-files";

    public static StoredFilesId League { get; } = new("league");

    public StreamId Stream => new(StreamType, Value);

    public override string ToString() => Value;
}
