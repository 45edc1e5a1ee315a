using System.Text.Json;
using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.StoredFiles;
using Microsoft.AspNetCore.SignalR;

namespace CalCities.Collab.Api;

/// <summary>A <see cref="TopicMessage"/> as JSON: written once, and copied into the stream item of each who follows.</summary>
[JsonConverter(typeof(Copier))]
internal sealed class WrittenMessage(TopicMessage message)
{
    private static readonly JsonSerializerOptions AsSignalRWrites = new JsonHubProtocolOptions().PayloadSerializerOptions;

    private readonly byte[] json = JsonSerializer.SerializeToUtf8Bytes(message, AsSignalRWrites);

    /// <summary>Its event may name who appointed someone, which not everyone may know.</summary>
    public bool MayNameAppointer { get; } = message.Event is { } happened && SeenAppointers.MayBeIn(happened.Body.GetRawText());

    /// <summary>Its event may name an agenda's file, which may have been erased since.</summary>
    public bool MayNameFile { get; } = message.Event is { } told && ErasedNames.MayBeIn(told.Body.GetRawText());

    private sealed class Copier : JsonConverter<WrittenMessage>
    {
        public override WrittenMessage Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException("The hub only sends these.");

        public override void Write(Utf8JsonWriter writer, WrittenMessage value, JsonSerializerOptions options) =>
            writer.WriteRawValue(value.json, skipInputValidation: true);
    }
}
