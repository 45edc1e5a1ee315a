using System.Diagnostics;

namespace CalCities.Collab.Threads;

/// <summary>A stance in words, with its sign where positions have one.</summary>
internal static class StanceWords
{
    public static string Of(Stance stance) => stance switch
    {
        Stance.None => "No stance",
        Stance.For => "▲ For",
        Stance.Against => "▼ Against",
        Stance.IfAmended => "◆ If amended",
        Stance.Question => "? Question",
        _ => throw new UnreachableException($"No words for {stance}."),
    };

    /// <summary>Without its sign, for a sentence.</summary>
    public static string Name(Stance stance) => stance == Stance.None ? Of(stance) : Of(stance)[2..];

    /// <summary>The chip's class in hub.css.</summary>
    public static string Chip(Stance stance) => stance switch
    {
        Stance.For => "chip green",
        Stance.Against => "chip red",
        Stance.IfAmended => "chip gold",
        _ => "chip",
    };
}
