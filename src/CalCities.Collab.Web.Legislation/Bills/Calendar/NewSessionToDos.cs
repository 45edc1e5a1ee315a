using System.Globalization;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Bills.Calendar;

/// <summary>Tells league staff what still rests on the session that has ended.</summary>
internal sealed class NewSessionToDos(BillQueries bills, TimeProvider clock) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (viewer.Profile.Duty != Duty.Staff)
            yield break;
        var year = California.FirstYearOfSessionOn(California.Day(clock.GetUtcNow()));
        var years = FormattableString.Invariant($"{year}{year + 1}");
        var session = LegislatorWords.Session(years);
        var known = await page.List(BillQueries.Topic, "sessions",
            async cancel => (await bills.Sessions(cancel)).ToList(), (_, all) => all);
        var legislature = (await page.View(LegislatureId.California))?.Lookup();
        if (IsOld(known?.FirstOrDefault()))
            yield return Due("extract", $"The bills of {session}", "An admin imports the new session’s extract", "/admin/imports");
        if (IsOld(legislature?.LatestSession))
            yield return Due("legislators", $"The legislators of {session}", "They come with the extract", "/admin/legislators");
        if (legislature?.StandingCommittees.Any(committee => committee.IsUnconfirmed || IsOld(committee.Years)) is true)
        {
            yield return Due("committees", $"The Legislature’s committees of {session}", "Import or confirm their members",
                "/admin/legislators/committees");
        }

        foreach (var group in League.Groups.Where(group => group.Kind == GroupKind.PolicyCommittee))
        {
            if (await page.View(group.Group) is { Next: null, End: null, Term: { } term } && BeganBefore(term, year - 1))
            {
                yield return Due("term", "The policy committees’ new term", $"{group.Name} is still in {term}", $"/groups/{group.Group}");
                yield break;
            }
        }

        bool IsOld(string? other) => other is not null && string.CompareOrdinal(other, years) < 0;

        ToDo Due(string what, string title, string details, string address) =>
            new($"session/{years}/{what}", title, details, "Open", address);
    }

    /// <summary>Terms are named like "2026–27".</summary>
    private static bool BeganBefore(string term, int year) =>
        term.Length >= 4 && int.TryParse(term.AsSpan(0, 4), NumberStyles.None, CultureInfo.InvariantCulture, out var first) && first < year;
}
