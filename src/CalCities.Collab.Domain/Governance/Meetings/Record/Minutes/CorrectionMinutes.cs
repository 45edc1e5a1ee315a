using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Corrections as the minutes list them: at the top if they changed a result, and otherwise at the end.</summary>
internal static class CorrectionMinutes
{
    private const int HeadingPart = 5 * ParagraphKey.HeadingPart;

    public static IEnumerable<MinutesBlock> OfResults(MeetingView view) =>
        Listed(view, "Corrected results", view.Proceedings.Where(step => step.Event is RecordCorrected { Results.IsEmpty: false }));

    /// <summary>A step that was undone at once is only in the log.</summary>
    public static IEnumerable<MinutesBlock> OfOtherFacts(MeetingView view) => Listed(view, "Corrections to the record",
        view.Proceedings.Where(step => step.Event is RecordCorrected { Results.IsEmpty: true, Confirmed: not null }));

    /// <summary>What the minutes add to a vote that rested on a wrong result; null for any other.</summary>
    public static string? NoteOn(MeetingView view, int vote)
    {
        var events = view.Proceedings.Select(step => step.Event);
        if (events.OfType<RecordCorrected>().Any(e => e.Rested.Contains(vote)))
            return "This vote rested on an earlier result that was corrected afterward. It stands as it was taken.";
        return events.OfType<SourceChanged>().FirstOrDefault(e => e.Votes.Contains(vote) && !e.AreMinutesFinal) is { } changed
            ? $"What brought this before the body (“{changed.Title}”) was changed or withdrawn afterward. The vote stands as it was taken."
            : null;
    }

    private static IEnumerable<MinutesBlock> Listed(MeetingView view, string heading, IEnumerable<Proceeding> steps)
    {
        foreach (var (place, step) in steps.Index())
        {
            var e = (RecordCorrected)step.Event;
            if (place == 0)
                yield return new(new(step.Version, HeadingPart), MinutesBlockKind.Heading, [new(heading)]) { IsCorrection = true };
            var who = e.Confirmed is { } confirmed
                ? $"Reason: {Ended(confirmed.Reason)} Entered by {AsSubject(e.By.DisplayName)} and confirmed by "
                    + AsSubject(confirmed.By.DisplayName)
                : $"Undone by {AsSubject(e.By.DisplayName)}";
            var signed = $"{who} on {California.LongDate(California.Day(step.At))}.";
            var rest = string.Join(' ', [.. e.Results, signed, .. ChangedAgain(view, step)]);
            yield return new(new(step.Version, HeadingPart + 1), MinutesBlockKind.Result, Labeled(e.What, rest)) { IsCorrection = true };
        }
    }

    /// <summary>A correction quotes its results, which a later one can outdate.</summary>
    private static IEnumerable<string> ChangedAgain(MeetingView view, Proceeding correction)
    {
        var after = view.Proceedings.Where(step => step.Version > correction.Version).Select(step => step.Event).ToList();
        var quoted = after.TakeWhile(e => e is not RecordCorrected).OfType<VoteCorrected>().Where(e => e.IsNewResult);
        var later = after.SkipWhile(e => e is not RecordCorrected).Select(e => (e as VoteCorrected)?.Vote ?? (e as VoteVoided)?.Vote);
        return quoted.Where(e => later.Contains(e.Vote))
            .Select(e => FormattableString.Invariant($"Vote {e.Vote} was corrected again afterward: see its item."));
    }
}
