using static CalCities.Collab.Meetings.MinutesNames;
using static CalCities.Collab.Meetings.MinutesWords;

namespace CalCities.Collab.Meetings;

/// <summary>Members' disputes in the minutes: at the top while they wait, and at the end if they were declined.</summary>
internal static class DisputeMinutes
{
    private const int HeadingPart = 6 * ParagraphKey.HeadingPart;

    public static IEnumerable<MinutesBlock> OfWaiting(MeetingView view) =>
        Listed("Disputed entries", view.Disputes.Where(raised => raised.Declined is null));

    public static IEnumerable<MinutesBlock> OfDeclined(MeetingView view) =>
        Listed("Disputed entries that stand", view.Disputes.Where(raised => raised.Declined is not null));

    private static IEnumerable<MinutesBlock> Listed(string heading, IEnumerable<RaisedDispute> disputes)
    {
        foreach (var (place, raised) in disputes.Index())
        {
            if (place == 0)
                yield return new(new(raised.Number, HeadingPart), MinutesBlockKind.Heading, [new(heading)]) { IsCorrection = true };

            var answer = raised.Declined is { Reason: { } reason } declined
                ? $"{AsSubject(declined.By.DisplayName)} declined to correct it: {Quoted(reason)}"
                : "No officer has answered.";
            var runs = Labeled(raised.What, $"The member says: {Quoted(raised.Proposal.Reason)} {answer}");
            yield return new(new(raised.Number, HeadingPart + 1), MinutesBlockKind.Result, runs) { IsCorrection = true };
        }
    }
}
