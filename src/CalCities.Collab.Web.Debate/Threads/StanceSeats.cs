using CalCities.Collab.Design.Seats;

namespace CalCities.Collab.Threads;

public static class StanceSeats
{
    /// <param name="members">How many could take a stance. Those who haven't get an empty seat.</param>
    public static SeatCount ToSeats(this StanceTally stances, int members = 0)
    {
        var support = new SeatGroup(SeatKind.Support, stances.Support, StanceWords.Name(Stance.For));
        var ifAmended = new SeatGroup(SeatKind.Amend, stances.IfAmended, StanceWords.Name(Stance.IfAmended));
        var oppose = new SeatGroup(SeatKind.Oppose, stances.Oppose, StanceWords.Name(Stance.Against));
        var silent = new SeatGroup(SeatKind.Empty, Math.Max(0, members - stances.Total), Label: "");

        var sides = string.Join(", ", new[] { support, ifAmended, oppose }.Select(Describe));
        var sentence = silent.Count == 0 ? $"{sides}." : FormattableString.Invariant($"{sides}, {silent.Count} without a stance.");
        return new SeatCount([support, ifAmended, silent, oppose], Figure: FormattableString.Invariant($"{stances.Total}"), sentence)
        {
            Caption = $"{Plural.Word(stances.Total, "has", "have")} a stance",
        };
    }

    /// <summary>A discussion's own chart. Its key has the empty seats too, and its figure is the majority, if there is one.</summary>
    /// <param name="majority">How many would support it with the best conditions. Zero if they are too few.</param>
    public static SeatCount ToSeatsWithMajority(this StanceTally stances, int members, int majority)
    {
        var seats = stances.ToSeats(members);
        seats = seats with { Groups = [.. seats.Groups.Select(WithLabel)] };
        if (majority == 0)
            return seats;
        return seats with { Majority = majority, Figure = FormattableString.Invariant($"{majority}"), Caption = "would support" };

        static SeatGroup WithLabel(SeatGroup group) =>
            group is { Kind: SeatKind.Empty, Count: > 0 } ? group with { Label = "Haven’t said" } : group;
    }

    /// <summary>The shape of a stance in a chart, on a button and beside a name.</summary>
    public static SeatKind ToSeat(this Stance stance) => stance switch
    {
        Stance.For => SeatKind.Support,
        Stance.IfAmended => SeatKind.Amend,
        Stance.Against => SeatKind.Oppose,
        _ => SeatKind.Empty,
    };

    private static string Describe(SeatGroup group) => FormattableString.Invariant($"{group.Count} {group.Label}");
}
