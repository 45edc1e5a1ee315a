namespace CalCities.Collab.Voting;

/// <summary>A count in sentences, the same on a page and on the command line.</summary>
public static class StageWords
{
    public static string Of(CountStage stage, Contest contest, Func<int, string> nameOf)
    {
        var step = stage switch
        {
            { Kind: StageKind.First } => contest.IsRanked ? "The first choices are counted." : "The votes are counted.",
            { Kind: StageKind.Surplus } => $"The surplus of {Names(stage.From, nameOf)} goes to the next choices on those ballots.",
            { From.Length: 1 } => $"{Names(stage.From, nameOf)} is last and is excluded. Those ballots go to their next choices.",
            _ => $"{Names(stage.From, nameOf)} are last and are excluded. Those ballots go to their next choices.",
        };
        return stage.Elected.IsEmpty ? step : $"{step} Elected: {Names(stage.Elected, nameOf)}.";
    }

    public static string Of(Tie tie, Func<int, string> nameOf) =>
        $"{Names(tie.Among, nameOf)} are tied. The name that is drawn " + tie.For switch
        {
            LotFor.Election => "is elected.",
            LotFor.Runoff => "goes on to the runoff.",
            LotFor.Exclusion => "is excluded.",
            _ => "has their surplus transferred first.",
        };

    /// <summary>Semicolons part them, since a name such as "Mayor, Davis" has a comma.</summary>
    public static string Names(IEnumerable<int> candidates, Func<int, string> nameOf) => candidates.Select(nameOf).ToArray() switch
    {
        [var first, var second] => $"{first} and {second}",
        var names => string.Join("; ", names),
    };
}
