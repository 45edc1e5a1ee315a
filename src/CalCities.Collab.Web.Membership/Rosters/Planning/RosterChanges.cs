using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A plan in words, each person and seat by name. What anyone loses, and who gets rights, is said apart.</summary>
public sealed record RosterChanges(
    ImmutableArray<string> Counts, ImmutableArray<string> Lost, ImmutableArray<string> Rights,
    ImmutableArray<string> People, ImmutableArray<string> Seats)
{
    public static RosterChanges None { get; } = new([], [], [], [], []);

    /// <summary>For each group whose seats change: how many are then filled, and its quorum.</summary>
    public ImmutableArray<string> Quorums { get; init; } = [];

    /// <summary>The seats that people keep although their office or city changes; those with a reason for doubt come first.</summary>
    public ImmutableArray<SeatToReview> ToReview { get; init; } = [];

    internal static RosterChanges Of(RosterPlan plan, RosterKnown known, Func<MemberId, string> nameOf)
    {
        string Place(SeatChange seat) => $"{known.Views[seat.Group].Name}{(seat.Term is null ? "" : $" ({seat.Term})")}";
        string Held(SeatState seat) => RosterWords.Of(seat.Role)
            + (seat.For is null ? "" : $" for {nameOf(new(seat.For))}")
            + (seat.By is null ? "" : $", {Appointed(seat.By)}");
        string Appointed(string by) => by == Appointer.NotRecorded.Value ? "appointer not recorded" : $"appointed by {known.NameOf(by)}";

        return new(
            [.. CountsOf(plan).Where(count => count.Number > 0).Select(count => $"{count.Number:N0} {count.Words}")],
            [
                .. plan.People.SelectMany(change => LossesOf(change, known).Select(loss => $"{change.Before!.DisplayName} {loss}.")),
                .. from seat in plan.Seats
                   let loss = LossOf(seat)
                   where loss is not null
                   select $"{nameOf(seat.Member)} {loss} {Place(seat)}.",
            ],
            [.. plan.People.SelectMany(change => GainsOf(change).Select(gain => $"{change.After.DisplayName} {gain}."))],
            [.. plan.People.Select(change => $"{change.After.DisplayName}: {string.Join("; ", DifferencesOf(change, known))}")],
            [
                .. from seat in plan.Seats
                   where seat.After is not null
                   let was = seat.Before is null ? "" : $" (was {Held(seat.Before)})"
                   select $"{Place(seat)}: {nameOf(seat.Member)}, as {Held(seat.After!)}{was}",
            ]);
    }

    private static (int Number, string Words)[] CountsOf(RosterPlan plan)
    {
        (int, string) People(Func<PersonChange, bool> are, string words) =>
            plan.People.Count(are) is var number and not 1 ? (number, $"people {words}") : (1, $"person {words}");
        (int, string) Seats(Func<SeatChange, bool> are, string words) =>
            plan.Seats.Count(are) is var number and not 1 ? (number, $"seats {words}") : (1, $"seat {words}");

        return
        [
            People(change => change.Before is null, "added, to be invited"),
            People(change => change.Before is { IsSuspended: true }, "reinstated"),
            People(change => change.Before is { } before && before with { IsSuspended = false } != change.After,
                "with a changed name, office, city, duty or council"),
            People(change => change.After.Body == LocalBody.Council && change.Before?.Seat != change.After.Seat, "put on a council"),
            People(change => change.Before is not null && change.IsNewAddress, "with a changed email address"),
            Seats(seat => seat.Before is null, "filled"),
            Seats(seat => seat.After is null, "vacated"),
            Seats(seat => seat is { Before: not null, After: not null }, "changed"),
        ];
    }

    private static IEnumerable<string> LossesOf(PersonChange change, RosterKnown known)
    {
        if (change is not { Before: { } before, After: var after })
            yield break;
        if (before.Duty != Duty.None && before.Duty != after.Duty)
            yield return $"loses the duty {RosterWords.Of(before.Duty)} and its rights";
        if (before.Name is not null && after.Name is null)
            yield return "loses the name, and is shown by office alone";
        if (before.Home is not null && before.Home != after.Home)
            yield return $"is no longer an official of {before.City}";
        if (before.Seat is { } seat && seat != after.Seat)
            yield return $"no longer sits on {known.NameOf(seat)}";
        if (change is { IsNewAddress: true, EmailBefore: { } email })
            yield return $"can no longer sign in with {email}, is signed out, and will need new passkeys, calendar links and tokens";
    }

    private static string? LossOf(SeatChange seat) => (seat.Before, seat.After) switch
    {
        ({ } before, null) => $"loses the seat as {RosterWords.Of(before.Role)} of",
        ({ Counts: true }, { Counts: false }) => "loses the vote in",
        ({ Role: Role.Chair or Role.ViceChair or Role.Clerk } before, { Role: not Role.Chair } after) when after.Role != before.Role =>
            $"is no longer {RosterWords.Of(before.Role)} of",
        _ => null,
    };

    private static IEnumerable<string> GainsOf(PersonChange change)
    {
        if (change.After.Duty != Duty.None && change.After.Duty != change.Before?.Duty)
            yield return $"gets the duty {RosterWords.Of(change.After.Duty)} and its rights";
        if (change.Before is not { IsSuspended: true, Duty: var duty })
            yield break;
        var keepsDuty = duty != Duty.None && duty == change.After.Duty;
        yield return $"is suspended now, and can sign in again{(keepsDuty ? $" with the duty {RosterWords.Of(duty)} and its rights" : "")}";
    }

    private static IEnumerable<string> DifferencesOf(PersonChange change, RosterKnown known)
    {
        if (change is not { Before: { } before, After: var after })
            return [$"new, {change.Email}{(change.After.Body is { } body ? $", on the {body}" : "")}"];
        var (bodyWas, bodyNow) = (before.Seat, after.Seat) is ({ } left, { } taken) && left.City != taken.City
            ? (known.NameOf(left), known.NameOf(taken))
            : (before.Body, after.Body);
        (string What, string? Was, string? Now)[] parts =
        [
            ("name", before.Name, after.Name), ("office", before.Office, after.Office), ("city", before.City, after.City),
            ("duty", RosterWords.Of(before.Duty), RosterWords.Of(after.Duty)), ("council or commission", bodyWas, bodyNow),
            ("email", change.EmailBefore, change.IsNewAddress ? change.Email : change.EmailBefore),
            ("account", before.IsSuspended ? "suspended" : "active", "active"),
        ];
        return parts.Where(part => part.Was != part.Now).Select(part => $"{part.What} from {OrNone(part.Was)} to {OrNone(part.Now)}");
    }

    private static string OrNone(string? words) => string.IsNullOrEmpty(words) ? RosterWords.None : words;
}
