namespace CalCities.Collab.Meetings.Floor.Motions;

/// <summary>Finds the members who take part in a meeting by name, office or city, the likeliest first.</summary>
internal static class SeatSearch
{
    private static readonly Memo<Roll, Entry[]> ByCity = new();

    /// <summary>All who match what is typed. Those whose city begins with it come first, then whoever spoke last.</summary>
    public static IEnumerable<MeetingSeat> Offered(Session session, string typed)
    {
        var likely = Likely(session).Distinct().ToList();
        var start = SearchText.Of(TypedName.Sought(typed)).TrimEnd();
        return Matching(session, typed)
            .OrderByDescending(entry => entry.City.StartsWith(start, StringComparison.Ordinal))
            .ThenBy(entry => likely.IndexOf(entry.Seat.Holder) is >= 0 and var place ? place : likely.Count)
            .Select(entry => entry.Seat);
    }

    /// <summary>The only match, or the only one whose whole name or city was typed; null if that leaves a doubt.</summary>
    public static MeetingSeat? Single(Session session, string typed)
    {
        if (SearchText.Words(typed).Length == 0)
            return null;
        var (matches, whole) = (Matching(session, typed).ToList(), SearchText.Of(TypedName.Sought(typed)));
        var candidates = matches.Count == 1 ? matches : matches.FindAll(entry => entry.Name == whole || entry.City == whole);
        return candidates is [var only] ? only.Seat : null;
    }

    /// <summary>Who has the floor, who had it last, who waits for it, and who made the last motion that was voted on.</summary>
    private static IEnumerable<MemberId> Likely(Session session)
    {
        var (speakers, last) = (session.Speakers, session.Results.LastOrDefault()?.Motion);
        MemberId?[] seats =
        [
            speakers.Speech?.Speaker.Seat, .. speakers.Recent.Select(seat => (MemberId?)seat), speakers.Waiting.FirstOrDefault()?.Seat,
            last?.Mover, last?.Second,
        ];
        return seats.OfType<MemberId>();
    }

    private static IEnumerable<Entry> Matching(Session session, string typed)
    {
        var wanted = SearchText.Fragments(SearchText.Words(TypedName.Sought(typed))).ToList();
        return from entry in ByCity.Get(session.Roll, Sorted)
               where session.TakesPart(entry.Seat)
               where wanted.TrueForAll(either => either.Any(fragment => entry.Name.Contains(fragment, StringComparison.Ordinal)))
               select entry;
    }

    private static Entry[] Sorted(Roll roll) =>
    [
        .. roll.Seats.Values.Where(seat => seat.IsPresent)
            .Select(seat => new Entry(seat, SearchText.Of(seat.Called), SearchText.Of(seat.Name?.City ?? seat.Called)))
            .OrderBy(entry => entry.City + entry.Name, StringComparer.Ordinal),
    ];

    /// <summary>Name and city as <see cref="SearchText"/> compares them.</summary>
    private sealed record Entry(MeetingSeat Seat, string Name, string City);
}
