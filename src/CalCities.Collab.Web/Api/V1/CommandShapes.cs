using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Microsoft.OpenApi;

namespace CalCities.Collab.Api.V1;

/// <summary>What commands look like in JSON, from the very contracts that they are read by.</summary>
internal static class CommandShapes
{
    private static readonly JsonSerializerOptions Json = new(Kinds.Json) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    /// <summary>The commands of a family by their kinds, in the alphabet's order.</summary>
    public static IEnumerable<(string Kind, Type Type)> Of<TFamily>() =>
        typeof(TFamily).GetNestedTypes().Where(type => type.IsAssignableTo(typeof(TFamily)) && !type.IsAbstract)
            .Select(type => (Kind: KindAttribute.Of(type)!, type))
            .OrderBy(command => command.Kind, StringComparer.Ordinal);

    public static JsonTypeInfo ContractOf(Type type) => Json.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);

    /// <summary>What is read: not what a record works out from its parts.</summary>
    public static IEnumerable<JsonPropertyInfo> FieldsOf(JsonTypeInfo contract) =>
        contract.Properties.Where(one => one.Set is not null || one.AssociatedParameter is not null);

    public static bool MayBeNull(JsonPropertyInfo field) => field.AssociatedParameter?.IsNullable ?? field.IsSetNullable;

    public static OpenApiSchema SchemaOf(Type type) => SchemaOf(type, mayBeNull: false, around: []);

    /// <summary>Around: the types that it stands in. A command may hold one of its own kind, such as what its sender was shown.</summary>
    private static OpenApiSchema SchemaOf(Type type, bool mayBeNull, Type[] around)
    {
        var contract = ContractOf(type);
        OpenApiSchema schema = contract.Kind switch
        {
            _ when around.Contains(type) => new() { Type = JsonSchemaType.Object, Description = "Has the fields of what it stands in." },
            JsonTypeInfoKind.Object => new()
            {
                Type = JsonSchemaType.Object,
                Properties = FieldsOf(contract).ToDictionary(
                    one => one.Name, IOpenApiSchema (one) => Within(one.PropertyType, MayBeNull(one)), StringComparer.Ordinal),
                Required = FieldsOf(contract).Where(one => one.IsRequired).Select(one => one.Name).ToHashSet(StringComparer.Ordinal),
                AdditionalPropertiesAllowed = false,
            },
            JsonTypeInfoKind.Enumerable => new() { Type = JsonSchemaType.Array, Items = Within(contract.ElementType!, false) },
            JsonTypeInfoKind.Dictionary => new() { Type = JsonSchemaType.Object },
            _ => new() { Type = ValueOf(contract.Type).Type, Format = ValueOf(contract.Type).Format },
        };
        if (contract.Type.IsEnum)
            schema.Enum = [.. Enum.GetNames(contract.Type).Select(JsonNode (name) => name)];
        if (mayBeNull)
        {
            schema.Type |= JsonSchemaType.Null;
            schema.Enum?.Add(JsonNullSentinel.JsonNull);
        }

        return schema;

        OpenApiSchema Within(Type part, bool orNull) => SchemaOf(part, orNull, [.. around, type]);
    }

    /// <summary>"a whole number", "a list".</summary>
    public static string InWords(Type type) => ContractOf(type) switch
    {
        { Kind: JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary } => "an object",
        { Kind: JsonTypeInfoKind.Enumerable } => "a list",
        { Type: { IsEnum: true } choice } => $"one of {string.Join(", ", Enum.GetNames(choice))}",
        { Type: var plain } => ValueOf(plain).Words,
    };

    private static (JsonSchemaType Type, string? Format, string Words) ValueOf(Type type) => type.Name switch
    {
        nameof(Boolean) => (JsonSchemaType.Boolean, null, "true or false"),
        nameof(Int32) or nameof(Int64) => (JsonSchemaType.Integer, null, "a whole number"),
        nameof(JsonElement) => (JsonSchemaType.Object, null, "an object"),
        nameof(DateOnly) => (JsonSchemaType.String, "date", "a day such as 2026-03-04"),
        nameof(DateTimeOffset) => (JsonSchemaType.String, "date-time", "a time such as 2026-03-04T17:00:00-08:00"),
        nameof(DateTime) => (JsonSchemaType.String, null, "a time such as 2026-03-04T17:00:00"),
        _ => (JsonSchemaType.String, null, "a string"),
    };
}
