using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Results as the action minutes state them: "Carried 27–8–2 by roll call", then the names in running text.</summary>
internal sealed class VoteMinutes(MeetingView view, MinutesNames names, bool listsAbsentCitiesOnce)
{
    private static readonly ImmutableArray<SeatVote> Listed =
        [SeatVote.Yes, SeatVote.No, SeatVote.Abstain, SeatVote.NotVoting, SeatVote.Unreachable, SeatVote.Recused, SeatVote.Absent];

    /// <summary>Of a vote that was closed or voided. Unfilled: the seats in which nobody had checked in by then.</summary>
    public ImmutableArray<MinutesRun> Of(VoteDone done, ImmutableArray<MemberId> unfilled)
    {
        var corrections = string.Concat(done.Corrections.Select(made => $" {Ended(CorrectionText.Of(made))}"));
        if (done.Voided is { } reason)
            return Labeled("Vote voided.", $"{Voided(done)} The reason: {Ended(reason)}{corrections}");
        var why = done.Why!;
        var notes = string.Concat(Notes(done, why).Select(note => $" {note}"));
        var rolls = Listed.SelectMany(vote => Roll(done, why, vote, unfilled));
        var outcome = Outcome(done, why);
        var comma = why.IsDecided && !outcome.Contains(',', StringComparison.Ordinal) ? "" : ",";
        return [new(outcome, IsBold: true), new($"{comma} by {MethodOf(done)}.{notes}"), .. rolls, new(corrections)];
    }

    /// <summary>A resolution that the General Assembly adopted stands in its minutes in full, a paragraph for each line.</summary>
    public ImmutableArray<ImmutableArray<MinutesRun>> Adopted(VoteDone done)
    {
        if (done is not { Stands: true, IsAdopted: true, Motion: { Item: { } item, Words.Resolution: { Verdict: Verdict.Approve } moved } })
            return [];
        if (view.Plan!.Group != GroupId.Assembly || !Parliamentarian.Disposes(view.Session!, done.Motion.Kind)
            || view.Plan.Subject(item)?.Text.Resolution is not { } resolution)
            return [];
        var lines = moved.Changes.Apply(resolution.Text).Select(line => Labeled($"{line.Label}.", line.Words));
        return [[new($"{resolution.Name} as adopted:", IsBold: true)], .. lines];
    }

    /// <summary>An item of the consent calendar on which some stood otherwise than on the rest.</summary>
    public ImmutableArray<MinutesRun> Of(VoteDone done, ItemOutcome apart) =>
    [
        new($"On {ItemOf(view.Plan!, apart.Item)}, counted separately: "),
        new($"{Outcome(done, apart.Why)}.", IsBold: true),
        .. BallotMeasureRule.WasApplied(apart.Why.Rule) && IsCounted(done)
            ? [new($" It needed {apart.Why.Needed} votes, {apart.Why.Rule.Threshold.Words}.")]
            : Array.Empty<MinutesRun>(),
        .. new[] { SeatVote.No, SeatVote.Abstain, SeatVote.Recused }.Where(vote => apart.Why.Count.At(vote) > 0)
            .SelectMany(vote => Roll(done, apart.Why, vote, [])),
    ];

    /// <summary>Only a vote that was closed has a count that everyone may know.</summary>
    private static string Voided(VoteDone done) => done.Why switch
    {
        null => $"A vote by {MethodOf(done)} was begun and set aside before it closed.",
        var why when IsCounted(done) => $"A vote by {MethodOf(done)} ({Numbers(why.Count)}) was set aside and does not count.",
        _ => $"A decision by {MethodOf(done)} was set aside and does not count.",
    };

    private static string Outcome(VoteDone done, VoteResult why)
    {
        var numbers = IsCounted(done) ? $" {Numbers(why.Count)}" : "";
        var isTie = IsCounted(done) && why.Count.Yes == why.Count.No && why.Count.Yes > 0 && why.Rule.Threshold == Threshold.Majority;
        return why.Outcome switch
        {
            VoteOutcome.Adopted => $"Carried{numbers}",
            VoteOutcome.Rejected => isTie ? $"Failed on a tie,{numbers}" : $"Failed{numbers}",
            VoteOutcome.NoQuorum => "Not decided for lack of a quorum",
            VoteOutcome.VoteAgain => $"Tied{numbers} and left for a second vote",
            _ => throw new UnreachableException($"No words for {why.Outcome}."),
        };
    }

