namespace CalCities.Collab.Inbox;

/// <summary>Marks are written as "5 a7": all up to position 5, and the key a up to 7.</summary>
public sealed class InboxMarksTests
{
    [Theory]
    [InlineData("0", "0 a7", "0 a7")]
    [InlineData("0 a7", "0 a3 b4", "0 a7 b4")]
    [InlineData("2 a7 b4", "5", "5 a7")]
    [InlineData("5", "3 a4", "5")]
    public void More_marks_never_take_one_back(string before, string read, string after) =>
        Assert.Equal(after, Text(Marks(before).Plus(Marks(read))));

    [Theory]
    [InlineData("0 a3", "0 a7", "0", "0 a3")]
    [InlineData("0", "0 a7", "0 b8", "0 b8")]
    [InlineData("0", "0 a7", "0 a9", "0 a9")]
    [InlineData("2 a4 b9", "6", "0", "2 a4 b9")]
    [InlineData("2 a4", "6", "0 c8", "2 a4 c8")]
    [InlineData("2 a4", "6", "9", "9")]
    [InlineData("0 a7", "0 a7", "0", "0 a7")]
    public void An_undo_keeps_what_was_read_before_and_after(string before, string pressed, string later, string left)
    {
        var change = new MarkChange(Marks(before), Marks(before).Plus(Marks(pressed)));

        Assert.Equal(left, Text(change.After.Plus(Marks(later)).Undo(change)));
    }

    private static InboxMarks Marks(string text) => new(text[0] - '0',
        InboxMarks.None.Things.AddRange(text.Split(' ').Skip(1).Select(mark => KeyValuePair.Create(mark[..1], (long)(mark[1] - '0')))));

    private static string Text(InboxMarks marks) =>
        $"{marks.UpTo}{string.Concat(marks.Things.Select(mark => $" {mark.Key}{mark.Value}").Order(StringComparer.Ordinal))}";
}
