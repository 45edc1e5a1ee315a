using System.Diagnostics;

namespace CalCities.Collab.Threads;

/// <summary>A stance in the words of the league's positions, and an answer to a proposed motion.</summary>
public static class StanceWords
{
    /// <summary>With its sign.</summary>
    public static string Of(Stance stance) => stance switch
    {
        Stance.None => "No stance",
        Stance.For => "▲ Support",
        Stance.Against => "▼ Oppose",
        Stance.IfAmended => "◆ If amended",
        Stance.Question => "? Question",
        _ => throw new UnreachableException($"No words for {stance}."),
    };

    /// <summary>Without its sign, for a sentence.</summary>
    public static string Name(Stance stance) => stance == Stance.None ? Of(stance) : Of(stance)[2..];

    /// <summary>Never a stance's words: on a motion to oppose, they would mean the opposite.</summary>
    public static string Name(ProposalAnswer answer) => answer switch
    {
        ProposalAnswer.Can => "Yes",
        ProposalAnswer.OnlyWithChange => "Needs a change",
        _ => "No",
    };

    /// <summary>"Support 3, If amended 0, Oppose 2"</summary>
    public static string Counts(StanceTally tally) =>
        string.Join(", ", tally.Sides().Select(one => FormattableString.Invariant($"{Name(one.Side)} {one.People}")));

    /// <summary>The chip's class in hub.css.</summary>
    public static string Chip(Stance stance) => stance switch
    {
        Stance.For => "chip green",
        Stance.Against => "chip red",
        Stance.IfAmended => "chip gold",
        _ => "chip",
    };
}
