using static System.FormattableString;

namespace CalCities.Collab.Legislators;

/// <summary>
/// Decides which session an imported list of members is of. Open States doesn't say. Until it has a new session's committees, it lists
/// the last session's, less those who left.
/// </summary>
/// <param name="latest">The session of the Legislature's latest extract; null before any.</param>
/// <param name="day">The day of the import.</param>
public sealed class CommitteeDating(LegislatureView view, string? latest, DateOnly day)
{
    private readonly int firstYear = California.FirstYearOfSessionOn(day);

    /// <summary>The session under way on the day of the import.</summary>
    public string Session => Invariant($"{firstYear}{firstYear + 1}");

    private string EarlierSession => Invariant($"{firstYear - 2}{firstYear - 1}");

    /// <summary>The houses name their committees in a session's first December and January.</summary>
    private bool IsEarlyInSession => day < new DateOnly(firstYear, 2, 1);

    /// <summary>
    /// True if only staff can tell. A new name proves nothing in these months, since it may have joined after the hub's last import.
    /// </summary>
    public bool MustAsk(LegislativeCommittee listed)
    {
        if (!IsEarlyInSession || (latest ?? Session) != Session)
            return false;
        if (Before(listed) is not { } before)
            return true;
        var isCurrent = before.Years == Session && !before.IsUnconfirmed;
        return !isCurrent && listed.HasGainedSince(before);
    }

    /// <param name="currentHouses">The houses whose lists staff say are the new session's.</param>
    public LegislativeCommittee Date(LegislativeCommittee listed, ImmutableArray<Chamber> currentHouses)
    {
        if (MustAsk(listed))
            return listed with { Years = currentHouses.Contains(listed.Chamber) ? Session : EarlierSession, IsUnconfirmed = false };
        if (Before(listed) is not { } before || listed.HasGainedSince(before))
            return listed with { Years = latest, IsUnconfirmed = false };

        // A vacant seat counts toward the majority, and Open States leaves it out.
        var hasShrunk = listed.Members.Length < before.Members.Length;
        return listed with { Years = before.Years, IsUnconfirmed = before.IsUnconfirmed || hasShrunk };
    }

    /// <summary>Earlier releases gave every list the latest session. It keeps that, and is unconfirmed where nobody could know.</summary>
    internal LegislativeCommittee Review(LegislativeCommittee stored)
    {
        var dated = Date(stored, currentHouses: []);
        var years = stored.Years ?? latest;
        return stored with { Years = years, IsUnconfirmed = dated.IsUnconfirmed || dated.Years != years };
    }

    /// <summary>A list without a session is nothing to compare with.</summary>
    private LegislativeCommittee? Before(LegislativeCommittee listed) =>
        view.ImportedCommittee(listed.Key) is { Years: not null } before ? before : null;
}
