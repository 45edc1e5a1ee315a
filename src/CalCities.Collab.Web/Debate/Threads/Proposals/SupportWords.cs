using System.Diagnostics;

namespace CalCities.Collab.Threads;

internal static class SupportWords
{
    public static string Of(Support answer) => answer switch
    {
        Support.Can => "I can support this",
        Support.OnlyWithChange => "Only with a change",
        Support.Cannot => "I can’t",
        _ => throw new UnreachableException($"No words for {answer}."),
    };
}
