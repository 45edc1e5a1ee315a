using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace CalCities.Collab.Library;

/// <summary>Everything that can have happened to a document. Kinds are added, never changed: the log keeps them for ever.</summary>
[GenerateSerializer, Alias("library.event")]
public abstract record DocumentEvent
{
    private DocumentEvent() { }

    /// <summary>Chapters and paragraphs count from 1. They are recorded as divided, so no later program numbers them otherwise.</summary>
    [GenerateSerializer, Immutable, Alias("library.edition-added.v1")]
    public sealed record EditionAdded(EditionHead Head, ImmutableArray<EditionChapter> Chapters) : DocumentEvent;
}

[GenerateSerializer, Alias("library.shelf")]
public enum Shelf
{
    Bylaws = 0,
    StandingPolicies = 1,
    EventPolicies = 2,
}

/// <summary>Number: its place among the document's editions, from 1.</summary>
[GenerateSerializer, Immutable, Alias("library.edition-head")]
public sealed record EditionHead(int Number, Shelf Shelf, string Title, DateOnly Adopted);

/// <summary>Paragraphs are Markdown. The title is empty for what comes before the first heading.</summary>
[GenerateSerializer, Immutable, Alias("library.chapter")]
public sealed record EditionChapter(string Title, ImmutableArray<string> Paragraphs)
{
    /// <summary>It stands before chapter 1 and has the number 0. Editions that were published without this count from their top.</summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsPreamble { get; init; }
}
