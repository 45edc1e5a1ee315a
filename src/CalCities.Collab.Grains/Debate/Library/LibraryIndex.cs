using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>Every edition of every document.</summary>
internal sealed class LibraryIndex : IIndex
{
    public string Name => "library";

    public int Version => 1;

    public IReadOnlyList<string> Tables => ["editions"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        if (recorded.Event is not DocumentEvent.EditionAdded e)
            return;
        batch.Run(
            "insert into editions (document, number, head, chapters) values (@document, @number, @head, @chapters)",
            new { document = recorded.Stream.Key, number = e.Head.Number, head = Kinds.Write(e.Head), chapters = Kinds.Write(e.Chapters) });
    }
}
