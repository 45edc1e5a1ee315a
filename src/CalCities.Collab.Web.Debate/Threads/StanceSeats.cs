using CalCities.Collab.Design.Seats;

namespace CalCities.Collab.Threads;

public static class StanceSeats
{
    public static SeatCount ToSeats(this StanceTally stances)
    {
        ImmutableArray<SeatGroup> groups =
        [
            new(SeatKind.Support, stances.Support, StanceWords.Name(Stance.For)),
            new(SeatKind.Amend, stances.IfAmended, StanceWords.Name(Stance.IfAmended)),
            new(SeatKind.Oppose, stances.Oppose, StanceWords.Name(Stance.Against)),
        ];

        var sentence = string.Join(", ", groups.Select(group => FormattableString.Invariant($"{group.Count} {group.Label}")));
        return new SeatCount(groups, Figure: FormattableString.Invariant($"{stances.Total}"), $"{sentence}.")
        {
            Caption = $"{Plural.Word(stances.Total, "has", "have")} a stance",
        };
    }
}
