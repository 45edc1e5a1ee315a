using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Corrections in the words of the record. View: with the event.</summary>
public static class CorrectionText
{
    /// <summary>"The vote of Mayor, Davis was entered as Yes, and Committee Clerk corrected it to No: misheard".</summary>
    public static string Of(BallotCorrection correction) =>
        $"The vote of {correction.Name} was entered as {correction.Was}, "
        + $"and {correction.By.DisplayName} corrected it to {correction.Choice}: {correction.Reason}";

    internal static string Of(MeetingView view, MeetingEvent.BallotCorrected e)
    {
        var count = e.Why.Count;
        var numbers = FormattableString.Invariant($"Vote {e.Vote} now counts {count.Yes} Yes, {count.No} No, {count.Abstain} abstaining.");
        return $"{numbers} {Of(view.Session!.Votes.ResultOf(e.Vote)!.Corrections[^1])}";
    }

    internal static string Of(MeetingView view, MeetingEvent.BusinessReopened e)
    {
        var titles = e.Items.Where(item => !view.Session!.Business.IsFinished(item)).Select(view.Plan!.Find).OfType<AgendaItem>()
            .Select(item => $"“{item.Text.Title}”").ToList();
        return titles.Count == 0
            ? FormattableString.Invariant($"The motion of vote {e.Vote} is undecided")
            : $"Before the body again: {string.Join(", ", titles)}";
    }
}
