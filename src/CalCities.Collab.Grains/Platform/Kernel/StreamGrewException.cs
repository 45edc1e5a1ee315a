namespace CalCities.Collab.Kernel;

/// <summary>A stream may have events that its grain's activation lacks. The next call starts from the log.</summary>
[GenerateSerializer, Alias("kernel.stream-grew")]
internal sealed class StreamGrewException(string message) : Exception(message);
