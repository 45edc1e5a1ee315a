using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>When a meeting in session lost its quorum or gained it. Who leaves during a recess counts when the meeting resumes.</summary>
internal static class QuorumMinutes
{
    /// <summary>A sentence for each such event, by its version.</summary>
    public static Dictionary<long, string> Changes(MeetingView view, Proceeding? call)
    {
        Dictionary<long, string> sentences = [];
        if (call is not { Quorum: { } first })
            return sentences;
        var (hasQuorum, hadOne) = (first.Present >= first.Needed, first.Present >= first.Needed);
        var steps = view.Proceedings.SkipWhile(step => step.Version <= call.Version)
            .TakeWhile(step => step.Event is not Adjourned).ToList();
        foreach (var (place, step) in steps.Index())
        {
            var isHandover = step.Event is Left left && (steps.ElementAtOrDefault(place + 1)?.Event as CheckedIn)?.Seat == left.Seat
                && steps[place + 1].At == step.At;
            if (step is not { IsLate: false, Quorum: var (present, needed) } || isHandover || (present >= needed) == hasQuorum)
                continue;
            var change = hasQuorum ? "The quorum was lost" : hadOne ? "The quorum was regained" : "A quorum was reached";
            sentences[step.Version] = $"{change} at {Time(step.At, call.At)}, with {present} present and {needed} required.";
            (hasQuorum, hadOne) = (!hasQuorum, true);
        }

        return sentences;
    }
}
