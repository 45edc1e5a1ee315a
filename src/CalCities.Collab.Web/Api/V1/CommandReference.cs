using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace CalCities.Collab.Api.V1;

/// <summary>Puts a family's commands into the API's description: a table at their address, and each body as a schema of its kind.</summary>
internal static class CommandReference
{
    public static async Task Describe<TFamily>(
        OpenApiOperation sending, OpenApiOperationTransformerContext context, CancellationToken cancel)
    {
        List<string> lines =
        [
            sending.Description!, "", "Each body has a schema named by its kind. A field that may be null is sent all the same.", "",
            "| kind | fields of its body | by a token |", "|---|---|---|",
        ];
        foreach (var (kind, type) in CommandShapes.Of<TFamily>())
        {
            var schema = CommandShapes.SchemaOf(type);
            schema.Description = (await context.GetOrCreateSchemaAsync(type, cancellationToken: cancel)).Description;
            context.Document!.AddComponent<IOpenApiSchema>(kind, schema);
            var fields = CommandShapes.FieldsOf(CommandShapes.ContractOf(type)).Select(InWords).DefaultIfEmpty("none");
            lines.Add($"| `{kind}` | {string.Join("; ", fields)} | {(RightsTable.OfTheDomain.TokensMaySend(kind) ? "yes" : "no")} |");
        }

        sending.Description = string.Join('\n', lines);
    }

    private static string InWords(JsonPropertyInfo field) =>
        $"`{field.Name}`: {CommandShapes.InWords(field.PropertyType)}"
        + (CommandShapes.MayBeNull(field) ? " or null" : "") + (field.IsRequired ? "" : ", optional");
}
