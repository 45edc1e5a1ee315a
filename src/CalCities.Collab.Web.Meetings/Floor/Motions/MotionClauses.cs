namespace CalCities.Collab.Meetings.Floor.Motions;

/// <param name="MarkBefore">The colon or semicolon that leads to it, with its space.</param>
internal readonly record struct Clause(string MarkBefore, string Words);

/// <summary>Sets a motion's conditions in lines, as a statute is set. No word changes.</summary>
internal static class MotionClauses
{
    private const string Colon = ": ", Semicolon = "; ";

    /// <summary>More lines than this would push the ballot off a phone's first screen.</summary>
    private const int MaxClauses = 4;

    /// <summary>The parts between semicolons. Empty if the words read better as a paragraph.</summary>
    /// <param name="afterPosition">What follows a motion's position, such as ": it is funded; it ends in 2030".</param>
    public static ImmutableArray<Clause> Split(string afterPosition)
    {
        if (!afterPosition.StartsWith(Colon, StringComparison.Ordinal))
            return [];

        var clauses = afterPosition[Colon.Length..].Split(Semicolon);
        if (clauses.Length is < 2 or > MaxClauses)
            return [];
        return [new(Colon, clauses[0]), .. clauses[1..].Select(words => new Clause(Semicolon, words))];
    }
}
