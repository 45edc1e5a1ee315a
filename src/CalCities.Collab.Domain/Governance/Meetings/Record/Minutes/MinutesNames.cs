using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// How the action minutes name people: in full, and in a vote by their name alone, or by their city where cities vote or no name is known.
/// Where that would fit two of those who attended, both are named in full.
/// </summary>
internal sealed class MinutesNames
{
    private readonly Dictionary<MemberId, Byline> attended = [];
    private readonly Dictionary<string, string> shortened = new(StringComparer.Ordinal);
    private readonly HashSet<string> taken = new(StringComparer.Ordinal);
    private readonly IReadOnlyDictionary<MemberId, Byline> holders;
    private readonly bool isByCity;

    public MinutesNames(MeetingView view, IReadOnlyDictionary<MemberId, Byline> holders)
    {
        (this.holders, isByCity) = (holders, view.Session?.Roll.IsByCity == true);
        var arrivals = view.Proceedings.Select(step => step.Event).OfType<MeetingEvent.CheckedIn>().ToList();
        foreach (var arrival in arrivals)
            attended[arrival.Occupant] = arrival.Name;
        foreach (var alike in arrivals.GroupBy(arrival => Short(arrival.Name), StringComparer.Ordinal))
        {
            taken.Add(alike.Key);
            if (!isByCity && alike.Any(arrival => arrival.Occupant != alike.First().Occupant))
                continue;
            foreach (var arrival in alike)
                shortened[Full(arrival.Name)] = alike.Key;
        }
    }

    /// <summary>Whether a vote names somebody of a committee by their city.</summary>
    public bool UsesCities => !isByCity && attended.Values.Any(name => name is { Name: null, City: not null });

    /// <summary>"Mayor, Davis," as the subject of a sentence.</summary>
    public static string AsSubject(string name) => name.Contains(", ", StringComparison.Ordinal) && name[^1] != ')' ? $"{name}," : name;

    /// <summary>With commas, or with semicolons where a name has a comma of its own.</summary>
    public static string List(IReadOnlyCollection<string> names) =>
        string.Join(names.Any(name => name.Contains(',', StringComparison.Ordinal)) ? "; " : ", ", names);

    public string Full(MemberId member) => Find(member) is { } name ? Full(name) : member.Value;

    /// <summary>For sorting: a roll goes by cities.</summary>
    public string CityOf(MemberId member) => Find(member)?.City ?? "";

    /// <summary>Of someone as the roll called them.</summary>
    public string InVote(string called) => shortened.GetValueOrDefault(called, called);

    public string InVote(MemberId holder)
    {
        if (attended.TryGetValue(holder, out var came))
            return InVote(Full(came));
        return Find(holder) is { } name && (isByCity || !taken.Contains(Short(name))) ? Short(name) : Full(holder);
    }

    private Byline? Find(MemberId member) => attended.GetValueOrDefault(member) ?? holders.GetValueOrDefault(member);

    /// <inheritdoc cref="MeetingSeat.Called" />
    private string Full(Byline name) => isByCity && name.City is { } city ? $"{city} ({name.Name ?? name.Office})" : name.DisplayName;

    private string Short(Byline name) => (isByCity ? name.City : name.Name ?? name.City) ?? name.DisplayName;
}
