using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>Everything that can be asked of a document.</summary>
[GenerateSerializer, Alias("library.command")]
public abstract record DocumentCommand : ICommand
{
    private DocumentCommand() { }

    /// <summary>Text: the whole document, which <see cref="Outline"/> numbers.</summary>
    [GenerateSerializer, Immutable, Alias("library.add-edition")]
    public sealed record AddEdition(EditionHead Head, string Text) : DocumentCommand;
}
