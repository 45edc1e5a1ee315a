namespace CalCities.Collab.Help;

/// <summary>A piece of a page of the manual. What an article can't have (anchors, these pictures, tables) is drawn by the page.</summary>
internal closed record ManualPart
{
    public sealed record Heading(int Level, string Text, string Anchor) : ManualPart;

    public sealed record Picture(string Address, string Description) : ManualPart;

    /// <summary>The cells of its rows are Markdown.</summary>
    public sealed record Table(ImmutableArray<string> Columns, ImmutableArray<ImmutableArray<string>> Rows) : ManualPart;

    public sealed record Words(string Markdown) : ManualPart;
}
