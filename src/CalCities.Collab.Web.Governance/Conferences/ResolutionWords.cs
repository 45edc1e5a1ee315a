using System.Diagnostics;
using CalCities.Collab.Design;
using static System.FormattableString;

namespace CalCities.Collab.Conferences;

/// <summary>One thing that was done with a resolution. Action: null unless a body did it.</summary>
public sealed record TrailStep(DateTimeOffset At, string Words, BodyAction? Action = null);

/// <summary>A resolution's standing and history in words, the same on its pages and in the packet.</summary>
public static class ResolutionWords
{
    public const string PublicSources = "the league’s resolutions page on calcities.org and its news of 2022 and 2023";

    public static string Of(ResolutionStage stage, bool isPetition, bool isPastDeadline) => stage switch
    {
        ResolutionStage.Draft when isPastDeadline => "Missed the deadline",
        ResolutionStage.Draft => isPetition ? "Gathering signatures" : "Gathering concurrence",
        ResolutionStage.AwaitsReferral => "Submitted",
        ResolutionStage.InPolicyCommittee => "In policy committee",
        ResolutionStage.InResolutionsCommittee => "In committee",
        ResolutionStage.BeforeAssembly => "Before the Assembly",
        ResolutionStage.Referred => "Referred, still open",
        ResolutionStage.Adopted => "Adopted",
        ResolutionStage.Rejected => "Not adopted",
        ResolutionStage.ActedOnAfterReferral => "Acted on after referral",
        ResolutionStage.NotApproved => "Not approved in committee",
        ResolutionStage.Disqualified => "Disqualified",
        ResolutionStage.Withdrawn => "Withdrawn",
        _ => throw new UnreachableException($"No words for {stage}."),
    };

    public static Tone ToneOf(ResolutionRoute route) => route switch
    {
        { Stage: ResolutionStage.Adopted } => Tone.Green,
        { IsOpen: true } => Tone.Gold,
        _ => Tone.Gray,
    };

    public static string About(ConferenceResolution resolution) =>
        $"Sponsor: {resolution.Sponsor.Name}.{(resolution.Draft.IsPetition ? " By petition." : "")}"
        + (resolution.Draft.AmendsBylaws ? " It amends the bylaws." : "");

    public static string Cities(int count) => Plural.Of(count, "city", "cities");

    public static string Signers(ConferenceResolution resolution) => string.Join(", ", resolution.Signatures
        .Select(signature => signature.CityName + (signature.IsOnPaper ? " (on paper)" : "")).Order(StringComparer.OrdinalIgnoreCase));

    public static string Deadlines(ConferencePlan plan) =>
        $"Resolutions are due by {California.Appointment(plan.SubmitBy)}. Petitions close {California.Appointment(plan.SignBy)}.";

    public static IEnumerable<string> Rules(Conference conference)
    {
        var plan = conference.Plan!;
        yield return $"A resolution needs the concurrence of {Cities(plan.Concurrences)}, "
            + (plan.SponsorCounts ? "which may include the sponsor’s own." : "not counting the sponsor’s own.");
        yield return $"It reaches the {conference.AssemblyName} if the {conference.CommitteeName} approves it, or if "
            + (plan.NeedsAllCommittees ? "all its policy committees do." : "one of its policy committees does.");
        yield return Invariant($"A petition needs the delegates of {Cities(plan.Signatures)}: {plan.PetitionPercent}% of ")
            + Invariant($"{plan.MemberCities} member cities. Only disqualification keeps it from the {conference.AssemblyName}.");
        yield return $"A bylaws amendment needs {plan.BylawsShare.Words} of the votes.";
    }

    public static IEnumerable<TrailStep> Trail(Conference conference, ConferenceResolution resolution)
    {
        const string SetAside = " The president later left this committee out, so its referral and any amendments no longer apply.";
        List<TrailStep> steps =
        [
            .. from action in resolution.PutOff.Concat(resolution.Actions)
               select new TrailStep(action.At, action.InWords() + (resolution.SetsAside(action) ? SetAside : ""), action),
        ];
        steps.InsertRange(0,
            from referral in resolution.Referrals.Index()
            let to = string.Join("; ", referral.Item.Committees.Select(one => one.Name).DefaultIfEmpty(conference.CommitteeName))
            let did = referral.Index == 0 ? "referred it" : "changed the referral"
            select new TrailStep(referral.Item.At, $"The president {did} to {to}."));
        if (resolution.Submitted is { } submitted)
            steps.Insert(0, new(submitted, resolution.Draft.IsPetition ? "It qualified by petition." : "It was submitted."));
        if (resolution.Withdrawn is { } withdrawn)
            steps.Add(new(withdrawn, resolution.IsWithdrawnByStaff ? "League staff entered its withdrawal." : "Its sponsor withdrew it."));
        return steps.OrderBy(step => step.At);
    }
}
