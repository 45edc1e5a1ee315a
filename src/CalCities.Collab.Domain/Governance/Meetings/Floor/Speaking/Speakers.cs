namespace CalCities.Collab.Meetings.Floor;

/// <summary>Who has the floor, who waits for it, and who has had it.</summary>
public sealed record Speakers
{
    /// <summary>Twice what the room offers, since some may have left.</summary>
    private const int MaxRecent = 6;

    public ImmutableArray<ListedSpeaker> Waiting { get; init; } = [];

    public int LastSpeaker { get; init; }

    public bool IsListClosed { get; init; }

    public Speech? Speech { get; init; }

    /// <summary>How long each speaks, unless the clerk gave them a time of their own.</summary>
    public int SpeechSeconds { get; init; } = 180;

    /// <summary>How long each has spoken in this meeting, in the order of their first speech.</summary>
    public ImmutableArray<SpeakingTime> Spoken { get; init; } = [];

    /// <summary>The last few seats that have had the floor, the latest first.</summary>
    public ImmutableArray<MemberId> Recent { get; init; } = [];

    /// <summary>The seats that have said that their audio has failed.</summary>
    public ImmutableArray<MemberId> Unheard { get; init; } = [];

    internal ListedSpeaker? Find(int number) => Waiting.FirstOrDefault(speaker => speaker.Speaker == number);

    internal Speakers WithRecent(MemberId? spoke) =>
        spoke is { } seat ? this with { Recent = [seat, .. Recent.Remove(seat).Take(MaxRecent - 1)] } : this;

    /// <summary>With this one at the end of the list; a point of order goes before all that is none.</summary>
    internal Speakers WithLast(ListedSpeaker last)
    {
        var others = Waiting.Remove(last);
        var place = last.Side == Side.PointOfOrder ? others.Count(speaker => speaker.Side == Side.PointOfOrder) : others.Length;
        return this with { Waiting = others.Insert(place, last) };
    }
}

/// <summary>Someone on the list. Seconds: a time of their own, where they have one.</summary>
public sealed record ListedSpeaker(int Speaker, MemberId? Seat, string Name, string Affiliation, Side Side, int? Seconds)
{
    public EnteredBy Entered { get; init; }
}

/// <summary>How often and how long someone has spoken, together.</summary>
public sealed record SpeakingTime(MemberId? Seat, string Name, string Affiliation, int Speeches, int Seconds);

/// <summary>Who has the floor, since when, for how long.</summary>
public sealed record Speech(ListedSpeaker Speaker, DateTimeOffset Since, int Seconds)
{
    internal int SecondsUntil(DateTimeOffset end) =>
        (int)Math.Clamp((end - Since).Ticks / TimeSpan.TicksPerSecond, 0, MeetingLimits.MaxSpeechSeconds);
}

/// <summary>Why someone asks for the floor.</summary>
public enum Side
{
    For = 0,
    Against = 1,
    Question = 2,
    PointOfOrder = 3,
    /// <summary>Presents, comments from the public, or was recognized without naming a side.</summary>
    Comment = 4,
}
