namespace CalCities.Collab.Weekly;

/// <summary>Staff write the week's paragraph, and every member reads it.</summary>
public sealed class WeeklyRights : IRights
{
    public static readonly Right Write = new("any", ActorKinds.Staff, WeeklyRefusals.OnlyStaff, "weekly.write-paragraph");

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see weekly");

    public static ImmutableArray<Right> Rows { get; } = [Write, See];
}
