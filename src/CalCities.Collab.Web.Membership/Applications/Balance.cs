using CalCities.Collab.Groups;

namespace CalCities.Collab.Applications;

/// <summary>
/// A group's roster as one desk needs it, for the term that a round fills. Divisions: those with someone on it. Newcomers: those whom
/// this desk has appointed in the round.
/// </summary>
public sealed record Balance(
    GroupView Group, NextTerm? Term, ImmutableArray<RosterRow> Seated, int Allotted, int Free,
    IReadOnlySet<GroupId> Divisions, int Newcomers)
{
    public int Elected => Seated.Count(row => row.IsElected);

    public bool NeedsElectedMajority => Group.Kind == GroupKind.PolicyCommittee;

    /// <summary>Why this seat can't be offered; null when it can.</summary>
    public string? Validate(Application application, Role role)
    {
        if (role != Role.Member && Seated.Any(row => row.Role == role && row.Member != application.Member))
            return "That office is filled.";
        var hasSeat = Seated.Any(row => row.Member == application.Member && row.By is not null);
        return Free > 0 || hasSeat ? null : "You have no open seat there.";
    }

    /// <summary>What the appointment would do to the balance; empty where it changes nothing of note.</summary>
    public string EffectOf(Application application)
    {
        if (!NeedsElectedMajority || Seated.Any(row => row.Member == application.Member))
            return "";
        if (!application.IsElected && Elected * 2 <= Seated.Length + 1)
            return "⚠ Elected officials would not be the majority.";
        return Divisions.Contains(application.Division) ? "" : "The first member from their division.";
    }
}
