using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

/// <summary>Plays each story twice: with a clerk who slips and corrects it, and with one who doesn't slip. Both must end alike.</summary>
public static partial class SlipStories
{
    private const int StepsBefore = 10;

    /// <summary>The rarest slip is possible in about one script of five.</summary>
    private const int MaxScripts = 200;

    private static readonly ImmutableArray<GroupId> Bodies =
        [League.Eq, League.Eq, League.Eq, GroupId.Board, League.Housing, League.Caucus];

    /// <summary>In a sentence, in an address, or at the start of an exported row.</summary>
    [GeneratedRegex(@"(?<=[Vv]ote[ /-])[0-9]+|^[0-9]+(?=,)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex VoteNumber { get; }

    /// <summary>Empty if all stories end alike. Otherwise the first difference for each kind of slip.</summary>
    /// <param name="pages">More of what a league shows of the meeting, to be compared too.</param>
    public static string Failures(IEnumerable<int> seeds, Func<League, MeetingView, IEnumerable<string>> pages) => string.Join("\n\n",
        seeds.AsParallel().AsOrdered().Select(seed => (Slip: SlipOf(seed), Fault: FaultOf(seed, pages)))
            .Where(story => story.Fault is not null).AsSequential().GroupBy(story => story.Slip, story => story.Fault)
            .Select(faults => FormattableString.Invariant($"{faults.Count()} failed, first {faults.First()}")));

    private static Slip SlipOf(int seed) => (Slip)(seed % Enum.GetValues<Slip>().Length);

    private static string? FaultOf(int seed, Func<League, MeetingView, IEnumerable<string>> pages)
    {
        var (random, kind, league) = (new Random(seed), SlipOf(seed), new League());
        try
        {
            var (body, script) = (Bodies[random.Next(Bodies.Length)], random.Next());
            var meeting = Hold(league, seed, body, script, slip: null);
            for (var tried = 1; !league.PossibleSlips.Any(slips => slips.Contains(kind)); tried++)
            {
                if (tried == MaxScripts)
                    return Told("is possible in no script.");
                meeting = Hold(league = new(), seed, body, script = random.Next(), slip: null);
            }

            if (league.PossibleSlips.Any(slips => slips.Length == 0))
                return Told("has a step at which the clerk can’t slip.");
            var slip = PlanOf(random, kind, league.PossibleSlips);
            var isBoardFirst = random.Next(3) == 0 && slip.CorrectsAfter == league.PossibleSlips.Count && body == League.Eq;
            var end = league.Hub.Now.AddDays(random.Next(3));
            var expected = Finish(league, meeting, end, isBoardFirst, pages);
            Hold(league = new(), seed, body, script, slip);
            if (!league.HasSlipped)
                return Told("was never made.");
            var found = Finish(league, meeting, end, isBoardFirst, pages).ConvertAll(line => Renumbered(line, league.SkippedVote));
            if (expected.SequenceEqual(found, StringComparer.Ordinal))
                return null;
            return Told($"lacks:\n  {Surplus(expected, found)}\nand has (or else has another order):\n  {Surplus(found, expected)}");
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            return Told($"throws {thrown}");
        }

        string Told(string fault) =>
            FormattableString.Invariant($"{kind} (seed {seed}) {fault}\nThe story:\n  {string.Join("\n  ", league.Story)}");
    }

    private static MeetingId Hold(League league, int seed, GroupId body, int script, PlannedSlip? slip)
    {
        foreach (var step in Stories.Of(seed).Take(StepsBefore))
            league.Play(step);
        return league.Hold(body, script, slip);
    }

    /// <summary>A meeting that is entered on the wrong day is moved once all of it is entered.</summary>
    private static PlannedSlip PlanOf(Random random, Slip kind, IReadOnlyList<Slip[]> steps)
    {
        var places = Enumerable.Range(0, steps.Count).Where(place => steps[place].Contains(kind)).ToList();
        var step = places[random.Next(places.Count)];
        var correctsAfter = random.Next(2) == 0 || kind == Slip.WrongDay ? steps.Count : random.Next(step, steps.Count);
        return new(kind, step, correctsAfter, PrefersUndo: random.Next(5) == 0);
    }

    /// <summary>Where the Board meets before the correction, its votes stand, so only the committee's side is compared.</summary>
    private static List<string> Finish(
        League league, MeetingId meeting, DateTimeOffset end, bool isBoardFirst, Func<League, MeetingView, IEnumerable<string>> pages)
    {
        league.Hub.WaitUntil(end);
        var board = isBoardFirst ? league.BoardMeets() : null;
        league.CorrectAll();
        var view = league.View(meeting);
        var beyond = isBoardFirst ? Unnoted(league, meeting, board) : Elsewhere(league);
        return [.. Minutes(view), .. pages(league, view), .. Results(league, meeting), .. Recommended(league), .. beyond];
    }

    private static string Renumbered(string line, int? skipped) => skipped is null ? line : VoteNumber.Replace(line, match =>
    {
        var number = int.Parse(match.Value, CultureInfo.InvariantCulture);
        return (number > skipped ? number - 1 : number).ToString(CultureInfo.InvariantCulture);
    });

    private static string Surplus(List<string> lines, List<string> others)
    {
        var rest = lines.ToList();
        others.ForEach(line => rest.Remove(line));
        return string.Join("\n  ", rest);
    }

    private static IEnumerable<string> Minutes(MeetingView meeting) =>
        ActionMinutes.Of(meeting, League.Names).Where(block => !block.IsCorrection).Select(block => block.Text);

    private static string Dated(PositionEntry? word) =>
        word is null ? "nothing" : $"{word.Words.InWords()}, {word.Standing} on {California.DateAndTime(word.At)}";

    private static IEnumerable<string> Results(League league, MeetingId meeting) => league.Hub.Notices.Select(tell => tell.Notice)
        .Where(notice => notice.Type == MeetingNotices.Result && notice.Address == $"/meetings/{meeting}")
        .Select(notice => $"Told: {notice.Sentence} {notice.Excerpt}").Order(StringComparer.Ordinal);

    private static IEnumerable<string> Recommended(League league) =>
        from bill in League.Bills
        from word in league.PositionOn(bill).OfCommittees.OrderBy(word => word.By!.Group.Value, StringComparer.Ordinal)
        select $"{word.By!.Group} on {bill}: {Dated(word)}";

    /// <summary>What a posted agenda says of a withdrawn recommendation or referral is part of the note of the correction.</summary>
    private static IEnumerable<string> Elsewhere(League league) =>
    [
        .. League.Bills.Select(bill => $"The league on {bill}: {Dated(league.PositionOn(bill).InForce)}"),
        .. League.Bills.Select(bill => league.Hub.View<ReferralView, ReferralEvent>(ReferralId.Of(bill).Stream).ViewOf(League.Caucus))
            .Select(view => $"The caucus’s motion stands: {view?.MotionStands}"),
        .. league.Conference.Resolutions.SelectMany(one => one.Actions.Concat(one.PutOff)
            .Select(action => $"{one.Name}, {California.DateAndTime(action.At)}: {action.InWords()}")),
        .. BusinessChecks.Places(league).Where(place => !IsWithdrawn(league, place))
            .Select(place => $"{place} has {place.Item.Title} ({place.Item.Recommends?.InWords()})").Order(StringComparer.Ordinal),
        .. BusinessChecks.Places(league).SelectMany(place => place.Item.Motions().Select(motion => $"{place} is to hear {motion.Title}"))
            .Order(StringComparer.Ordinal),
    ];

    private static bool IsWithdrawn(League league, Whereabouts place) => league.Docket(place.Body).Entries
        .Any(entry => entry.IsWithdrawn && entry.Meeting == place.Meeting && entry.Item.Title == place.Item.Title);

    /// <summary>The Board's votes on recommendations of that meeting which no longer stand, and which its minutes don't mark.</summary>
    private static IEnumerable<string> Unnoted(League league, MeetingId meeting, MeetingId? board)
    {
        if (board is not { } met)
            return [];
        var (view, minutes) = (league.View(met), string.Join(' ', Minutes(league.View(met))));
        return from item in view.Plan!.Items
               where item is { Source: { } source, Text.Print: not null } && source.Contains($":{meeting}:", StringComparison.Ordinal)
               let stands = league.PositionOn(item.Text.Bill!.Value).OfCommittees.Any(word =>
                   word.By!.Meeting == meeting && word.Standing == ResolutionStatus.Adopted && word.Words == item.Text.Recommends)
               where !stands && !minutes.Contains("stands as it was taken", StringComparison.Ordinal)
               select $"The Board’s minutes don’t say that {item.Text.Title} was wrong.";
    }
}
