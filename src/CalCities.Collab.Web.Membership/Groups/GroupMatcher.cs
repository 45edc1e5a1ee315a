namespace CalCities.Collab.Groups;

/// <summary>The group that a typed name means: by its address in the hub, or its name with or without its kind after it.</summary>
public sealed class GroupMatcher(ImmutableArray<GroupRow> groups)
{
    // Only its own kind may follow a name: "Public Works Committee" is not the department of that name.
    private readonly Matcher<GroupRow> matcher = new(TypedName.Words,
        groups.Select(one => (one.Name, one)),
        groups.SelectMany(one => KindsOf(one.Kind).Select(kind => ($"{one.Name} {kind}", one))),
        groups.Select(one => (one.Group.Value, one)));

    public IReadOnlyDictionary<string, GroupRow> BySlug { get; } =
        groups.ToDictionary(one => one.Group.Value, StringComparer.Ordinal);

    public GroupRow? Sure(string typed) => BySlug.GetValueOrDefault(typed) ?? matcher.Sure(typed);

    public ImmutableArray<GroupRow> Near(string typed) => matcher.Near(typed);

    private static string[] KindsOf(GroupKind kind) => kind switch
    {
        GroupKind.PolicyCommittee => ["committee", "policy committee"],
        GroupKind.Board => ["of directors"],
        _ => GroupWords.Of(kind) is { } word ? [word] : [],
    };
}
