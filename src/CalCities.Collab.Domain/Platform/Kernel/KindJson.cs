using System.Text.Json;
using System.Text.Json.Serialization;

namespace CalCities.Collab.Kernel;

/// <summary>A member of a closed family inside an event or a command, written as {"kind": …, "body": …}.</summary>
public sealed class KindJson<TFamily> : JsonConverter<TFamily> where TFamily : class
{
    public override TFamily Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var nested = JsonSerializer.Deserialize<Nested>(ref reader, Kinds.Json)!;
        return Kinds.OfTheHub.Read<TFamily>(nested.Kind, nested.Body.GetRawText());
    }

    public override void Write(Utf8JsonWriter writer, TFamily value, JsonSerializerOptions options)
    {
        writer.WriteStartObject();
        writer.WriteString("kind", Kinds.OfTheHub.NameOf(value));
        writer.WritePropertyName("body");
        writer.WriteRawValue(Kinds.Write(value));
        writer.WriteEndObject();
    }

    private sealed record Nested(string Kind, JsonElement Body);
}