    private IEnumerable<string> Notes(VoteDone done, VoteResult why)
    {
        var isExplained = IsCounted(done) ? why.Rule.Threshold != Threshold.Majority : why is { IsByConsent: true, IsDecided: true }
            && !done.IsAdopted;
        if (why.IsDecided && isExplained)
            yield return $"It needed {why.Needed} votes, {why.Rule.Threshold.Words}.";
        if (done.Vote.TakenOnPaper is { } taken)
            yield return $"The vote was taken on paper on {California.LongDate(California.Day(taken))}.";
        if (CorrectionMinutes.NoteOn(view, done.Vote.Vote) is { } rested)
            yield return rested;
        if (done.IsReconsidered)
            yield return "This decision was later reconsidered.";
        else if (done is { IsAdopted: true, Motion: { Kind: MotionKind.Main or MotionKind.Substitute, Words.Approves: not null } })
            yield return EffectOnMinutes(done.Motion);
        else if (done is { IsAdopted: true, Motion.Elects: { } elects })
            yield return $"{MinutesNames.AsSubject(elects.Name)} was elected {elects.Office.Title}.";
    }

    private string EffectOnMinutes(StatedMotion motion) =>
        motion is { Words.AsCorrected: true, Item: { } item } && view.Plan!.Subject(item) is { AmendsMinutes: true }
            ? "The approved minutes were amended."
            : $"The minutes were approved{(motion.Words.AsCorrected ? " as corrected" : "")}.";

    /// <summary>Names where all are known, or else their number. A roll call has the four lists that clerks always print.</summary>
    private ImmutableArray<MinutesRun> Roll(VoteDone done, VoteResult why, SeatVote vote, ImmutableArray<MemberId> unfilled)
    {
        var (label, isRollCall) = (LabelOf(vote), done.Vote.Method == VoteMethod.RollCall);
        var isBallot = vote is SeatVote.Yes or SeatVote.No or SeatVote.Abstain;
        if (why.Portions.FirstOrDefault(portion => portion.Vote == vote) is not { } portion)
            return isRollCall && (isBallot || vote == SeatVote.Absent) ? [new(" "), .. Labeled($"{label}:", "None.")] : [];
        if (!isRollCall && (vote == SeatVote.Yes || (isBallot && portion.Names.IsEmpty)))
            return [];
        if (vote == SeatVote.Absent && listsAbsentCitiesOnce)
            return [new(" "), .. Labeled($"{label} ({portion.Seats}):", AbsentCities(portion, unfilled))];
        var listed = portion.Names.Select(names.InVote).Concat(vote == SeatVote.Absent ? unfilled.Select(names.InVote) : [])
            .Order(SearchText.Alphabetical).ToList();
        return listed.Count == portion.Seats
            ? [new(" "), .. Labeled($"{label} ({portion.Seats}):", Ended(MinutesNames.List(listed)))]
            : [new(" "), .. Labeled($"{label}:", $"{portion.Seats}.")];
    }

    /// <summary>Cities that never came are listed once, under attendance. A vote names only those that came late or stepped out.</summary>
    private string AbsentCities(Portion absent, ImmutableArray<MemberId> unfilled)
    {
        var cameLater = unfilled.Where(seat => view.Session!.Roll.FindEver(seat)?.Name is not null).Select(names.InVote);
        var named = absent.Names.Select(names.InVote).Concat(cameLater).Order(SearchText.Alphabetical).ToList();
        if (named.Count == absent.Seats)
            return Ended(MinutesNames.List(named));
        return named.Count == 0
            ? "The cities that did not attend."
            : $"{MinutesNames.List(named)}, and {absent.Seats - named.Count} that did not attend.";
    }

    private static bool IsCounted(VoteDone done) => done.Vote.Method is VoteMethod.RollCall or VoteMethod.HandCount;

    private static string Numbers(Count count) => $"{count.Yes}–{count.No}{(count.Abstain > 0 ? $"–{count.Abstain}" : "")}";

    private static string MethodOf(VoteDone done) => done.Vote.Method switch
    {
        VoteMethod.RollCall => "roll call",
        VoteMethod.HandCount => "show of hands",
        VoteMethod.UnanimousConsent => "unanimous consent",
        VoteMethod.Voice => "voice vote",
        var other => throw new UnreachableException($"No words for {other}."),
    };

    private static string LabelOf(SeatVote vote) => vote switch
    {
        SeatVote.Yes => "Ayes",
        SeatVote.No => "Noes",
        SeatVote.Abstain => "Abstain",
        SeatVote.NotVoting => "Not voting",
        SeatVote.Unreachable => "Could not be reached",
        SeatVote.Recused => "Recused",
        SeatVote.Absent => "Absent",
        _ => throw new UnreachableException($"Nobody is listed as {vote}."),
    };
}
