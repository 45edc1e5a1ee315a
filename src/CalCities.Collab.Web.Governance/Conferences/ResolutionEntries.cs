using CalCities.Collab.Ledger;
using static System.FormattableString;

namespace CalCities.Collab.Conferences;

/// <summary>Each body's action on a resolution, with its text. The vote itself is its meeting's entry.</summary>
internal sealed class ResolutionEntries : ILedgerSource
{
    public string StreamType => "conference";

    public async Task<LedgerEntry?> EntryOf(Recorded<object> recorded, PastViews views)
    {
        if (recorded.Event is not ConferenceEvent.ActionRecorded e
            || await views.After<ConferenceVisibility, Conference, ConferenceEvent>(recorded) is not { Plan: { } plan } conference)
            return null;
        var resolution = conference.Find(e.Number)!;
        var (subject, about) = (Invariant($"{recorded.Stream}/{e.Number}/{e.Meeting}"), $"{plan.Title}, {resolution.Heading}");
        var status = ResolutionWords.Of(ResolutionRoute.Of(conference, resolution).Stage, resolution.Draft.IsPetition, false);
        LedgerEntry entry = e.Action is { } action
            ? new(EntryKind.ResolutionDecided, subject, action.InWords(resolution.Name).TrimEnd('.'),
                [about, .. LinesOf(resolution, action)], recorded.Time)
            : new(EntryKind.DecisionUndone, subject, $"{resolution.Name}: one body’s vote undone",
                [about, "A vote on it was voided, reconsidered or entered by mistake.", $"Its status after that: {status}."],
                recorded.Time);
        return entry with { Address = Invariant($"/conferences/{recorded.Stream.Key}/{e.Number}") };
    }

    /// <summary>A failed motion keeps no amendments, and a referral only those that the body had adopted.</summary>
    private static IEnumerable<string> LinesOf(ConferenceResolution resolution, BodyAction action) =>
        action.Changes.Apply(resolution.Draft.Text).Select(line => $"{line.Label}. {line.Words}").Prepend(action switch
        {
            { IsReferredAsAmended: true } => "The text as amended and referred:",
            { IsPutOff: true } => "The text as amended so far:",
            { Verdict: null } => "The text as submitted, without amendments:",
            _ => "The text as decided:",
        });
}
