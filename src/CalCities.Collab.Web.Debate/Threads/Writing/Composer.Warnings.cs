using System.Text.RegularExpressions;

namespace CalCities.Collab.Threads.Writing;

// The warnings that a writer must confirm, by pressing again, before her draft is posted.
public sealed partial class Composer
{
    /// <summary>Matches an @ and a capitalized name, such as "@Planner" or "@Mayor, Davis" (an office and its city).</summary>
    [GeneratedRegex(@"(?<=^|[\s(])@\p{Lu}[\p{L}-]{1,30}(,? \p{Lu}[\p{L}-]{1,30}){0,6}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex TypedMention { get; }

    /// <summary>All warnings about a draft as one text, or "" if there are none.</summary>
    private async Task<string> FindWarning(Draft draft)
    {
        var aboutEdit = WarningAboutOtherEdit(draft);
        var aboutName = await WarningAboutTypedName(draft);
        return $"{aboutEdit} {aboutName}".Trim();
    }

    /// <summary>
    /// Warns before replacing an edit that was made elsewhere. The warning names that edit's version, so that a further edit
    /// makes it a new warning.
    /// </summary>
    private string? WarningAboutOtherEdit(Draft draft)
    {
        // Replaces is how often the post had been edited when this draft began. Pages call the original text version 1.
        if (draft.Replaces is null || draft.Replaces == EditCount)
            return null;

        return $"You edited this post in another tab or on another device. Its version {EditCount + 1} is shown above. "
            + $"To replace that, press {Labels.Button} again.";
    }

    /// <summary>Warns about a name that was typed after an @ but not picked from the list, because nobody would be notified.</summary>
    private async Task<string?> WarningAboutTypedName(Draft draft)
    {
        var mentioned = await Mentioned(draft);
        var typedBeforeEdit = TypedNames(Editing?.Text?.Body ?? "", mentioned);
        var newName = TypedNames(draft.Text, mentioned).Except(typedBeforeEdit, StringComparer.Ordinal).FirstOrDefault();
        if (newName is null)
            return null;

        return $"“{newName}” won’t be told: they can’t read this discussion, or weren’t chosen from the list after @. "
            + $"To send it as it is, press {Labels.Button} again.";
    }

    /// <summary>The names after an @ that are not mentions. "@Ann Leeds" is returned even if Ann Lee is mentioned.</summary>
    private static IEnumerable<string> TypedNames(string text, Mention[] mentioned)
    {
        foreach (var person in mentioned)
        {
            var wholeMention = $@"@{Regex.Escape(person.Name)}(?![\p{{L}}-])";
            text = Regex.Replace(text, wholeMention, "", RegexOptions.None, Regex.InfiniteMatchTimeout);
        }

        return TypedMention.Matches(text).Select(match => match.Value);
    }
}
