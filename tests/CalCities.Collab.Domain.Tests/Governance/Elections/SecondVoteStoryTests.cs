using CalCities.Collab.Meetings.Record;
using static System.FormattableString;

namespace CalCities.Collab.Elections;

public sealed class SecondVoteStoryTests
{
    [Fact]
    public void Two_officers_find_no_silent_way_to_seat_a_loser()
    {
        Dictionary<string, string[]> shortest = new(StringComparer.Ordinal);
        HashSet<Type> tried = [];
        var (secondVotes, changedResults) = (0, 0);
        foreach (var seed in Enumerable.Range(0, Effort.Of(gate: 100, full: 10_000)))
        {
            var story = new SecondVoteStory(seed);
            story.Play();
            tried.UnionWith(story.Tried);
            (secondVotes, changedResults) = (secondVotes + story.SecondVotes, changedResults + story.ChangedResults);
            foreach (var fault in story.Faults.Where(one => !shortest.TryGetValue(one, out var known) || story.Done.Count < known.Length))
                shortest[fault] = [Invariant($"{fault} Seed {seed}:"), .. story.Done];
        }

        Assert.True(shortest.Count == 0, string.Join("\n\n", shortest.Values.Select(lines => string.Join("\n  ", lines))));
        Type[] corrections = [typeof(RecordCorrection.Absent), typeof(RecordCorrection.Attended), typeof(RecordCorrection.NeverHappened)];
        Type[] onlyTheHubSends = [typeof(ElectionCommand.WithdrawDeparted)];
        Assert.Empty(typeof(ElectionCommand).GetNestedTypes().Except(onlyTheHubSends).Concat(corrections).Except(tried));
        Assert.NotEqual(0, secondVotes);
        Assert.NotEqual(0, changedResults);
    }
}
