using CalCities.Collab.Voting;

namespace CalCities.Collab.Library;

/// <summary>What a motion that is being written does to the policy book. The new wording is the motion's own text.</summary>
public sealed class PolicyDraft
{
    /// <summary>Null if it leaves the book alone.</summary>
    public PolicyAction? Action { get; private set; }

    /// <summary>Null until a policy, or a place for a new one, is chosen.</summary>
    public PolicyChange? Change { get; private set; }

    public bool HasText => Action != PolicyAction.Repeal;

    public static Passage? Find(ImmutableArray<Edition> books, PolicyChange change) =>
        books.FirstOrDefault(book => book.Document == change.Book)?.Passages.FirstOrDefault(one => one.Label.Number == change.Number);

    public void Fill(PolicyChange? change) => (Action, Change) = (change?.Action, change);

    /// <summary>The chosen policy is kept between amending and repealing it.</summary>
    public void Choose(PolicyAction? action)
    {
        var keepsPolicy = action is PolicyAction.Amend or PolicyAction.Repeal && Change is { Action: not PolicyAction.Add };
        (Action, Change) = (action, keepsPolicy ? Change! with { Action = action!.Value } : null);
    }

    public void ForgetPolicy() => Change = null;

    public MotionWords? WordsWith(string text) =>
        Change is null ? null : new(null, "", HasText ? PolicyChange.CleanText(text) : "") { Policy = Change };

    /// <summary>What is missing, and whether that is about the text rather than the choice; null if it can be sent.</summary>
    public (string Sentence, bool IsAboutText)? Fault(string text)
    {
        if (Action is null)
            return null;
        if (WordsWith(text) is not { } words)
            return (Action == PolicyAction.Add ? "Choose where the new policy goes." : "Find the policy below, and choose it.", false);
        if (Change!.Was.Length > PolicyChange.MaxLength)
            return ("This policy is too long for one motion. Ask league staff to split it in a new edition.", false);
        if (HasText && !PlainText.Fits(words.Text, PolicyChange.MaxLength))
            return (FormattableString.Invariant($"Write the policy, in up to {PolicyChange.MaxLength:N0} characters."), true);
        return words.Text == PolicyChange.CleanText(Change.Was) ? ("The policy already reads that way. Edit its wording.", true) : null;
    }
}
