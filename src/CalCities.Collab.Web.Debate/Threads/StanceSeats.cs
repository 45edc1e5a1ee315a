using CalCities.Collab.Design.Seats;

namespace CalCities.Collab.Threads;

public static class StanceSeats
{
    /// <param name="people">How many could take a stance, if that is known. Those who haven't get an empty seat.</param>
    public static SeatCount ToSeats(this StanceTally stances, int people = 0)
    {
        var support = new SeatGroup(SeatKind.Support, stances.Support, StanceWords.Name(Stance.For));
        var ifAmended = new SeatGroup(SeatKind.Amend, stances.IfAmended, StanceWords.Name(Stance.IfAmended));
        var silent = new SeatGroup(SeatKind.Empty, people - stances.Total, "haven’t said");
        var oppose = new SeatGroup(SeatKind.Oppose, stances.Oppose, StanceWords.Name(Stance.Against));
        ImmutableArray<SeatGroup> groups = silent.Count > 0 ? [support, ifAmended, silent, oppose] : [support, ifAmended, oppose];

        var sentence = string.Join(", ", groups.Select(group => FormattableString.Invariant($"{group.Count} {group.Label}")));
        return new SeatCount(groups, Figure: FormattableString.Invariant($"{stances.Total}"), $"{sentence}.")
        {
            Caption = $"{Plural.Word(stances.Total, "has", "have")} a stance",
        };
    }
}
