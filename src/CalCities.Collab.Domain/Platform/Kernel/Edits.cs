namespace CalCities.Collab.Kernel;

/// <summary>
/// An edit says what it replaces: the saved text that its writer saw. It never replaces another one without the writer being asked.
/// </summary>
public static class Edits
{
    public static readonly Refusal SavedMeanwhile = new("SavedMeanwhile",
        "Another version was saved while you were writing, so yours isn’t saved yet. Compare the two. Save again to replace it.");

    /// <summary>True if the edit would replace a text that its writer hasn't seen. White space doesn't count.</summary>
    /// <param name="replaces">Null, as a program may send it, replaces whatever is saved.</param>
    public static bool WouldOverwrite(string? replaces, string saved, string text) =>
        replaces is not null && !AreSame(replaces, saved) && !AreSame(text, saved);

    /// <summary>A setting as text, given the command that sets it. Empty for one that was never set.</summary>
    public static string TextOf(ICommand? setting) => setting is null ? "" : Kinds.Write(setting);

    public static bool AreSame(string one, string other) =>
        string.Equals(PlainText.Line(one), PlainText.Line(other), StringComparison.Ordinal);
}
