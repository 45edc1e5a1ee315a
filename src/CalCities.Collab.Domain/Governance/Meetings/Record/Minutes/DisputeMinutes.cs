using static CalCities.Collab.Meetings.Record.MinutesNames;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Members' disputes in the minutes: at the top while they wait, and at the end if they were declined.</summary>
public static class DisputeMinutes
{
    private const int HeadingPart = 6 * ParagraphKey.HeadingPart;

    internal static IEnumerable<MinutesBlock> OfWaiting(MeetingView view) =>
        Listed(view, "Disputed entries", view.Disputes.Where(raised => raised.Declined is null));

    internal static IEnumerable<MinutesBlock> OfDeclined(MeetingView view) =>
        Listed(view, "Disputed entries that stand", view.Disputes.Where(raised => raised.Declined is not null));

    /// <summary>
    /// The minutes as the public reads them: they say that an entry was disputed and how that ended, without anyone's own words about it.
    /// It works on the written blocks, since final minutes are stored with those words.
    /// </summary>
    public static ImmutableArray<MinutesBlock> ForThePublic(MeetingView view, ImmutableArray<MinutesBlock> blocks)
    {
        var disputes = view.Proceedings.Where(step => step.Event is MeetingEvent.CorrectionProposed { Proposal.Dispute: not null })
            .ToDictionary(step => step.Version, step => (MeetingEvent.CorrectionProposed)step.Event);
        var confirmed = view.Proceedings
            .Where(step => step.Event is MeetingEvent.RecordCorrected { Confirmed: { } e } && disputes.ContainsKey(e.Proposal))
            .ToDictionary(step => step.Version, step => ((MeetingEvent.RecordCorrected)step.Event).Confirmed!.Reason);
        return [.. blocks.Select(block => block.IsCorrection && block.Kind == MinutesBlockKind.Result ? WithoutOwnWords(block) : block)];

        MinutesBlock WithoutOwnWords(MinutesBlock block)
        {
            if (disputes.TryGetValue(block.Key.Line, out var proposed))
            {
                var dispute = view.AllDisputes.Find(one => one.Number == block.Key.Line);
                return block with { Runs = Labeled(proposed.What, Ending(view, dispute)) };
            }
            if (!confirmed.TryGetValue(block.Key.Line, out var said))
                return block;
            const string Instead = "A member had disputed the entry.";
            var reason = $"Reason: {Ended(said)}";
            var runs = block.Runs.Select(run => run with { Text = run.Text.Replace(reason, Instead, StringComparison.Ordinal) });
            return block with { Runs = [.. runs] };
        }
    }

    /// <summary>What the minutes and the member's statement say of a dispute that no officer has answered.</summary>
    public static string Unanswered(MeetingView view) => view.Plan!.Minutes.AreFinal
        ? "The body approved the minutes with this dispute in them, so the entry stands."
        : "No officer has answered.";

    private static string Ending(MeetingView view, RaisedDispute? raised) => raised?.State switch
    {
        DisputeState.Declined => $"{AsSubject(raised.Declined!.By.DisplayName)} declined to correct it, so the entry stands.",
        DisputeState.Withdrawn => "The member withdrew the dispute.",
        DisputeState.Corrected => "The entry was corrected.",
        _ => Unanswered(view),
    };

    private static IEnumerable<MinutesBlock> Listed(MeetingView view, string heading, IEnumerable<RaisedDispute> disputes)
    {
        foreach (var (place, raised) in disputes.Index())
        {
            if (place == 0)
                yield return new(new(raised.Number, HeadingPart), MinutesBlockKind.Heading, [new(heading)]) { IsCorrection = true };

            var answer = raised.Declined is { Reason: { } reason } declined
                ? $"{AsSubject(declined.By.DisplayName)} declined to correct it: {Quoted(reason)}"
                : Unanswered(view);
            var runs = Labeled(raised.What, $"The member says: {Quoted(raised.Proposal.Reason)} {answer}");
            yield return new(new(raised.Number, HeadingPart + 1), MinutesBlockKind.Result, runs) { IsCorrection = true };
        }
    }
}
