using System.Runtime.InteropServices;

namespace CalCities.Collab.Threads;

/// <summary>Who is in a thread and who is writing, counted and named once for all pages of a host.</summary>
internal sealed class PeopleHere
{
    /// <summary>What a tooltip holds.</summary>
    internal const int MostNamed = 20;

    /// <summary>Two writers are named, and the viewer may be a third.</summary>
    private const int WritersNamed = 3;

    /// <summary>What a phone's title bar has room for.</summary>
    private const int MostFaces = 4;

    private static readonly Memo<(ImmutableArray<PresenceSignal> Presence, ThreadQueries Queries), PeopleHere> Known = new();

    private readonly HashSet<MemberId> here;
    private readonly MemberId[] writers;
    private ImmutableDictionary<MemberId, string> names = ImmutableDictionary<MemberId, string>.Empty;

    private PeopleHere(ImmutableArray<PresenceSignal> passing, ThreadQueries queries)
    {
        here = [.. passing.Select(one => one.Member)];
        writers = [.. passing.Where(one => one.Kind is PresenceSignal.Writing).Select(one => one.Member)];
        NamesLoaded = Name(queries);
    }

    /// <summary>Completes when the names are known, or can't be had.</summary>
    public Task NamesLoaded { get; }

    /// <summary>Of those who are here, the first twenty.</summary>
    public string Names { get; private set; } = "";

    /// <summary>The few who are shown by their initials.</summary>
    public ImmutableArray<string> Faces { get; private set; } = [];

    /// <summary>The list is the same array for as long as nobody comes or goes.</summary>
    public static PeopleHere Of(ImmutableArray<PresenceSignal> passing, ThreadQueries queries) =>
        Known.Get(ImmutableCollectionsMarshal.AsArray(passing)!, (passing, queries), static key => new(key.Presence, key.Queries));

    /// <summary>The viewer is here, whether or not the others have heard of it.</summary>
    public int CountWith(MemberId viewer) => here.Count + (here.Contains(viewer) ? 0 : 1);

    public string WhoElseIsWriting(MemberId viewer)
    {
        var others = writers.Length - (writers.Contains(viewer) ? 1 : 0);
        if (others == 0)
            return "";
        if (others > 1)
            return FormattableString.Invariant($"{others} people are writing …");
        return NameOf(writers.First(writer => writer != viewer)) is { } name ? $"{name} is writing …" : "";
    }

    private string? NameOf(MemberId member) => names.GetValueOrDefault(member);

    private async Task Name(ThreadQueries queries)
    {
        MemberId[] first = [.. here.Take(MostNamed)];
        names = await queries.Names([.. writers.Take(WritersNamed), .. first]).ConfigureAwait(false);
        var sorted = new SortedSet<string>(first.Select(NameOf).OfType<string>(), StringComparer.Ordinal);
        var listed = string.Join("; ", sorted);
        Faces = [.. sorted.Take(MostFaces)];
        Names = here.Count > MostNamed ? $"{listed}; and more" : listed;
    }
}
