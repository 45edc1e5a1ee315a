namespace CalCities.Collab.Weekly;

/// <summary>Staff's paragraphs, by the Monday of their email.</summary>
public sealed record WeeklyView(ImmutableDictionary<DateOnly, string> Paragraphs) : IView<WeeklyView, WeeklyEvent>
{
    public static WeeklyView Blank(StreamId stream) => WeeklyDecider.Initial;

    public static WeeklyView Fold(WeeklyView view, Recorded<WeeklyEvent> recorded) => recorded.Event switch
    {
        WeeklyEvent.ParagraphWritten e => new(view.Paragraphs.SetItem(e.Monday, e.Text)),
    };

    /// <summary>Empty if the week has none.</summary>
    public string ParagraphOf(DateOnly monday) => Paragraphs.GetValueOrDefault(monday, "");
}

/// <summary>Every member may read the paragraphs. Pages show one only from its Monday on.</summary>
public sealed class WeeklyVisibility : IVisibility<WeeklyView, WeeklyEvent>
{
    public static WeeklyView? For(Viewer viewer, WeeklyView view) => view;

    public static Recorded<WeeklyEvent>? For(Viewer viewer, WeeklyView view, Recorded<WeeklyEvent> recorded) => recorded;
}
