namespace CalCities.Collab.Settings;

/// <summary>What was found of one part of the setup, in sentences.</summary>
public sealed record Finding(string Part, Verdict Verdict, params IReadOnlyList<string> Lines);

/// <summary>From good to bad.</summary>
public enum Verdict
{
    Good = 0,

    /// <summary>The hub runs, and someone should know what it lacks.</summary>
    Check = 1,

    Problem = 2,
}
