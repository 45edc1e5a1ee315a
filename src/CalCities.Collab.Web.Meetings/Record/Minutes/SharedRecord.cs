using CalCities.Collab.Design;

namespace CalCities.Collab.Meetings.Record.Minutes;

/// <summary>A meeting's record in blocks, made once a host: the last block first while the meeting sits.</summary>
internal sealed class SharedRecord
{
    /// <summary>Of a hall's record, which has a line for each check-in and each ballot.</summary>
    public const int FewLines = 4;

    private const int LinesInABlock = 16;

    private static readonly Memo<bool, SharedRecord> Known = new();

    private SharedRecord(MeetingView view)
    {
        // By lines, never by versions, which would count the ballots of a hidden vote between them.
        var blocks = view.Record.Chunk(LinesInABlock).Select((lines, number) => new Block<RecordLine>(number, [.. lines]));
        All = [.. view.IsSitting ? blocks.Reverse() : blocks];
        Few = [.. All.Select(block => block with { Rows = block.Rows.RemoveAll(line => line.IsTally) })
            .Where(block => !block.Rows.IsEmpty).Holding(FewLines)];
    }

    public ImmutableArray<Block<RecordLine>> All { get; }

    /// <summary>The first blocks without their ballots, so that a roll call changes nothing in them.</summary>
    public ImmutableArray<Block<RecordLine>> Few { get; }

    public static SharedRecord Of(MeetingView view) => Known.Get(view.Record, view.IsSitting, _ => new(view));
}
