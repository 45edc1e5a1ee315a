using System.Globalization;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// What a screen reader says of a vote by itself: when it opens, at each quarter of the ballots, and its result. Short, and never more often, so that it doesn't
/// talk over people; within a quarter the sentence stays as it was said. Result: the last vote that was closed, and whether it is void; it is said once.
/// </summary>
internal sealed record Spoken(int Vote, VoteMethod? Method, int Quarter, string Sentence, (int Vote, bool IsVoid) Result)
{
    /// <summary>About fifteen seconds of speech.</summary>
    private const int MaxMotionLength = 250;

    private static readonly Spoken Nothing = new(0, null, 0, "", default);

    /// <summary>The latest motion, which is said once when it is made and once when it is seconded.</summary>
    private (int Number, bool IsSeconded) Motion { get; init; }

    /// <summary>The subject on which conflicts of interest were asked for. A motion doesn't end that question.</summary>
    private string? Called { get; init; }

    public static Spoken After(Spoken? before, Room room)
    {
        var spoken = OfVote(before, room) with { Motion = before?.Motion ?? default };
        if (room.Session is not { Top: { } top } session || top.Motion < spoken.Motion.Number)
            return spoken;
        spoken = spoken with { Motion = (top.Motion, top.Second is not null) };
        if (before is null || session.Vote is not null || spoken.Motion == before.Motion || spoken.Result != before.Result)
            return spoken;
        var kind = top.Elects is null ? MeetingWords.Of(top.Kind, session.Rules) : "Nomination";
        var made = top.Motion == before.Motion.Number ? "" : $"{kind} by {top.MovedBy}{WordsOf(top)}. ";
        return spoken with { Sentence = $"{made}{(top.Second is null ? "" : "Seconded.")}".TrimEnd() };
    }

    /// <summary>An amendment's words are those of the whole motion, and make sense only as a redline.</summary>
    private static string WordsOf(StatedMotion motion) => motion.Words.InWords() switch
    {
        "" => "",
        { Length: <= MaxMotionLength } words when motion.Kind != MotionKind.Amend => $": “{words}”",
        _ => ". Read it under the item",
    };

    private static Spoken OfVote(Spoken? before, Room room)
    {
        if (room.Session is not { } session)
            return Nothing;
        var last = session.Results.LastOrDefault();
        var result = (last?.Vote.Vote ?? 0, last?.Voided is not null);
        // What was decided before the page was opened is no news.
        before ??= Nothing with { Result = result };
        if (session is { Business.AsksRecusals: true, Vote: null, Business.IsForAction: true, Rules.IsInformal: false })
        {
            var called = MeetingWords.Calendar(room.Plan.CalendarUp(session)) ?? room.Subject;
            var question = $"{called} is called. If you have a conflict of interest, say so now.";
            return before.Called == called ? before : new(session.Votes.LastVote, null, 0, question, result) { Called = called };
        }

        if (session.Vote is not { } vote)
        {
            return last is null || result == before.Result ? before : new(last.Vote.Vote, null, 0,
                $"Vote {last.Vote.Vote}: {ResultWords.Alone(last)}. {MotionEffects.Meaning(room.Plan, session, last)}", result);
        }

        var tally = SharedTally.Of(room.View);
        var quarter = room.View.IsTallyHidden || tally.Voters.IsEmpty ? 0 : 4 * tally.Answered / tally.Voters.Length;
        return before.Method is not null && (before.Vote, before.Method, before.Quarter) == (vote.Vote, vote.Method, quarter) ? before
            : new(vote.Vote, vote.Method, quarter, quarter == 0
                ? string.Create(CultureInfo.InvariantCulture, $"Vote {vote.Vote} is open. {MeetingWords.Of(vote.Method)}.")
                : string.Create(CultureInfo.InvariantCulture, $"{tally.Answered} of {tally.Voters.Length} in; {tally.Needed} needed; {(session.HasQuorum ? "quorum holds" : "there is no quorum")}."), result);
    }
}
