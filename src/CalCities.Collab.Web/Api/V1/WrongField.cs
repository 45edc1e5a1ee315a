using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace CalCities.Collab.Api.V1;

/// <summary>Where a request that could not be read is wrong ("body.quote.start"), and what would work there. It refuses nothing.</summary>
internal sealed record WrongField(string Field, string Sentence)
{
    /// <summary>Of a name that the sender made up, no more is repeated.</summary>
    private const int MaxName = 60;

    /// <summary>The first wrong field of what was sent as a command of this family; null where no one field is to blame.</summary>
    public static WrongField? InCommand<TFamily>(JsonElement sent)
    {
        try
        {
            if (sent.ValueKind != JsonValueKind.Object)
                return null;
            if (In(sent, typeof(CommandRequest), "") is { } wrong)
                return wrong;
            var kinds = CommandShapes.Of<TFamily>().Select(command => command.Kind);
            return Kinds.OfTheHub.TypeOf<TFamily>(Member("kind").GetString()!) is { } type
                ? In(Member("body"), type, "body")
                : Said("kind", $"must be one of {string.Join(", ", kinds)}");
        }
        catch (InvalidOperationException) // A name with half a character in it can't even be repeated.
        {
            return null;
        }

        JsonElement Member(string name) => sent.EnumerateObject().First(member => Same(member.Name, name)).Value;
    }

    /// <summary>The part of an address's query that the framework could not read; null where it read all.</summary>
    public static WrongField? InQuery(EndpointFilterInvocationContext asked)
    {
        var http = asked.HttpContext;
        if (http.Response.StatusCode != StatusCodes.Status400BadRequest)
            return null;
        var unread = http.GetEndpoint()!.Metadata.GetRequiredMetadata<MethodInfo>().GetParameters()
            .FirstOrDefault(part => http.Request.Query.ContainsKey(part.Name!) && asked.Arguments[part.Position] is null);
        return unread is null ? null : NoSuch(unread.ParameterType, unread.Name!);
    }

    public static WrongField Said(string field, string what) => new(field, $"\"{field}\" {what}.");

    private static WrongField? In(JsonElement value, Type type, string path) => (CommandShapes.ContractOf(type), value.ValueKind) switch
    {
        ({ Kind: JsonTypeInfoKind.Object } contract, JsonValueKind.Object) => InObject(value, contract, path),
        ({ Kind: JsonTypeInfoKind.Enumerable, ElementType: { } item }, JsonValueKind.Array) => value.EnumerateArray()
            .Select((one, place) => In(one, item, FormattableString.Invariant($"{path}[{place}]"))).OfType<WrongField>().FirstOrDefault(),
        _ => CanRead(value, type) ? null : NoSuch(type, path),
    };

    private static WrongField? InObject(JsonElement value, JsonTypeInfo contract, string path)
    {
        var fields = CommandShapes.FieldsOf(contract).ToList();
        HashSet<JsonPropertyInfo> given = [];
        foreach (var member in value.EnumerateObject())
        {
            if (fields.Find(one => Same(one.Name, member.Name)) is not { } known)
            {
                var names = string.Join(", ", fields.Select(one => one.Name).DefaultIfEmpty("none"));
                return Said(Below(string.Concat(member.Name.EnumerateRunes().Take(MaxName))), $"is no field here. The fields: {names}");
            }

            if (!given.Add(known))
                return Said(Below(known.Name), "is there twice. Send it once");
            var isLeftEmpty = member.Value.ValueKind == JsonValueKind.Null && CommandShapes.MayBeNull(known);
            if (!isLeftEmpty && In(member.Value, known.PropertyType, Below(known.Name)) is { } wrong)
                return wrong;
        }

        if (fields.Find(one => one.IsRequired && !given.Contains(one)) is not { } missing)
            return null;
        var orNull = CommandShapes.MayBeNull(missing) ? " or null" : "";
        return Said(Below(missing.Name), $"is missing. Send {CommandShapes.InWords(missing.PropertyType)}{orNull}");

        string Below(string name) => path.Length == 0 ? name : $"{path}.{name}";
    }

    private static bool CanRead(JsonElement value, Type type)
    {
        try
        {
            return type == typeof(JsonElement) || value.Deserialize(type, Kinds.Json) is not null;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static WrongField NoSuch(Type type, string path) => Said(path, $"must be {CommandShapes.InWords(type)}");

    private static bool Same(string name, string other) => string.Equals(name, other, StringComparison.OrdinalIgnoreCase);
}
