using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Referrals;

/// <summary>A view as plain text: "Latino Caucus", "If amended", "By an adopted motion", and the motion's words with the reasons.</summary>
public sealed record ViewInWords(string Group, string Stance, string Source, string Reasons);

/// <summary>Views and their outcomes in the words that pages and notices share.</summary>
public static class ViewWords
{
    /// <summary>"East Bay Division": a name alone doesn't say what kind of group speaks.</summary>
    public static string NameOf(string name, GroupKind kind) =>
        kind is GroupKind.Division or GroupKind.Department or GroupKind.Caucus && !name.Contains($"{kind}", StringComparison.Ordinal)
            ? $"{name} {kind}"
            : name;

    public static string Of(ViewStance stance) => stance switch
    {
        ViewStance.For => "Support",
        ViewStance.IfAmended => "If amended",
        ViewStance.Against => "Oppose",
        _ => throw new UnreachableException($"No words for {stance}."),
    };

    public static string SourceOf(SentView sent) => sent.AdoptedBy switch
    {
        null => "By its officers",
        { IsFromPaper: true } => $"By an adopted motion, {DecisionWords.FromPaper}",
        _ => "By an adopted motion",
    };

    public static string TextOf(SentView sent) => sent.AdoptedBy is { } motion ? $"“{motion.Text}” {sent.Reasons}".TrimEnd() : sent.Reasons;

    /// <summary>"Environmental Quality recommends “Oppose”".</summary>
    public static string Of(BodyDecision decision) => decision switch
    {
        { IsAdopted: false } => $"{decision.Name} voted down a motion to recommend “{Asked(decision)}”",
        { IsFinal: true } => $"The {decision.Name} took the position “{Asked(decision)}”",
        _ => $"{decision.Name} recommends “{Asked(decision)}”",
    };

    private static string Asked(BodyDecision decision) => decision.Words.InWords().TrimEnd('.');
}
