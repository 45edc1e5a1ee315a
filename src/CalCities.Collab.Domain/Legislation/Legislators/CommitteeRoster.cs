namespace CalCities.Collab.Legislators;

/// <summary>A committee as it stands: its imported members, linked to the legislators of today, with staff's corrections.</summary>
/// <param name="Years">The session that the list is of; null if unknown.</param>
/// <param name="Departed">Listed members who no longer sit in this house. Their seats count until the list is put right.</param>
/// <param name="Corrections">Those in force. A correction ends when a later session's members are imported.</param>
public sealed record CommitteeRoster(
    Chamber Chamber, string Name, string? Years, ImmutableArray<CommitteeMember> Members, ImmutableArray<CommitteeMember> Departed,
    ImmutableArray<SeatCorrection> Corrections)
{
    public string Key => LegislativeCommittee.KeyOf(Chamber, Name);

    public int Seats => Members.Length + Departed.Length;

    /// <summary>Its size is in doubt even in its own session: it has only lost members, or staff have yet to say it is whole.</summary>
    public bool IsUnconfirmed { get; init; }

    /// <summary>Only a list for which this is true may refuse a count or give a majority.</summary>
    public bool IsConfirmedFor(string? years) => !IsUnconfirmed && Years is not null && Years == years;

    /// <summary>Everyone whose seat counts.</summary>
    public string InWords() => string.Join(", ", Members.Concat(Departed).Select(member => member.Name));

    /// <summary>The name of the role that staff's correction gives a legislator; empty if there is none.</summary>
    public string CorrectedRoleOf(LegislatorId legislator) =>
        Corrections.FirstOrDefault(seat => seat.Legislator == legislator)?.Role.ToString() ?? "";

    internal static IEnumerable<CommitteeRoster> AllIn(Legislature legislature)
    {
        var view = legislature.View;
        var corrections = view.SeatCorrections.ToLookup(seat => seat.Key, StringComparer.Ordinal);
        var byName = view.Legislators.ToLookup(person => SearchText.Of(person.Name), StringComparer.Ordinal);
        // A list that was entered by hand is as old as its oldest entry, and only staff can say when it is whole.
        var byHand = view.SeatCorrections.OrderBy(seat => seat.Years, StringComparer.Ordinal)
            .Select(seat => new LegislativeCommittee(seat.Chamber, seat.Committee, []) { Years = seat.Years, IsUnconfirmed = true });
        return view.ImportedCommittees.Concat(byHand).DistinctBy(one => one.Key, StringComparer.Ordinal)
            .Select(listed => Of(listed, corrections[listed.Key], legislature, byName));
    }

    private static CommitteeRoster Of(
        LegislativeCommittee listed, IEnumerable<SeatCorrection> corrections, Legislature legislature, ILookup<string, Legislator> byName)
    {
        ImmutableArray<SeatCorrection> inForce = [.. corrections.Where(seat => string.CompareOrdinal(seat.Years, listed.Years) >= 0)];
        var members = listed.Members.Select(Linked).ToList();
        foreach (var seat in inForce)
        {
            if (legislature.Find(seat.Legislator) is not { } person)
                continue;
            members.RemoveAll(member => member.Legislator == person.Id);
            members.Add(new(person.Id, person.Name, seat.Role));
        }

        var serving = members.Where(member => member.Role != CommitteeRole.NotAMember)
            .DistinctBy(member => member.Legislator?.Value ?? member.Name, StringComparer.Ordinal).ToLookup(Serves);
        var key = listed.Key;
        var check = legislature.View.Checks.FirstOrDefault(one => one.Committee == key);
        var years = check is { IsConfirmed: true } ? check.Years : listed.Years;
        return new(listed.Chamber, listed.Name, years, [.. serving[true]], [.. serving[false]], inForce)
        {
            IsUnconfirmed = check is null ? listed.IsUnconfirmed : !check.IsConfirmed,
        };

        // An id is gone once staff have joined its person to another.
        CommitteeMember Linked(CommitteeMember member)
        {
            if (member.Legislator is { } id && legislature.Find(id) is not null)
                return member;
            var named = byName[SearchText.Of(member.Name)].Where(one => one.Terms.Any(term => term.District.Chamber == listed.Chamber));
            return member with { Legislator = named.ToList() is [var only] ? only.Id : null };
        }

        bool Serves(CommitteeMember member) => member.Legislator is not { } id
            || (legislature.Find(id) is { } person && legislature.IsSitting(person) && person.Latest.District.Chamber == listed.Chamber);
    }
}
