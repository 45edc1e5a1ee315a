using System.Globalization;

namespace CalCities.Collab.Live.Presses;

/// <summary>A press of a button, as presses.js sends it. It comes from the browser, so a decider checks all of it.</summary>
/// <param name="Id">Its command's id, which is the same at every try.</param>
/// <param name="Topic">The stream that it goes to.</param>
/// <param name="Body">An action, its subject and any values, with spaces between them, such as "agree post-p1 0".</param>
public sealed record Press(string Id, string Topic, string Body)
{
    /// <inheritdoc cref="PressKnowledge.Seen"/>
    public long Seen { get; init; }

    /// <inheritdoc cref="PressKnowledge.Earlier"/>
    public string[]? Earlier { get; init; }

    public string Action => Words[0];

    /// <summary>The id on the page of what it is about.</summary>
    public string Subject => Words.ElementAtOrDefault(1) ?? "";

    /// <summary>The 3 of "poll-3".</summary>
    public int SubjectNumber => Number(Subject.Split('-')[^1]);

    public string[] Values => [.. Words.Skip(2)];

    public PressKnowledge Knew => new(Seen, [.. Earlier ?? []]);

    private string[] Words => (Body ?? "").Split(' ');

    /// <summary>Anything but a number becomes -1, which the deciders refuse.</summary>
    public static int Number(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : -1;
}
