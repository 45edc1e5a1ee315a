using System.Text.Json.Nodes;

namespace CalCities.Collab.Groups;

/// <summary>
/// Shows an outsider "a caucus" as the appointer. That goes for open caucuses too: with the others named, the one that is left would be
/// known. An open roster still tells whom its caucus didn't appoint, so the President's appointees are then mixed in.
/// </summary>
public sealed class SeenAppointers
{
    /// <summary>The names that an appointer has in events.</summary>
    private static readonly string[] Properties = ["appointer", "by"];

    private readonly HashSet<string> unseen;
    private readonly Appointer standIn = Appointer.ACaucus;

    public SeenAppointers(Profile reader, IEnumerable<GroupRow> groups)
    {
        var caucuses = groups.Where(row => row.Kind == GroupKind.Caucus).ToList();
        unseen = [.. from row in caucuses where !SeatRights.MaySeeHidden(reader, row.Group) select row.Group.Value];
        if (unseen.Count == 0 || caucuses.TrueForAll(row => row.IsRosterPrivate) || GroupRights.MayAppoint(reader, Appointer.President))
            return;
        unseen.UnionWith([Appointer.President.Value, Appointer.AtLarge.Value]);
        standIn = Appointer.PresidentOrCaucus;
    }

    public static async Task<SeenAppointers> Read(Profile reader, GroupQueries groups) => new(reader, await groups.All(withEnded: true));

    /// <summary>A quick test of an event's JSON, which is false for nearly all.</summary>
    public static bool MayBeIn(string body) => Properties.Any(name => body.Contains($"\"{name}\":\"", StringComparison.Ordinal));

    /// <summary>A caucus is not hidden as the appointer of its own board.</summary>
    public Appointer? In(GroupId group, Appointer? by) =>
        by is { } known && known.Value != group.Value && unseen.Contains(known.Value) ? standIn : by;

    /// <summary>The same rows where none changes, so that a page's parts aren't drawn again.</summary>
    public ImmutableArray<RosterRow> In(GroupId group, ImmutableArray<RosterRow> rows) => rows.All(row => In(group, row.By) == row.By)
        ? rows
        : [.. rows.Select(row => row with { By = In(group, row.By) })];

    /// <summary>The caucuses' seats are added up, so that no vacancy tells whose the others are.</summary>
    public ImmutableSortedDictionary<string, int> In(GroupId group, IReadOnlyDictionary<string, int> allotments) => allotments
        .GroupBy(seats => In(group, new Appointer(seats.Key))!.Value.Value, seats => seats.Value, StringComparer.Ordinal)
        .ToImmutableSortedDictionary(seats => seats.Key, seats => seats.Sum(), StringComparer.Ordinal);

    /// <summary>An event's JSON. Rolls and their corrections repeat the appointer of each seat at many depths.</summary>
    public string InEvent(string body)
    {
        if (!MayBeIn(body))
            return body;
        var root = JsonNode.Parse(body)!;
        return Hide(root) ? root.ToJsonString(Kinds.Json) : body;
    }

    /// <summary>Only what names a person beside the appointer is changed, so a group's allotments stay whole.</summary>
    private bool Hide(JsonNode? node)
    {
        var isChanged = false;
        if (node is JsonArray items)
        {
            foreach (var item in items)
                isChanged |= Hide(item);
        }

        if (node is not JsonObject fields)
            return isChanged;
        foreach (var field in fields)
            isChanged |= Hide(field.Value);
        foreach (var name in Properties.Where(name => !fields.ContainsKey("seats") && IsUnseen(fields[name])))
            (fields[name], isChanged) = (standIn.Value, true);
        return isChanged;
    }

    private bool IsUnseen(JsonNode? node) => node is JsonValue value && value.TryGetValue<string>(out var slug) && unseen.Contains(slug);
}
