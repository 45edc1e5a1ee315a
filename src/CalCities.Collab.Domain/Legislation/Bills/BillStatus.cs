using System.Text.RegularExpressions;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Bills;

/// <summary>The states that a measure can be in. The list of bills stores their numbers.</summary>
public enum BillState
{
    Unknown = 0,
    AwaitingReferral = 1,
    InCommittee = 2,
    OnSuspense = 3,
    OnFloor = 4,
    PassedHouse = 5,
    /// <summary>At a desk, or being reprinted.</summary>
    BetweenSteps = 6,
    WithGovernor = 7,
    /// <summary>A measure that staff entered and that has not ended.</summary>
    UnderWay = 8,
    /// <summary>It failed a vote and may be voted on again.</summary>
    Reconsideration = 9,
    Inactive = 10,
    Failed = 11,
    Held = 12,
    /// <summary>It missed a deadline of the session's first year, and can move again in January.</summary>
    TwoYear = 13,
    /// <summary>It missed a deadline of the second year. Only a waiver of the rules can move it.</summary>
    MissedDeadline = 14,
    Law = 15,
    Adopted = 16,
    Vetoed = 17,
    NotAdopted = 18,
    Dead = 19,
    /// <summary>Its session is over, and the hub doesn't know how it ended.</summary>
    SessionEnded = 20,
    /// <summary>It goes on under another number.</summary>
    Renumbered = 21,
}

/// <summary>A measure's status by the Legislature's record. Members get it through <see cref="BillOutlook"/>.</summary>
/// <param name="Words">The state and the place together: "Held in Assembly Appropriations Committee".</param>
public sealed partial record BillStatus(BillState State, string Words)
{
    public bool HasEnded => State >= BillState.Law;

    /// <summary>It is going nowhere for now, though it could be revived.</summary>
    public bool IsStopped => State is BillState.Failed or BillState.Held or BillState.TwoYear or BillState.MissedDeadline;

    public static BillStatus Of(BillView bill)
    {
        if (bill.Number is not { } number || bill.PlaceNow() is not { } place)
            return new(BillState.Unknown, "");
        if (bill.Successor is { } successor)
            return new(BillState.Renumbered, $"Now {successor.Number!.WithSession()}");
        if (bill.Facts is { } facts)
            return OfMeasure(bill, facts);
        return Ending(bill, number, place) ?? Stop(bill, place) ?? Moving(bill, place);
    }

    /// <summary>A state's short name, for chips and filters.</summary>
    public static string NameOf(BillState state) => state switch
    {
        BillState.AwaitingReferral => "Awaiting referral",
        BillState.InCommittee => "In committee",
        BillState.OnSuspense => "On suspense",
        BillState.OnFloor => "On the floor",
        BillState.PassedHouse => "Passed a house",
        BillState.BetweenSteps => "Between steps",
        BillState.WithGovernor => "To the Governor",
        BillState.UnderWay => Measures.UnderWay,
        BillState.Reconsideration => "Failed, reconsideration granted",
        BillState.Inactive => "Inactive file",
        BillState.TwoYear => "Two-year bill",
        BillState.MissedDeadline => "Missed a deadline",
        BillState.NotAdopted => "Not adopted",
        BillState.SessionEnded => SessionEnd.Label,
        _ => state.ToString(),
    };

    /// <summary>The state that a filter asks for by its <see cref="NameOf"/>; null for any other words.</summary>
    public static BillState? StateNamed(string? name) =>
        Enum.GetValues<BillState>().Where(state => state != BillState.Unknown && NameOf(state) == name).Cast<BillState?>().FirstOrDefault();

    /// <summary>Whether a list that is filtered by this <see cref="NameOf"/> has the bill. Ask it of the bill's outlook.</summary>
    public bool Matches(string filter) => StateNamed(filter) == State;

    private static BillStatus OfMeasure(BillView bill, MeasureFacts facts) => bill.End switch
    {
        "Adopted" => new(BillState.Adopted, "Adopted"),
        "Not adopted" => new(BillState.NotAdopted, "Not adopted"),
        _ when facts.CommentsDue is { } due => new(BillState.UnderWay,
            $"{MeasureStages.NameOf(facts.Stage)}, {bill.Number!.Rules.WhatIsDue.ToLowerInvariant()} due {California.Date(due)}"),
        _ => new(BillState.UnderWay, MeasureStages.NameOf(facts.Stage)),
    };

    /// <summary>The history decides, since a vetoed or dead bill's place can be a desk or a floor again.</summary>
    private static BillStatus? Ending(BillView bill, BillNumber number, BillPlace place)
    {
        if (place.Chapter is not null || Has("Chaptered"))
        {
            var (state, verb) = number.IsResolution ? (BillState.Adopted, "Adopted") : (BillState.Law, "Became law");
            return new(state, place.Chapter is { } chapter ? $"{verb}: {chapter}" : verb);
        }

        if (Has("Signed by Governor"))
            return new(BillState.Law, "Became law: signed by the Governor");
        if (Has("Vetoed") || bill.History.Any(action => action.Text.StartsWith("Vetoed by", StringComparison.Ordinal)))
            return new(BillState.Vetoed, "Vetoed");
        if (Has("Died"))
            return new(BillState.Dead, place is { Status: "Died", Secondary: "Committee" } ? $"Died in {Where(bill, place)}" : "Died");
        if (number.IsOfOneHouse && !BillSteps.IsStillInAHouse(bill))
            return new(BillState.Adopted, $"Adopted by the {number.Origin}");
        if (number.IsResolution && place is { Location: "Enrollment" } or { House: "Secretary of State" })
            return new(BillState.Adopted, "Adopted by both houses");
        if (bill.SessionEnd is { } end)
            return new(end.Result == SessionResult.Died ? BillState.Dead : BillState.SessionEnded, end.Whereabouts());
        return null;

        bool Has(string status) => place.Status == status || bill.History.Any(action => action.Status == status);
    }

