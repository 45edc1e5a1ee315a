namespace CalCities.Collab.Filings;

/// <summary>A filing with its number, from 1, and the moment at which the hub made it public.</summary>
public sealed record PostedFiling(int Number, Filing Filing, DateTimeOffset Posted);

/// <summary>All filings, in the order of their posting.</summary>
public sealed record FilingsView(ImmutableArray<PostedFiling> All) : IView<FilingsView, FilingEvent>
{
    public static FilingsView Blank(StreamId stream) => FilingDecider.Initial;

    public static FilingsView Fold(FilingsView view, Recorded<FilingEvent> recorded) => recorded.Event switch
    {
        FilingEvent.Posted e => new(view.All.Add(new(view.All.Length + 1, e.Filing, recorded.Time))),
    };

    public PostedFiling? Find(int number) => All.FirstOrDefault(posted => posted.Number == number);

    public PostedFiling? AmendmentOf(int number) => All.LastOrDefault(later => later.Filing.Amends == number);
}

/// <summary>Filings are public by law.</summary>
public sealed class FilingVisibility : IActorVisibility<FilingsView, FilingEvent>
{
    public static FilingsView For(Actor? who, FilingsView view) => view;

    public static FilingsView? For(Viewer viewer, FilingsView view) => view;

    public static Recorded<FilingEvent>? For(Viewer viewer, FilingsView view, Recorded<FilingEvent> recorded) => recorded;
}
