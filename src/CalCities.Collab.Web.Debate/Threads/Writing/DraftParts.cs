using System.Text;

namespace CalCities.Collab.Threads.Writing;

/// <summary>Joins a draft's text, which the browser sends in parts because a circuit's messages are small (draft-saver.js).</summary>
internal sealed class DraftParts
{
    /// <summary>This many parts are enough for the longest draft.</summary>
    private const int MaxParts = 20;

    private readonly StringBuilder text = new();

    /// <summary>The revision of the draft that is being received. Null after a part that was out of order or too long.</summary>
    private long? revision;

    private int partCount;

    /// <summary>Appends a part. The part at index 0 starts a new text.</summary>
    public void Add(long draftRevision, int index, string? part)
    {
        if (index == 0)
        {
            text.Clear();
            revision = draftRevision;
            partCount = 0;
        }

        var isNext = draftRevision == revision && index == partCount;
        var fits = part is not null && index < MaxParts && text.Length + part.Length <= IDraftsAndMarksGrain.MaxTextLength;
        if (!isNext || !fits)
        {
            revision = null;
            return;
        }

        text.Append(part);
        partCount++;
    }

    /// <summary>The joined text. Null unless all parts of this draft have arrived.</summary>
    public string? TextOf(WrittenPost written) =>
        written.Revision == revision && written.Parts == partCount ? text.ToString() : null;
}
