using System.Collections.Immutable;
using System.Text.RegularExpressions;
using CalCities.Collab.Meetings;
using CalCities.Collab.Referrals;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

/// <summary>Ghost: an absent member is checked in and voted for. Missed: one who attends is not.</summary>
public enum Slip
{
    None, Ghost, Missed, WrongMember, WrongMover, WrongWords, WrongCount, WrongItem, StrayItem, StrayMotion, StrayRecess, Adjourned,
}

/// <summary>A main motion, perhaps a second motion on it, and the Yes votes of four that the main motion gets.</summary>
public sealed record ScriptedItem(int Words, MotionKind? Then, VoteMethod Method, int Ayes, bool HasOwnBallot);

/// <summary>SlipsAt and CorrectsAfter are places among the items. One beyond them corrects after the adjournment.</summary>
public sealed record MeetingScript(int Body, ImmutableArray<ScriptedItem> Items, int SlipsAt, int CorrectsAfter, bool IsUndone);

/// <summary>Plays each story twice: with a clerk who slips and corrects it, and with one who doesn't slip. Both must end alike.</summary>
public static partial class SlipStories
{
    private const int StepsBefore = 10;

    private static readonly ImmutableArray<MotionKind?> Seconds =
        [null, null, null, MotionKind.Amend, MotionKind.Refer, MotionKind.Postpone];

    /// <summary>The slip and its correction take some seconds.</summary>
    [GeneratedRegex(@"[0-9]{1,2}:[0-9]{2} [ap]\.m\.", RegexOptions.NonBacktracking)]
    private static partial Regex Time { get; }

    /// <summary>Empty if all stories end alike. Otherwise the first difference for each kind of slip.</summary>
    /// <param name="pages">More of what a league shows of the meeting, to be compared too.</param>
    public static string Failures(IEnumerable<int> seeds, Func<League, MeetingView, IEnumerable<string>> pages) => string.Join("\n\n",
        seeds.AsParallel().AsOrdered().Select(seed => (Slip: SlipOf(seed), Fault: FaultOf(seed, pages)))
            .Where(story => story.Fault is not null).AsSequential().DistinctBy(story => story.Slip).Select(story => story.Fault));

    private static Slip SlipOf(int seed) => (Slip)(1 + (seed % (Enum.GetValues<Slip>().Length - 1)));

    private static string? FaultOf(int seed, Func<League, MeetingView, IEnumerable<string>> pages)
    {
        var (truth, slipped) = (new League(), new League());
        try
        {
            var (expected, found) = (Play(truth, seed, Slip.None, pages), Play(slipped, seed, SlipOf(seed), pages));
            if (expected.SequenceEqual(found, StringComparer.Ordinal))
                return null;
            return Told($"lacks:\n  {string.Join("\n  ", expected.Except(found, StringComparer.Ordinal))}\n"
                + $"and has:\n  {string.Join("\n  ", found.Except(expected, StringComparer.Ordinal))}");
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            return Told($"throws {thrown}");
        }

        string Told(string fault) =>
            FormattableString.Invariant($"{SlipOf(seed)} (seed {seed}) {fault}\nThe story:\n  {string.Join("\n  ", slipped.Story)}");
    }

    private static List<string> Play(League league, int seed, Slip slip, Func<League, MeetingView, IEnumerable<string>> pages)
    {
        foreach (var step in Stories.Of(seed).Take(StepsBefore))
            league.Play(step);
        var random = new Random(seed);
        var script = ScriptOf(random, SlipOf(seed));
        var meeting = league.Hold(script, slip);
        var isBoardFirst = random.Next(3) == 0 && script.CorrectsAfter == script.Items.Length && League.Bodies[script.Body] == League.Eq;
        if (!isBoardFirst)
        {
            league.Hub.WaitUntil(league.Hub.Now.AddDays(random.Next(3)));
            league.CorrectAll();
            var view = league.View(meeting);
            return [.. Minutes(view), .. pages(league, view), .. Results(league, meeting), .. Elsewhere(league)];
        }

        var board = league.BoardMeets();
        league.CorrectAll();
        return [.. Minutes(league.View(meeting)), .. Results(league, meeting), .. Recommended(league), .. Unnoted(league, meeting, board)];
    }

    private static MeetingScript ScriptOf(Random random, Slip slip)
    {
        var count = 1 + random.Next(3);
        var slipsAt = random.Next(count);
        ImmutableArray<ScriptedItem> items =
        [
            .. Enumerable.Range(0, count).Select(_ => new ScriptedItem(random.Next(6), Seconds[random.Next(Seconds.Length)],
                random.Next(4) == 0 ? VoteMethod.Voice : VoteMethod.RollCall, Ayes: 1 + random.Next(4), random.Next(2) == 0)),
        ];
        // A member's own ballot ties a vote to its words and its item, so those slips need a vote without one.
        if (slip is Slip.WrongWords or Slip.WrongItem)
            items = items.SetItem(slipsAt, items[slipsAt] with { HasOwnBallot = false });
        int[] bodies = [0, 0, 0, 1, 3, 5];
        var correctsAfter = random.Next(2) == 0 ? count : random.Next(slipsAt, count);
        return new(bodies[random.Next(bodies.Length)], items, slipsAt, correctsAfter, IsUndone: random.Next(3) == 0);
    }

    private static IEnumerable<string> Minutes(MeetingView meeting)
    {
        var blocks = ActionMinutes.Of(meeting, League.Names).Where(block => !block.IsCorrection);
        return blocks.Select(block => Time.Replace(block.Text, "(time)"));
    }

    private static IEnumerable<string> Results(League league, MeetingId meeting) => league.Hub.Notices.Select(tell => tell.Notice)
        .Where(notice => notice.Type == MeetingNotices.Result && notice.Address == $"/meetings/{meeting}")
        .Select(notice => $"Told: {notice.Sentence} {notice.Excerpt}").Order(StringComparer.Ordinal);

    private static IEnumerable<string> Recommended(League league) =>
        from bill in League.Bills
        from word in league.PositionOn(bill).OfCommittees.OrderBy(word => word.By!.Group.Value, StringComparer.Ordinal)
        where word.Standing == ResolutionStanding.Adopted
        select $"{word.By!.Group} recommends {word.Words.InWords()} on {bill}";

    /// <summary>What a posted agenda says of a withdrawn recommendation or referral is part of the note of the correction.</summary>
    private static IEnumerable<string> Elsewhere(League league) =>
    [
        .. Recommended(league),
        .. League.Bills.Select(bill => $"The league on {bill}: {league.PositionOn(bill).InForce?.Words.InWords()}"),
        .. League.Bills.Select(bill => league.Hub.View<ReferralView, ReferralEvent>(ReferralId.Of(bill).Stream).ViewOf(League.Caucus))
            .Select(view => $"The caucus’s motion stands: {view?.MotionStands}"),
        .. league.Conference.Resolutions.SelectMany(one => one.Actions.Select(action => $"{one.Name}: {action.Verdict} {action.Votes}")),
        .. BusinessChecks.Places(league).Where(place => !IsWithdrawn(league, place))
            .Select(place => $"{place.Body} has {place.Item.Title} ({place.Item.Recommends?.InWords()})").Order(StringComparer.Ordinal),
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
                   word.By!.Meeting == meeting && word.Standing == ResolutionStanding.Adopted && word.Words == item.Text.Recommends)
               where !stands && !minutes.Contains("stands as it was taken", StringComparison.Ordinal)
               select $"The Board’s minutes don’t say that {item.Text.Title} was wrong.";
    }
}
