namespace CalCities.Collab.CommonNames;

/// <summary>Staff's changes, laid over the <see cref="StartingNames"/>. It holds none of those, so an upgrade can improve them.</summary>
/// <param name="Written">What staff added or reworded.</param>
public sealed record CommonNameList(ImmutableDictionary<CommonNameId, CommonName> Written, ImmutableHashSet<CommonNameId> RemovedIds)
    : IView<CommonNameList, CommonNameEvent>
{
    public static CommonNameList Unchanged { get; } = new([], []);

    public static CommonNameList Blank(StreamId stream) => Unchanged;

    public static CommonNameList Fold(CommonNameList view, Recorded<CommonNameEvent> recorded) => view.After(recorded.Event);

    public CommonNameList After(CommonNameEvent happened) => happened switch
    {
        CommonNameEvent.Added e => this with { Written = Written.SetItem(e.Id, new(e.Name, e.Meanings) { Id = e.Id }) },
        CommonNameEvent.Changed e => this with { Written = Written.SetItem(e.Id, new(e.Name, e.Meanings) { Id = e.Id }) },
        CommonNameEvent.Removed e => this with { RemovedIds = RemovedIds.Add(e.Id) },
        CommonNameEvent.Restored e => this with { RemovedIds = RemovedIds.Remove(e.Id) },
    };

    /// <summary>An entry, also if it is removed.</summary>
    public CommonName? Find(CommonNameId id) => Written.GetValueOrDefault(id) ?? StartingNames.ById.GetValueOrDefault(id);

    /// <summary>What searches use, in alphabetical order. If an upgrade brings a name that staff have already, theirs is kept.</summary>
    public ImmutableArray<CommonName> InUse() =>
        Sorted(Entries().Where(name => !RemovedIds.Contains(name.Id)).DistinctBy(name => name.Key, StringComparer.Ordinal));

    public ImmutableArray<CommonName> Removed() => Sorted(Entries().Where(name => RemovedIds.Contains(name.Id)));

    private IEnumerable<CommonName> Entries() =>
        Written.Values.Concat(StartingNames.ById.Values.Where(name => !Written.ContainsKey(name.Id)));

    private static ImmutableArray<CommonName> Sorted(IEnumerable<CommonName> names) =>
        [.. names.OrderBy(name => SearchText.Of(name.Name), StringComparer.Ordinal).ThenBy(name => name.Id.Value, StringComparer.Ordinal)];
}

/// <summary>Every member may read the list.</summary>
public sealed class CommonNameVisibility : IVisibility<CommonNameList, CommonNameEvent>
{
    public static CommonNameList? For(Viewer viewer, CommonNameList view) =>
        CommonNameRights.See.Allows(Relations.Of(viewer.Profile) | ActorKinds.OtherMember) ? view : null;

    public static Recorded<CommonNameEvent>? For(Viewer viewer, CommonNameList view, Recorded<CommonNameEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
