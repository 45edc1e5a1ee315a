using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>Every lean that was entered on a bill, the oldest first, and staff's meetings about it.</summary>
public sealed record CountView(ImmutableArray<LeanEntry> Leans) : IView<CountView, CountEvent>
{
    public static CountView Empty { get; } = new([]);

    public ImmutableArray<CountEvent.MeetingNoted> Meetings { get; init; } = [];

    /// <summary>The highest number that a meeting has had.</summary>
    public int LastMeeting { get; init; }

    /// <summary>Where staff last said that the bill goes from each committee.</summary>
    public ImmutableArray<CountEvent.NextChosen> Choices { get; init; } = [];

    /// <summary>Null if staff have made no choice, or took it back.</summary>
    public CountEvent.NextChosen? ChoiceAfter(string committee) =>
        Choices.FirstOrDefault(choice => choice.After == committee && choice.Name != "");

    /// <summary>The latest, or the latest that was entered up to the end of a day.</summary>
    public LeanEntry? Of(LegislatorId legislator, DateOnly? until = null) => Entries(legislator, until).LastOrDefault();

    public Lean LeanOf(LegislatorId legislator) => Of(legislator)?.Lean ?? Lean.Unknown;

    /// <summary>The entry with the latest reason, which may be about an earlier lean. Null if there is none, or it was removed.</summary>
    public LeanEntry? ReasonOf(LegislatorId legislator, DateOnly? until = null) =>
        Entries(legislator, until).LastOrDefault(entry => entry.Reason is not null) is { Reason.Length: > 0 } given ? given : null;

    public CountEvent.MeetingNoted? Meeting(int number) => Meetings.FirstOrDefault(meeting => meeting.Number == number);

    /// <summary>The latest first.</summary>
    public ImmutableArray<CountEvent.MeetingNoted> MeetingsWith(LegislatorId legislator) =>
        [.. Meetings.Where(meeting => meeting.Legislator == legislator).OrderByDescending(meeting => (meeting.Day, meeting.Number))];

    public static CountView Blank(StreamId stream) => Empty;

    public static CountView Fold(CountView view, Recorded<CountEvent> recorded) => recorded.Event switch
    {
        CountEvent.LeanSet e => view.With(new LeanEntry(e.Legislator, e.Lean, e.By, recorded.Time)),
        CountEvent.PartyLeanSet e =>
            view.With(e.Legislators.Select(one => new LeanEntry(one, e.Lean, e.By, recorded.Time) { IsOfParty = true })),
        CountEvent.ReasonGiven e => view.With(new LeanEntry(e.Legislator, e.Lean, e.By, recorded.Time) { Reason = e.Reason }),
        CountEvent.MeetingNoted e => view with
        {
            Meetings = view.Meetings.RemoveAll(meeting => meeting.Number == e.Number).Add(e),
            LastMeeting = Math.Max(view.LastMeeting, e.Number),
        },
        CountEvent.MeetingRemoved e => view with { Meetings = view.Meetings.RemoveAll(meeting => meeting.Number == e.Number) },
        CountEvent.NextChosen e => view with { Choices = view.Choices.RemoveAll(choice => choice.After == e.After).Add(e) },
    };

    private CountView With(params IEnumerable<LeanEntry> entries) => this with { Leans = Leans.AddRange(entries) };

    private IEnumerable<LeanEntry> Entries(LegislatorId legislator, DateOnly? until) =>
        Leans.Where(entry => entry.Legislator == legislator && !(California.Day(entry.At) > until));
}

public sealed record LeanEntry(LegislatorId Legislator, Lean Lean, Byline By, DateTimeOffset At)
{
    /// <summary>It was set for a party at once, so the next lean of that party replaces it.</summary>
    public bool IsOfParty { get; init; }

    /// <summary>Null where the entry says nothing of a reason; empty where it removes one.</summary>
    public string? Reason { get; init; }
}

/// <summary>Only staff may know that there is a count.</summary>
public sealed class CountVisibility : IVisibility<CountView, CountEvent>
{
    public static CountView? For(Viewer viewer, CountView view) => CountRights.MaySee(viewer.Profile) ? view : null;

    public static Recorded<CountEvent>? For(Viewer viewer, CountView view, Recorded<CountEvent> recorded) =>
        CountRights.MaySee(viewer.Profile) ? recorded : null;
}
