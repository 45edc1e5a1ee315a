namespace CalCities.Collab.Extracts;

/// <summary>What a slice made of its tables: the events that it recorded, the log's position after them, and the rows that weren't taken.</summary>
internal sealed record ExtractTold(long Events, long Position, IReadOnlyCollection<RefusedRow> Refused);

/// <summary>
/// A slice that takes tables of its own out of an extract (hearings). Found by reflection in this assembly and made with what the host provides;
/// the import of bills calls it.
/// </summary>
internal interface IExtractPart
{
    /// <summary>
    /// Reads and checks its tables before anything of the extract is told to anyone, and gives what tells it, once the bills know theirs.
    /// Whole: the sessions, by their years ("20252026"), that it holds whole; of these alone it says by silence: what it doesn't hold is no longer so.
    /// AsOf: the latest change in it, Sacramento's wall time. An extract that is older than what is known isn't read.
    /// </summary>
    /// <exception cref="NotAnExtractException">A table is another one, or was cut off: then nothing is imported.</exception>
    Task<Func<CancellationToken, Task<ExtractTold>>> Read(ExtractSource source, IReadOnlySet<string> whole, DateTime asOf, CancellationToken cancel);
}
