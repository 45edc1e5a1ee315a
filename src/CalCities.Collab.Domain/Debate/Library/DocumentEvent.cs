using System.Text.Json.Serialization;

namespace CalCities.Collab.Library;

/// <summary>Everything that can have happened to a document. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record DocumentEvent
{
    /// <summary>Chapters and paragraphs count from 1. They are recorded as divided, so no later program numbers them otherwise.</summary>
    [Kind("library.edition-added.v1")]
    public sealed record EditionAdded(EditionHead Head, ImmutableArray<EditionChapter> Chapters) : DocumentEvent;

    /// <summary>A vote's change to a policy is new, or has a new state. The edition that it makes is a separate event.</summary>
    [Kind("library.change-noted.v1")]
    public sealed record ChangeNoted(BookChange Change) : DocumentEvent;
}

public enum Shelf
{
    Bylaws = 0,
    StandingPolicies = 1,
    EventPolicies = 2,
}

/// <summary>Number: its place among the document's editions, from 1.</summary>
public sealed record EditionHead(int Number, Shelf Shelf, string Title, DateOnly Adopted)
{
    /// <summary>The hub made it to follow a vote. Its date is that of the latest vote or edition that it holds.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRevision { get; init; }
}

/// <summary>Paragraphs are Markdown. The title is empty for what comes before the first heading.</summary>
public sealed record EditionChapter(string Title, ImmutableArray<string> Paragraphs)
{
    /// <summary>It stands before chapter 1 and has the number 0. Editions that were published without this count from their top.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsPreamble { get; init; }

    /// <summary>One for each paragraph of a policy book; null in other documents.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<PolicyLabel>? Policies { get; init; }

    public PolicyLabel LabelAt(int index) => Policies?[index] ?? PolicyLabel.None;

    /// <summary>The heading of the section that this paragraph begins, if it begins one.</summary>
    public string? HeadingAt(int index) =>
        LabelAt(index).Section is { Length: > 0 } section && (index == 0 || LabelAt(index - 1).Section != section) ? section : null;
}

/// <summary>A policy's number, which it keeps in every edition, and the title of its section, which can be empty.</summary>
public sealed record PolicyLabel(int Number, string Section)
{
    public static PolicyLabel None { get; } = new(0, "");

    /// <summary>Its section says what a committee covers, and takes no side.</summary>
    public bool IsScope() => Section.StartsWith("Scope of Responsibilit", StringComparison.OrdinalIgnoreCase);
}
