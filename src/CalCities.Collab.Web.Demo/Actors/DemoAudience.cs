using System.Collections.Concurrent;

namespace CalCities.Collab.Demo.Actors;

/// <summary>Someone with a live page open, and its address.</summary>
internal sealed record DemoVisitor(MemberId Member, string Page);

/// <summary>What an actor did, and where to see it.</summary>
internal sealed record DemoNews(string Text, string Page);

/// <summary>Who is looking at this host's demonstration, and what they are told of its actors.</summary>
internal sealed class DemoAudience
{
    private readonly ConcurrentDictionary<Seat, bool> seats = new();

    public bool IsPaused { get; private set; }

    public DemoNews? News { get; private set; }

    /// <summary>What the actors are playing, for the first page's tiles.</summary>
    public Meetings.MeetingId? Meeting { get; set; }

    public Hearings.HearingId? Hearing { get; set; }

    /// <summary>Where the latest tour of the story ends.</summary>
    public Hearings.HearingId? StoryHearing { get; set; }

    /// <summary>When somebody last had the first page open. Nobody is signed in there.</summary>
    public DateTimeOffset FrontSeen { get; set; }

    public ImmutableArray<DemoVisitor> Visitors => [.. seats.Keys.Select(seat => seat.Visitor()).OfType<DemoVisitor>()];

    /// <summary>Counts a page in until the result is disposed. Its visitor is null while the browser is away.</summary>
    public IDisposable Enter(Func<DemoVisitor?> visitor, Action changed)
    {
        var seat = new Seat(this, visitor, changed);
        seats[seat] = true;
        return seat;
    }

    public void Pause(bool isPaused)
    {
        IsPaused = isPaused;
        TellAll();
    }

    public void Tell(DemoNews news)
    {
        News = news;
        TellAll();
    }

    private void TellAll()
    {
        foreach (var seat in seats.Keys)
            seat.Changed();
    }

    private sealed class Seat(DemoAudience audience, Func<DemoVisitor?> visitor, Action changed) : IDisposable
    {
        public Func<DemoVisitor?> Visitor => visitor;

        public Action Changed => changed;

        public void Dispose() => audience.seats.TryRemove(this, out _);
    }
}
