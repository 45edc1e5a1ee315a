using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Simulation;

/// <summary>Whether the policy book, its notices and the Board's agendas follow the votes that stand.</summary>
public static class PolicyChecks
{
    public static IEnumerable<Fault> Of(League league) => league.Book.Current.IsEmpty ? [] : [.. Book(league), .. Recommendations(league)];

    private static List<(TakenVote Vote, MotionWords Words)> Adopted(League league, GroupPower power) =>
    [
        .. from vote in league.Model.Standing
           where vote is { Decides: true, Passed: true } && league.PowerOf(vote.Body) == power
           from matter in vote.Matters
           where matter.Words?.Policy is not null
           select (vote, matter.Words!),
    ];

    private static IEnumerable<Fault> Book(League league)
    {
        var (policies, votes, applied) = (League.FirstPolicies.Split("\n\n").ToList(), new List<string>(), 0);
        foreach (var (vote, words) in Adopted(league, GroupPower.Decides))
        {
            var (change, at) = (words.Policy!, words.Policy!.Number - 1);
            var fits = change.Action == PolicyAction.Add || policies[at] == change.Was || (policies[at] == words.Text && words.Text != "");
            if (change.Action == PolicyAction.Add)
                policies.Add(words.Text);
            else if (fits)
                policies[at] = words.Text;
            applied += fits ? 1 : 0;
            votes.Add(Invariant($"{words.Text} {vote.Yes}–{vote.No} {(fits ? "Applied" : "Held")}"));
        }

        var expected = string.Join(' ', policies.Where(words => words != "").Distinct(StringComparer.Ordinal));
        var found = string.Join(' ', league.Book.Current.SelectMany(chapter => chapter.Paragraphs));
        if (found != expected)
            yield return new("The book has other policies", $"“{found}” should be “{expected}”.");
        var shown = league.Book.Changes.Where(one => one.State != BookChangeState.Undone)
            .Select(one => $"{one.Now} {one.Vote.Count} {one.State}").Order(StringComparer.Ordinal).ToList();
        if (!shown.SequenceEqual(votes.Order(StringComparer.Ordinal), StringComparer.Ordinal))
            yield return new("The book shows other votes", $"{string.Join("; ", shown)} should be {string.Join("; ", votes)}.");
        if (league.Hub.Notices.Count(told => told.Notice.Type == BookNotices.Changed) != applied)
            yield return new("Notices tell of other changes to the book", Invariant($"It has {applied}."));
    }

    private static IEnumerable<Fault> Recommendations(League league)
    {
        var standing = Adopted(league, GroupPower.Recommends);
        var waiting = BusinessChecks.Places(league).Where(place => place.Body == GroupId.Board && IsRecommendation(place.Item)).ToList();
        foreach (var place in waiting)
        {
            var words = place.Item.Recommends;
            if (waiting.Count(other => other.Item.Recommends == words) > standing.Count(one => one.Words == words))
                yield return new("The Board is given a policy that isn’t recommended", $"“{words!.InWords()}” is on {place}.");
        }

        foreach (var (vote, words) in standing)
        {
            var isAnswered = league.Model.Standing.Any(later => later.Body == GroupId.Board
                && later is { Settles: true } or { SendsOn: true, Motion.To.Meeting: null }
                && later.Matters.Any(matter => matter.Item.Text.Recommends == words));
            if (!isAnswered && !waiting.Exists(place => place.Item.Recommends == words))
                yield return new("A recommended policy is lost", $"That of {vote} is not before the Board.");
        }
    }

    private static bool IsRecommendation(ItemText item) =>
        item is { Recommends.Policy: not null, Referral: null } && item.Title.StartsWith("Policy statement:", StringComparison.Ordinal);
}
