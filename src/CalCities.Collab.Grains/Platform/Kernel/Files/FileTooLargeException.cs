namespace CalCities.Collab.Kernel.Files;

/// <summary>A file is larger than its kind allows, and was not stored.</summary>
public sealed class FileTooLargeException(string message) : Exception(message);
