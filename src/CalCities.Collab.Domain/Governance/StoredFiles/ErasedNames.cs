using System.Text.Json;
using System.Text.Json.Nodes;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.StoredFiles;

/// <summary>Takes the names of erased agenda files out of events before a reader gets them, since a name can be the leak itself.</summary>
public sealed class ErasedNames(StoredFilesView files)
{
    public const string StandIn = "An erased file";

    /// <summary>Only an <see cref="ItemFile"/> has this property.</summary>
    private const string Mark = "storedIn";

    /// <summary>A quick test of an event's JSON, which is false for nearly all.</summary>
    public static bool MayBeIn(string body) => body.Contains($"\"{Mark}\":", StringComparison.Ordinal);

    /// <summary>Works on an event's JSON, because events of meetings and dockets repeat an item's files at many depths.</summary>
    public string HideIn(string body)
    {
        if (files.Erased.IsEmpty || !MayBeIn(body))
            return body;
        var root = JsonNode.Parse(body)!;
        var erased = FilesIn(root).Where(IsErased).ToList();
        foreach (var file in erased)
            file["name"] = StandIn;
        return erased.Count == 0 ? body : root.ToJsonString(Kinds.Json);
    }

    private static IEnumerable<JsonObject> FilesIn(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(FilesIn),
        JsonObject file when file.ContainsKey(Mark) => [file],
        JsonObject fields => fields.SelectMany(field => FilesIn(field.Value)),
        _ => [],
    };

    private bool IsErased(JsonObject file) => files.Erased.Contains(file.Deserialize<ItemFile>(Kinds.Json)!.Key());
}
