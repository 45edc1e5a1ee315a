using System.Text;

namespace CalCities.Collab.Threads.Writing;

/// <summary>Joins a draft's text, which the browser sends in parts because a circuit's messages are small (draft-saver.js).</summary>
internal sealed class DraftParts
{
    /// <summary>So many parts hold the longest draft.</summary>
    private const int MaxParts = 20;

    private readonly StringBuilder text = new();

    /// <summary>The revision whose parts are coming. Null after a part that was out of order or too long.</summary>
    private long? revision;

    private int count;

    /// <summary>A first part starts a new text.</summary>
    public void Add(long partsRevision, int index, string? part)
    {
        if (index == 0)
        {
            text.Clear();
            revision = partsRevision;
            count = 0;
        }

        var isNext = partsRevision == revision && index == count;
        var fits = part is not null && index < MaxParts && text.Length + part.Length <= IDraftsAndMarksGrain.MaxTextLength;
        if (!isNext || !fits)
        {
            revision = null;
            return;
        }

        text.Append(part);
        count++;
    }

    /// <summary>Null unless all of this draft's parts have come.</summary>
    public string? TextOf(WrittenPost written) => written.Revision == revision && written.Parts == count ? text.ToString() : null;
}
