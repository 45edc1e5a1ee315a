namespace CalCities.Collab.Applications;

/// <summary>Rounds and applications in words.</summary>
internal static class RoundWords
{
    public static string Of(Purpose purpose) => purpose switch
    {
        Purpose.PolicyCommittees => "Policy committees",
        Purpose.Chairs => "Chairs and vice chairs",
        Purpose.CoastalLeadership => "Coastal Leadership Committee",
        _ => "Caucus boards",
    };

    public static string WhoDecides(Purpose purpose) => purpose switch
    {
        Purpose.PolicyCommittees => "One form goes to your division, department, caucus and the league president, in that order.",
        Purpose.Chairs => "The league president names each policy committee’s chair and vice chair.",
        Purpose.CoastalLeadership => "Each coastal region has its own seats.",
        _ => "Each caucus fills its board from its own members.",
    };

    public static string Days(RoundPlan plan, bool isFinished, DateTimeOffset now)
    {
        if (isFinished)
            return "This round is finished.";
        if (California.Day(now) < plan.FirstDay)
            return $"Opens {California.Date(plan.FirstDay)}.";
        var last = California.Date(plan.LastDay);
        return plan.IsOpenAt(now) ? $"Apply by {last}, 11:59 p.m. Pacific time." : $"Closed {last}.";
    }

    public static string Of(Applicant applicant) => applicant.Progress switch
    {
        Progress.Appointed { Offer: var seat } => $"Appointed {seat.InWords(applicant.Application.NameOf(seat.Group))}",
        Progress.NotPlaced => "Not placed",
        Progress.Withdrawn => "Withdrawn",
        _ when applicant.With == Reviewer.Another => "Passed on",
        _ => $"With the {applicant.With.Name}",
    };
}
