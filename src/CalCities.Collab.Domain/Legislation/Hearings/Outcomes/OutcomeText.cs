using CalCities.Collab.Bills;
using static System.FormattableString;

namespace CalCities.Collab.Hearings;

/// <summary>An outcome in words, the same on pages, in papers and in notices.</summary>
public static class OutcomeText
{
    /// <summary>"Failed 4–3; it needed 7. It may be voted on again", without a final period.</summary>
    public static string InWords(this HearingOutcome outcome) => ResultOf(outcome, saysCount: true) + Prospect(outcome);

    /// <summary>The same without the count, for a page that shows that in a chart.</summary>
    public static string InWordsBesideCount(this HearingOutcome outcome) => ResultOf(outcome, saysCount: false) + Prospect(outcome);

    /// <summary>The same, with how sure it is.</summary>
    public static string WithCertainty(this HearingOutcome outcome) => $"{outcome.InWords()} ({outcome.Certainty.InWords()})";

    public static string InWords(this Certainty certainty) => certainty switch
    {
        Certainty.Official => "official",
        Certainty.Confirmed => "confirmed by staff",
        _ => "reported, not confirmed",
    };

    /// <summary>"voted aye".</summary>
    public static string AsVerb(this Ballot ballot) => ballot switch
    {
        Ballot.Aye => "voted aye",
        Ballot.No => "voted no",
        _ => "didn’t vote",
    };

    /// <summary>A roll call that may be on any motion, so it never says that the bill passed.</summary>
    public static string AsMotion(this RollCall call)
    {
        var result = Invariant($"{call.Passed switch { true => "carried", false => "failed", null => "got" }} {call.Ayes}–{call.Noes}");
        return RollCallMotions.WordsOf(call) is { Length: > 0 } words
            ? $"The motion “{words.TrimEnd('.')}” {result}"
            : $"A motion {result}; the Legislature hasn’t said which";
    }

    private static string Prospect(HearingOutcome outcome) => outcome.MayReturn ? ". It may be voted on again" : "";

    /// <summary>A vacant seat counts but isn't listed. Beside an odd number of members, one raises the majority.</summary>
    private static string Shortfall(HearingOutcome outcome)
    {
        if (outcome.Seats is { } seats)
            return Invariant($"; it needed {(seats % 2 == 1 ? "at least " : "")}{Outcomes.Majority(seats)}");
        return outcome.Ayes > outcome.Noes ? "; it needed more ayes" : "";
    }

    private static string ResultOf(HearingOutcome outcome, bool saysCount)
    {
        var tally = saysCount && outcome.Ayes is { } ayes ? Invariant($" {ayes}–{outcome.Noes}") : "";
        var details = outcome.Details.Length > 0 ? $": {outcome.Details.TrimEnd('.')}" : "";
        var amended = outcome is { IsAmended: true, Details: "" } ? " as amended" : "";
        return outcome.Kind switch
        {
            OutcomeKind.Passed => $"Passed{tally}{amended}{details}{(outcome.GoesTo is "" ? "" : $", and goes to {outcome.GoesTo}")}",
            OutcomeKind.Failed => $"Failed{tally}{(details == "" ? "" : $" (“{outcome.Details.TrimEnd('.')}”)")}{Shortfall(outcome)}",
            OutcomeKind.OnSuspense => $"Put on the suspense file, to be decided later{details}",
            OutcomeKind.Held => MomentKind.Held.InWords() + details,
            OutcomeKind.TwoYearBill => MomentKind.TwoYearBill.InWords() + details,
            OutcomeKind.TestimonyOnly => MomentKind.TestimonyOnly.InWords() + details,
            OutcomeKind.PulledByAuthor => MomentKind.PulledByAuthor.InWords() + details,
            OutcomeKind.Referred => $"Referred to {(outcome.GoesTo is "" ? "another committee" : outcome.GoesTo)}",
            OutcomeKind.ReconsiderationGranted => "Reconsideration granted. It may be voted on again",
            OutcomeKind.PassageUndone when outcome.Roll is null => "A vote to pass it was taken back",
            OutcomeKind.PassageUndone => "The committee reopened its vote to pass it. The hub doesn’t have the new vote",
            _ => outcome.Roll!.AsMotion(),
        };
    }
}