    private static BillStatus? Stop(BillView bill, BillPlace place)
    {
        var (state, where) = (LastSetback(bill), Where(bill, place));
        if (state is null && place.Status == "Failed Passage in Committee")
            state = BillState.Failed;
        var failed = place.Secondary == "Committee" ? $"Failed in {where}" : $"Failed on the {place.House} floor";
        if (bill.History is [.., var motion, var result] && IsTabled(motion, result))
            return new(BillState.Held, $"Tabled by the {place.House}");
        if (state == BillState.Held)
            return new(BillState.Held, $"Held in {where}");
        if (state == BillState.Failed)
            return new(BillState.Failed, failed);
        if (bill.Missed is { } missed)
        {
            return missed.Day.Year % 2 == 1
                ? new(BillState.TwoYear, $"Two-year bill: {where}")
                : new(BillState.MissedDeadline, $"Missed the deadline of {California.Date(missed.Day)}: {where}");
        }

        return state switch
        {
            BillState.Reconsideration => new(BillState.Reconsideration, $"{failed}, reconsideration granted"),
            BillState.OnSuspense => new(BillState.OnSuspense, $"On suspense in {where}"),
            _ => null,
        };
    }

    private static bool IsTabled(BillAction motion, BillAction result) =>
        motion.Comparable().Contains("lay measure on the table", StringComparison.Ordinal)
        && result.Text.StartsWith("Motion carried", StringComparison.Ordinal);

    /// <summary>Reads the history backward, up to the last row that moved the bill. Old sessions name no places, and have none.</summary>
    private static BillState? LastSetback(BillView bill)
    {
        var (isReconsidered, isSetAgain) = (false, false);
        foreach (var action in bill.History.Reverse().TakeWhile(action => action.House is not null))
        {
            var text = action.Comparable();
            isReconsidered |= text.Contains("Reconsideration granted", StringComparison.Ordinal);
            if (FailedWords().IsMatch(text))
                return isReconsidered ? BillState.Reconsideration : isSetAgain ? null : BillState.Failed;
            if (HeldWords().IsMatch(text))
                return isSetAgain ? null : BillState.Held;
            if (SuspenseWords().IsMatch(text))
                return BillState.OnSuspense;
            if (text.StartsWith("Set for hearing", StringComparison.Ordinal))
                isSetAgain = true;
            else if (!action.IsAside() && !WaitingWords().IsMatch(text))
                break;
        }

        return null;
    }

    private static BillStatus Moving(BillView bill, BillPlace place) => place switch
    {
        { House: "Governor" } => new(BillState.WithGovernor, "With the Governor"),
        { Location: "Enrollment" } => new(BillState.WithGovernor, "Passed both houses, on its way to the Governor"),
        { Secondary: "Committee" } => new(BillState.InCommittee, Where(bill, place)),
        { Secondary: "Floor", Location: "Inactive" } => new(BillState.Inactive, $"{place.House} inactive file"),
        { Status: "Passed" } => new(BillState.PassedHouse, $"Passed the {place.House}"),
        { Secondary: "Floor" } or { Status: "In Floor Process" } => new(BillState.OnFloor, Where(bill, place)),
        { Status: "Pending Referral" } => new(BillState.AwaitingReferral, Where(bill, place)),
        { House: "Assembly" or "Senate" } => new(BillState.BetweenSteps, Where(bill, place)),
        _ => new(BillState.Unknown, Where(bill, place)),
    };

    private static string Where(BillView bill, BillPlace place) => place switch
    {
        { House: null } => place.Print,
        { House: "Secretary of State" } => "With the Secretary of State",
        { Secondary: "Committee", Location: { } code } => $"{place.House} {bill.NameOf(code)} Committee",
        { Secondary: "Committee" } => $"{place.House} committee",
        { Secondary: "Floor", Location: "Inactive" } => $"{place.House} inactive file",
        { Secondary: "Floor", Location: { } file } => $"{place.House} floor, {file.ToLowerInvariant()}",
        { Secondary: "Floor" } => $"{place.House} floor",
        { Secondary: "Rules" } => $"{place.House} Rules Committee, to be assigned",
        { Secondary: "Desk" } => $"{place.House} desk",
        { Secondary: "E&E" } => $"{place.House}, being reprinted",
        _ => place.House,
    };

    [GeneratedRegex(@"\b(?:Failed passage|Refused passage|Refused adoption)\b", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex FailedWords();

    /// <summary>"Held at Desk" is only a wait for referral.</summary>
    [GeneratedRegex(@"\bHeld (?:under submission|in committee|without recommendation)", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex HeldWords();

    [GeneratedRegex(@"\b(?:Placed on|[Rr]eferred to) (?:\S+ ){0,3}suspense\b", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex SuspenseWords();

    [GeneratedRegex(@"[Hh]earing (?:postponed|canceled)|[Mm]otion to reconsider|Reconsideration granted",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex WaitingWords();
}
