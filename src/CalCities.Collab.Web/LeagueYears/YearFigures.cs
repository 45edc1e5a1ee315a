using CalCities.Collab.Front;

namespace CalCities.Collab.LeagueYears;

/// <summary>The bills on which the league took a side and that met their fate in the year, and every city by name.</summary>
public sealed record YearFigures(int Year, ImmutableArray<PublicBill> Bills, ImmutableArray<CityYear> Cities)
{
    public int Wins => Bills.Count(bill => bill.IsWin is true);

    public int Losses => Bills.Count(bill => bill.IsWin is false);

    /// <summary>"12 wins, 3 losses"</summary>
    public string Record => $"{Plural.Of(Wins, "win")}, {Plural.Of(Losses, "loss", "losses")}";

    public static string ResultOf(PublicBill bill) => bill.IsWin switch
    {
        true => "Win",
        false => "Loss",
        null => "With the Governor",
    };
}
