using System.Globalization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>votes.csv: a row for each ballot of each closed or voided vote, and for each seat without a ballot.</summary>
public static class VotesFile
{
    private static readonly string[] Columns =
        ["vote", "result", "motion", "words", "seat", "name", "ballot", "entered_by_clerk", "receipt", "taken_on_paper", "item", "bill"];

    public static byte[] Of(MeetingView view, Demonstration? demo = null)
    {
        var rows = from done in view.Session?.Results ?? []
                   from row in OfTheMotion(view, done).Concat(done.Apart.SelectMany(apart => OfOneItem(view, done, apart)))
                   select Fields(view, done, row);
        return Spreadsheet.Csv(rows.Prepend(Columns), demo);
    }

    private static IEnumerable<Row> OfTheMotion(MeetingView view, VoteDone done)
    {
        var portions = done.Why?.Portions ?? [];
        // A ballot that isn't counted is still listed, and its voter must not get a second row.
        HashSet<string> recused = [.. portions.Where(portion => portion.Vote is SeatVote.Recused).SelectMany(portion => portion.Names)];
        string? hadNoTie = null;
        foreach (var (seat, choice) in MinutesText.RollOf(view, done))
        {
            var ballot = view.BallotOf(done.Vote.Vote, new MemberId(seat));
            var name = ballot?.Name ?? "";
            var note = recused.Remove(name) ? ", not counted: recused" : ballot is { HadNoTie: true } ? MeetingWords.NoTie : "";
            yield return new(name, MeetingWords.Of(choice) + note, seat, ballot?.IsEntered == true, ballot?.Receipt ?? "");
            if (ballot is { HadNoTie: true })
                hadNoTie = name;
        }

        if (done.Why is { IsByVoice: true } voice)
            yield return new(Plural.Of(voice.QuorumPresent, "seat"), "Present, voice vote");
        foreach (var portion in portions.Where(portion => done.Vote.Ballots.IsEmpty || !IsBallot(portion.Vote)))
        {
            foreach (var name in NamesIn(portion).Where((name, place) => place >= portion.Names.Length || HasNoRowYet(portion.Vote, name)))
                yield return new(name, InWords(portion.Vote, done));
        }

        bool HasNoRowYet(SeatVote vote, string name) => vote switch
        {
            SeatVote.Recused => recused.Contains(name),
            SeatVote.NotVoting or SeatVote.Absent => name != hadNoTie,
            _ => true,
        };
    }

    /// <summary>An item of a consent calendar that was counted separately has its own rows and its own result.</summary>
    private static IEnumerable<Row> OfOneItem(MeetingView view, VoteDone done, ItemOutcome apart) =>
        from portion in apart.Why.Portions
        where IsBallot(portion.Vote) || portion.Vote is SeatVote.Recused
        from name in NamesIn(portion)
        let ballot = $"{InWords(portion.Vote, done)} on “{view.Plan!.Subject(apart.Item)?.Text.Title}”"
        select new Row(name, ballot, IsEntered: view.WasEnteredFor(name, done.Vote.Vote, apart.Item), Apart: apart);

    private static string[] Fields(MeetingView view, VoteDone done, Row row)
    {
        var (plan, motion) = (view.Plan!, done.Motion);
        IEnumerable<int> items = row.Apart is { } apart ? [apart.Item]
            : motion is { Covers.IsEmpty: true, Item: { } only } ? [only]
            : motion.Covers.Except(done.Apart.Select(one => one.Item));
        return
        [
            done.Vote.Vote.ToString(CultureInfo.InvariantCulture),
            (view.Meeting.IsPractice ? "Practice: " : "") + ResultWords.OutcomeOf(done with { Why = row.Apart?.Why ?? done.Why }),
            MeetingWords.Of(motion, view.Session!.Rules), MotionText.Of(motion.Words),
            row.Seat, row.Name, row.Ballot, row.IsEntered ? "yes" : "no", row.Receipt, done.Vote.TakenOnPaper is null ? "no" : "yes",
            string.Join("; ", items.Select(plan.NumberOf).Where(number => number > 0)),
            string.Join("; ", items.Select(item => plan.Subject(item)?.BillNumber).OfType<string>()),
        ];
    }

    /// <summary>The names, and last the number of seats that have none.</summary>
    private static IEnumerable<string> NamesIn(Portion portion)
    {
        var names = portion.Names.Order(SearchText.Alphabetical);
        return portion.Seats - portion.Names.Length is > 0 and var unnamed ? names.Append(Plural.Of(unnamed, "seat")) : names;
    }

    private static bool IsBallot(SeatVote vote) => vote is SeatVote.Yes or SeatVote.No or SeatVote.Abstain;

    private static string InWords(SeatVote vote, VoteDone done) => vote switch
    {
        SeatVote.Yes when done.Why!.IsByConsent => "Present, no vote taken",
        SeatVote.Yes when done.Vote.Method == VoteMethod.UnanimousConsent => "Yes, by consent",
        SeatVote.NotVoting => "Not voting",
        _ => vote.ToString(),
    };

    private sealed record Row(
        string Name, string Ballot, string Seat = "", bool IsEntered = false, string Receipt = "", ItemOutcome? Apart = null);
}
