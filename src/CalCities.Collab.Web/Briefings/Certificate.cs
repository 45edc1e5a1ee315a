using System.Collections.Immutable;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Briefings;

/// <summary>A certificate of attendance.</summary>
internal static class Certificate
{
    /// <summary>Null unless the briefing is over and they were there.</summary>
    public static Paper? Of(BriefingView briefing, Registration? one, DateTimeOffset now)
    {
        if (one is not { HasPlace: true, Minutes: > 0, Particulars: var who } || briefing.PhaseAt(now) != BriefingPhase.Over)
            return null;
        var (plan, polls) = (briefing.Plan!, briefing.Polls.Count(poll => poll.IsOpen is not null));
        var credits = new PaperPart.Table("Credit", ["Credit", "Requires", "Result"], [3, 3, 2],
        [
            .. from credit in plan.Credits
               select ImmutableArray.Create(
                   BriefingWords.Of(credit), BriefingWords.Requires(credit), credit.IsEarnedBy(one) ? "Earned" : "Not earned"),
        ]);
        return new("Certificate of attendance",
        [
            new PaperPart.Heading(1, who.Name),
            PaperPart.Plain(who.License.Length > 0 ? $"{who.Organization}, bar or license number {who.License}" : who.Organization),
            new PaperPart.Heading(2, plan.Title),
            PaperPart.Plain($"Live online, scheduled for {BriefingWords.When(plan)}"),
            PaperPart.Plain(FormattableString.Invariant(
                $"Minutes present: {one.Minutes} of {plan.Minutes}{(one.AreMinutesCorrected ? ", as entered by league staff" : "")}")),
            PaperPart.Plain(FormattableString.Invariant($"Polls answered: {one.PollAnswers.Count} of {polls}")),
            .. new[] { credits }.Where(table => !table.Rows.IsEmpty),
            PaperPart.Plain($"Provider: League of California Cities. Contact: {plan.Contact}"),
        ]);
    }
}
