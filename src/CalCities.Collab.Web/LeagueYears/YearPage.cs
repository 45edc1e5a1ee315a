using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;
using static System.FormattableString;

namespace CalCities.Collab.LeagueYears;

/// <summary>A page about the year in its address, or else the present one.</summary>
public abstract class YearPage : StaticPage
{
    private int[] years = [];

    [Inject] internal YearReader Reader { get; set; } = null!;

    protected int Year { get; private set; }

    protected override bool IsThere => years.Contains(Year);

    protected IEnumerable<(string Text, string Href, bool IsCurrent)> YearTabs =>
        years.Select(year => (Invariant($"{year}"), Invariant($"{Http.Request.Path}?year={year}"), year == Year));

    protected override async Task Load()
    {
        years = await Reader.Years(Http.RequestAborted);
        Year = Number(Asked("year")) ?? years[0];
    }
}
