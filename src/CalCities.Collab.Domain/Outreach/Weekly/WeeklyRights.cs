namespace CalCities.Collab.Weekly;

/// <summary>Staff write the week's paragraph.</summary>
public sealed class WeeklyRights : IRights
{
    public static readonly Right Write = new("any", ActorKinds.Staff, WeeklyRefusals.OnlyStaff, "weekly.write-paragraph");

    public static ImmutableArray<Right> Rows { get; } = [Write];
}
