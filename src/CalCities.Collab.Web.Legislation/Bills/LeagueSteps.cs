using CalCities.Collab.Design;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Bills;

/// <summary>A bill's way through the league. Any step can be left out, so each says only what has happened.</summary>
public static class LeagueSteps
{
    /// <param name="discussions">Those that the viewer may read.</param>
    /// <param name="cities">How many have sent a letter that still applies.</param>
    public static TrackStep[] Of(PositionView position, int discussions, int cities)
    {
        var staff = position.Entries.LastOrDefault(word => word.Kind != PositionEntryKind.OfABody);
        return
        [
            Step("Staff", staff is null ? null : SaidByStaff(staff)),
            Step("Members", discussions == 0 ? null : Plural.Of(discussions, "discussion")),
            CommitteeStep(position),
            BoardStep(position),
            Step("Cities", cities == 0 ? null : $"{Plural.Of(cities, "city", "cities")} wrote"),
        ];
    }

    private static TrackStep BoardStep(PositionView position)
    {
        var word = position.InForce is { By: not null } decided
            ? decided
            : position.Entries.LastOrDefault(one => one is { By.Power: GroupPower.Decides, Standing: ResolutionStatus.Rejected });
        if (word is null)
            return Step("Board", happened: null);
        var name = word.By!.Group == GroupId.Board ? "Board" : word.By.Name;
        return word.Standing == ResolutionStatus.Adopted ? Step(name, Said(word)) : new(name, TrackMark.Ended, $"Failed: {Said(word)}");
    }

    private static TrackStep CommitteeStep(PositionView position)
    {
        var (advised, failed) = (With(ResolutionStatus.Adopted), With(ResolutionStatus.Rejected));
        if (advised.Length == 0 && failed.Length > 0)
            return new("Committee", TrackMark.Ended, $"Failed: {failed}");
        return Step("Committee", advised.Length == 0 ? null : $"Advised: {advised}");

        string With(ResolutionStatus standing) => string.Join("; ",
            position.OfCommittees.Where(word => word.Standing == standing).Select(Said).Distinct(StringComparer.Ordinal));
    }

    private static string SaidByStaff(PositionEntry word)
    {
        if (word.Kind == PositionEntryKind.Recommendation)
            return $"Advised: {Said(word)}";
        return word.RestsOnPolicy() ? $"Under policy: {Said(word)}" : Said(word);
    }

    private static TrackStep Step(string name, string? happened) =>
        happened is null ? new(name, TrackMark.Open) { Spoken = "nothing so far" } : new(name, TrackMark.Done, happened);

    private static string Said(PositionEntry word) => word.Words.Position is { } position ? MotionText.Of(position) : "No position";
}
