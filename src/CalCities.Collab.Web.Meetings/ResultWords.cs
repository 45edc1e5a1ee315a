using CalCities.Collab.Design.Seats;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Results in words.</summary>
public static class ResultWords
{
    public static string Of(VoteDone done) =>
        done is { Stands: true, IsAdopted: true, Apart.IsEmpty: false } ? OfCalendar(done) : OfTheMotion(done);

    /// <summary>Where the result stands without the details of its vote.</summary>
    public static string Alone(VoteDone done) => Of(done) + PaperNote(done);

    public static string PaperNote(VoteDone done) => done.IsFromPaper ? $" ({DecisionWords.FromPaper})" : "";

    private static string OfTheMotion(VoteDone done) => done switch
    {
        { Stands: true, IsAdopted: true, Why.IsByConsent: true } => "adopted without objection",
        { Stands: true, Why: { IsByVoice: true, IsDecided: true } } => $"{OutcomeOf(done)} by voice vote",
        _ => OutcomeOf(done),
    };

    private static string OfCalendar(VoteDone done)
    {
        if (done.AdoptsNothing)
            return "no item adopted";
        return done.Apart.Any(apart => apart.Why.Outcome != VoteOutcome.Adopted) ? "adopted in part" : "adopted";
    }

    /// <summary>Whatever the method was: the values of the result column in votes.csv.</summary>
    public static string OutcomeOf(VoteDone done) =>
        done.Voided is not null ? "void"
        : done.Why!.Outcome switch
        {
            VoteOutcome.Adopted => done.IsReconsidered ? "adopted, taken up again" : "adopted",
            VoteOutcome.Rejected => done.IsReconsidered ? "failed, taken up again" : "failed",
            VoteOutcome.NoQuorum => "no quorum, nothing is decided",
            _ => "tied, to be voted on again",
        };

    /// <summary>"It needed 4 votes: two thirds of the votes cast."</summary>
    public static string Shortfall(VoteResult why) =>
        $"It needed {Plural.Of(why.Needed, "vote")}: {why.Rule.Threshold.Words}.";

    /// <summary>Null where nothing was counted: the vote was voided while it was open, or was by consent or by voice.</summary>
    public static Score? ScoreOf(VoteDone done) => done.Why is { IsCounted: true } why ? Score.Of(why) : null;

    /// <summary>What stands above a closed vote's seat chart.</summary>
    public static (string Words, bool? IsCarried) HeadlineOf(VoteDone done)
    {
        var isCarried = done is { Stands: true, Why.IsDecided: true } ? done.IsAdopted && !done.AdoptsNothing : (bool?)null;
        var words = (done.Motion, isCarried) switch
        {
            ({ Elects: not null }, { } isElected) => isElected ? "elected" : "not elected",
            ({ Kind: MotionKind.Amend }, not null) => $"amendment {Of(done)}",
            _ => Of(done),
        };
        return (char.ToUpperInvariant(words[0]) + words[1..], isCarried);
    }

    /// <summary>Why it came out so; without the names of those whose ballots stand on a roll beside it.</summary>
    public static IEnumerable<string> WhyOf(Session session, VoteDone done)
    {
        if (done.Why is not { } why)
            return [];
        if (!done.Vote.Ballots.IsEmpty)
            why = why with { Portions = [.. why.Portions.Select(WithoutVoters)] };
        return done.Voided is null ? session.Wording().Why(why) : session.Wording().OfVoided(why, !done.Corrections.IsEmpty);
    }

    private static Portion WithoutVoters(Portion portion) =>
        portion.Vote is SeatVote.Yes or SeatVote.No or SeatVote.Abstain ? portion with { Names = [] } : portion;
}
