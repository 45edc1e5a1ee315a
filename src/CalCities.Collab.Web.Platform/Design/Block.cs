namespace CalCities.Collab.Design;

/// <summary>Rows of a long list that are drawn together. Blocks with equal rows are equal, so one that reads as before is left.</summary>
public sealed record Block<T>(int Number, ImmutableArray<T> Rows)
{
    public bool Equals(Block<T>? other) =>
        ReferenceEquals(this, other) || (other is not null && Number == other.Number && Rows.SequenceEqual(other.Rows));

    public override int GetHashCode() => Number;
}

public static class Blocks
{
    /// <summary>The first blocks, as many as hold so many rows.</summary>
    public static IReadOnlyList<Block<T>> Holding<T>(this IEnumerable<Block<T>> blocks, int rows)
    {
        List<Block<T>> first = [];
        foreach (var block in blocks)
        {
            first.Add(block);
            rows -= block.Rows.Length;
            if (rows <= 0)
                break;
        }

        return first;
    }
}
