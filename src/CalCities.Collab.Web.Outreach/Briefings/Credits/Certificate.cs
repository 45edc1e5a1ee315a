namespace CalCities.Collab.Briefings.Credits;

/// <summary>What a certificate of attendance says, the same on its page, in its PDF and where its number is checked.</summary>
public sealed record Certificate(BriefingId Briefing, BriefingPlan Plan, Registration Holder, int PollsAsked)
{
    public const string Title = "Certificate of Attendance", Provider = "League of California Cities";

    /// <summary>On the certificate itself, since a printed one has no banner.</summary>
    public const string MadeUp = "From a demonstration. This briefing and this certificate are made up.";

    public string Name => Holder.Particulars.Name;

    public string Number => CertificateNumbers.Printed(Holder.CertificateNumber!);

    public string Affiliation => Holder.Particulars is { License: not "" } licensed
        ? $"{licensed.Organization} · Bar or license number {licensed.License}"
        : Holder.Particulars.Organization;

    public string When => $"{BriefingWords.Day(Plan)}, {BriefingWords.Hours(Plan)}";

    public ImmutableArray<string> Attendance => PollsAsked > 0 ? [Minutes, Polls] : [Minutes];

    public ImmutableArray<string> Earned =>
        [.. Plan.Credits.Where(credit => credit.IsEarnedBy(Holder)).Select(credit =>
            $"{BriefingWords.Of(credit.Kind)} credit: {credit.Amount}")];

    public ImmutableArray<string> NotEarned =>
    [
        .. from credit in Plan.Credits
           where !credit.IsEarnedBy(Holder)
           select $"{BriefingWords.Of(credit.Kind)} credit not earned: it requires {BriefingWords.Requires(credit)}",
    ];

    private string Minutes =>
        FormattableString.Invariant($"Minutes present: {Holder.Minutes} of {Plan.Minutes}{ByStaff(Holder.AreMinutesCorrected)}");

    private string Polls =>
        FormattableString.Invariant($"Polls answered: {Holder.PollsAnswered} of {PollsAsked}{ByStaff(Holder.CorrectedPolls is not null)}");

    /// <summary>Null unless the briefing is over and they were there.</summary>
    public static Certificate? Of(BriefingId id, BriefingView briefing, Registration? holder, DateTimeOffset now) =>
        holder is { HasAttended: true } && briefing.PhaseAt(now) == BriefingPhase.Over
            ? new(id, briefing.Plan!, holder, Math.Max(holder.PollsAnswered, briefing.Polls.Count(poll => poll.IsOpen is not null)))
            : null;

    private static string ByStaff(bool isCorrected) => isCorrected ? ", as entered by league staff" : "";
}
