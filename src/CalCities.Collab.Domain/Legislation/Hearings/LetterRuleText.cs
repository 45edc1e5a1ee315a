namespace CalCities.Collab.Hearings;

/// <summary>A committee's rule for letters in words.</summary>
public static class LetterRuleText
{
    /// <summary>One line for each part that staff can set.</summary>
    public static string InWords(this LetterRule rule)
    {
        var source = rule.Page.Length > 0 ? $"\nSource: {rule.Page}" : "";
        return $"Due: {rule}\nIts analysis lists: {rule.Lists.InWords()}{source}";
    }

    /// <summary>Which positions a committee's analysis names.</summary>
    public static string InWords(this ListedWords lists) => lists switch
    {
        ListedWords.Unsaid => "Its page does not say",
        ListedWords.PlainAlone => "Only support and oppose",
        ListedWords.OppositionToo => "Support and oppose; “Oppose unless amended” as opposition",
        ListedWords.Conditions => "Support, oppose and conditional positions",
        ListedWords.ConcernsToo => "Support, oppose, conditional positions and concerns",
        ListedWords.NoConditionalSupport => "Support and oppose; not “Support if amended” or concerns",
        _ => "Nobody’s position",
    };
}
