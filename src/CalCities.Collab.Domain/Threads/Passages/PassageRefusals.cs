using CalCities.Collab.Kernel;

namespace CalCities.Collab.Threads;

/// <summary>Why a post can't quote a passage of a bill.</summary>
public static class PassageRefusals
{
    public static readonly Refusal NotThisBillsText = new("NotThisBillsText",
        "The passage is not from a text that this thread’s bill has now. Remove it, or select it again in the bill’s text.");
    public static readonly Refusal BadPassage =
        new("BadPassage", $"A passage can have up to {Passage.MaxLength:N0} characters of the bill’s text. Select a shorter one.");
}
