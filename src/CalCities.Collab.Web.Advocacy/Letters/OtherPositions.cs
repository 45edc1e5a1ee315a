using CalCities.Collab.BillLists;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>A city has one position on a bill, so a letter waits while one of the city's lists says something else.</summary>
internal static class OtherPositions
{
    /// <summary>The lists that the city shares and that have the bill.</summary>
    public static IEnumerable<BillListId> ListsWith(CityLettersId id, IEnumerable<BillListRow> lists) =>
        from list in lists where list.Head.Sharing.City == id.City && list.Bills.Contains(id.Bill) select list.Head.Id;

    /// <summary>Null unless the list contradicts this position.</summary>
    public static string? Contradiction(BillListView? list, CityLettersId id, Position letter) =>
        list is { Head: { IsDeleted: false } head } && head.Sharing.City == id.City
        && list.Find(id.Bill)?.Position is { } listed && CityPosition.Differ(listed, letter)
            ? $"Our list “{head.Name}” says {MotionText.Of(listed)} on this bill, but this letter would say {MotionText.Of(letter)}."
            : null;

    /// <summary>Reads only the lists that this viewer has.</summary>
    public static async Task<Refusal?> Validate(
        CityLettersId id, Letter letter, Viewer? viewer, BillListQueries lists, LiveTopics topics, CancellationToken cancel)
    {
        foreach (var list in ListsWith(id, viewer is null ? [] : await lists.Of(viewer, cancel)))
        {
            if (Contradiction((await topics.Read(list, viewer, cancel)).View, id, letter.Words.Position!.Value) is { } words)
                return new("ListDiffers", $"{words} Change the list, or record our city’s own position and start a new letter.");
        }

        return null;
    }
}
