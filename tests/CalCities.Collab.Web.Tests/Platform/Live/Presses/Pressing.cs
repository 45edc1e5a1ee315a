using System.Text.Json;
using AngleSharp.Dom;

namespace CalCities.Collab.Live.Presses;

/// <summary>Makes presses as presses.js does.</summary>
internal static class Pressing
{
    /// <summary>The command that a button sends next.</summary>
    public static string JsonOf(IElement button)
    {
        var undo = button.GetAttribute("aria-pressed") == "true" ? button.GetAttribute("data-undo") : null;
        return undo ?? button.GetAttribute("data-press")!;
    }

    public static ICommand? CommandOf(IElement button) => Of(JsonOf(button)).ReadCommand();

    public static Press Of(string json, string? id = null)
    {
        var press = JsonSerializer.Deserialize<Press>(json, JsonSerializerOptions.Web)!;
        return press with { Id = id ?? Guid.NewGuid().ToString("N") };
    }

    public static AnsweredPress Answered(ICommand command, string id, Refusal? refusal = null, string? undoes = null) =>
        new(Of(Press.For(command), id) with { Undoes = undoes }, command, refusal);
}
