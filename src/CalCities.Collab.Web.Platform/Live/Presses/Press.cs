using System.Text.Json;

namespace CalCities.Collab.Live.Presses;

/// <summary>One command from the browser's queue (press-queue.js). Nothing in it is trusted: a decider checks all of it.</summary>
/// <param name="Id">The command's id, which is the same at every try.</param>
/// <param name="Stream">The stream that the command goes to.</param>
/// <param name="Kind">The command's <see cref="KindAttribute">kind</see>, such as "meetings.cast".</param>
/// <param name="Command">The command's fields, in the JSON of <see cref="Kinds"/>.</param>
public sealed record Press(string? Id, string? Stream, string? Kind, JsonElement Command)
{
    /// <summary>The part of the page that the press is about, such as "post-p1". Its refusal is shown there.</summary>
    public string? Subject { get; init; }

    /// <summary>How much of the stream the page had shown at the press (<see cref="PressKnowledge.Seen"/>).</summary>
    public long Seen { get; init; }

    /// <summary>The ids of this page's earlier presses on the same choice, which this press replaces.</summary>
    public string[]? Earlier { get; init; }

    /// <summary>The id of the press that this one undoes. If the earlier press was refused, the undo is not sent.</summary>
    public string? Undoes { get; init; }

    internal string[] ReplacedIds => Earlier ?? [];

    /// <summary>What the page knew at the press. A decider uses this so that a late press can't override a newer choice.</summary>
    public PressKnowledge KnownAtPress => new(Seen, [.. ReplacedIds]);

    /// <summary>Writes a command as the value of a button's data-press.</summary>
    public static string For(ICommand command) => For(Kinds.OfTheHub.NameOf(command), command);

    /// <summary>Writes a request that the page carries out by itself (<see cref="PressReceiver.HandleOnPage"/>).</summary>
    public static string For(string kind, object request) => $$"""{"kind":"{{kind}}","command":{{Kinds.Write(request)}}}""";

    /// <summary>Null if the kind is unknown, or the fields are not that kind's.</summary>
    public ICommand? ReadCommand()
    {
        var type = Kinds.OfTheHub.TypeOf<ICommand>(Kind ?? "");
        return type is null ? null : (ICommand?)Read(type);
    }

    /// <summary>Null if the press is of another kind, or its fields are not this request's.</summary>
    public TRequest? ReadRequest<TRequest>(string kind) where TRequest : class =>
        Kind == kind ? (TRequest?)Read(typeof(TRequest)) : null;

    private object? Read(Type type)
    {
        if (Command.ValueKind != JsonValueKind.Object)
            return null;
        try
        {
            var parsed = Command.Deserialize(type, Kinds.Json)!;

            // Deserializing accepts combined enum names, such as "No, Abstain". Writing such a value throws, so it ends up as null.
            _ = Kinds.Write(parsed);
            return parsed;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>A press that the hub has decided.</summary>
/// <param name="Refusal">Null if its command was recorded.</param>
public sealed record AnsweredPress(Press Press, ICommand Command, Refusal? Refusal);
