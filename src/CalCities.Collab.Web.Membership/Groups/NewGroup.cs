namespace CalCities.Collab.Groups;

/// <summary>The address of a group that staff create.</summary>
internal static class NewGroup
{
    /// <summary>
    /// The first free one. Some addresses carry rights ("board", "president"), or are waiting for a group of <see cref="League"/>: only
    /// that group gets its own.
    /// </summary>
    public static GroupId IdOf(string name, GroupKind kind, string draft, IEnumerable<GroupRow> known)
    {
        var taken = known.Select(row => row.Group).ToHashSet();
        if (League.Groups.FirstOrDefault(one => IsNamesake(name, kind, one.Name, one.Kind)) is { } own && !taken.Contains(own.Group))
            return own.Group;
        taken.UnionWith(League.Groups.Select(one => one.Group));
        var choices = Slug.Choices(name, draft);
        return new(choices.FirstOrDefault(IsFree) ?? choices[^1]);

        bool IsFree(string slug) => !taken.Contains(new(slug)) && slug != Appointer.NotRecorded.Value
            && new Appointer(slug) is { IsAcceptable: true, IsList: false };
    }

    /// <summary>Two such groups could not be told apart in any list.</summary>
    public static bool IsNamesake(string name, GroupKind kind, string otherName, GroupKind otherKind) =>
        kind == otherKind && SearchText.Of(name) == SearchText.Of(otherName);
}
