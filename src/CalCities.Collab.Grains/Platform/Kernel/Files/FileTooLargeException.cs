namespace CalCities.Collab.Kernel.Files;

/// <summary>A file is larger than its kind allows, and was not stored.</summary>
public sealed class FileTooLargeException : Exception
{
    public FileTooLargeException() { }
    public FileTooLargeException(string message) : base(message) { }
    public FileTooLargeException(string message, Exception innerException) : base(message, innerException) { }
}
