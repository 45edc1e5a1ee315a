using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Legislators;

/// <summary>What importing a file of Open States would change, in words and as the command.</summary>
internal sealed class OpenStatesPlan
{
    private readonly Legislature legislature;
    private readonly Dictionary<string, LegislatorId> byOpenStatesId = new(StringComparer.Ordinal);

    public OpenStatesPlan(OpenStatesFile file, Legislature legislature)
    {
        this.legislature = legislature;
        Notes = [.. file.Notes];
        foreach (var person in legislature.Sitting.Where(person => person.OpenStatesId.Length > 0))
            byOpenStatesId[person.OpenStatesId] = person.Id;
        ImmutableArray<ImportedContact> contacts = [.. file.People.Select(ContactOf).OfType<ImportedContact>()];
        var committees = file.Committees.Select(CommitteeOf).DistinctBy(one => one.Key, StringComparer.Ordinal).ToImmutableArray();
        var known = legislature.View.ImportedCommittees.ToDictionary(one => one.Key, StringComparer.Ordinal);
        foreach (var committee in committees)
        {
            if (!known.Remove(committee.Key, out var before) || !before.Members.SequenceEqual(committee.Members))
                Changes.Add($"{committee.Chamber} {committee.Name}: {Difference(before, committee)}.");
        }

        if (file.HasAllCommittees && !committees.IsEmpty)
            Changes.AddRange(known.Values.Select(gone => $"{gone.Chamber} {gone.Name}: no longer listed, so it is removed."));
        Command = new(contacts, committees, file.HasAllCommittees);
    }

    public LegislatureCommand.ImportDetails Command { get; }

    public List<string> Changes { get; } = [];

    public List<string> Notes { get; }

    private static string Difference(LegislativeCommittee? before, LegislativeCommittee now)
    {
        var (was, names) = (before?.Members.Select(one => one.Name).ToList(), now.Members.Select(one => one.Name).ToList());
        if (was is null)
            return $"{names.Count} members";
        var parts = names.Except(was, StringComparer.Ordinal).Select(name => $"{name} joins")
            .Concat(was.Except(names, StringComparer.Ordinal).Select(name => $"{name} leaves"));
        return string.Join(", ", parts.DefaultIfEmpty("the same members, in other roles or newly linked"));
    }

    /// <summary>The seat and the surname must both fit. A successor of the same surname has another id.</summary>
    private ImportedContact? ContactOf(OpenStatesPerson listed)
    {
        var person = legislature.In(listed.District);
        var hasOtherId = person is { OpenStatesId.Length: > 0 } && listed.Id.Length > 0 && person.OpenStatesId != listed.Id;
        if (person is null || !Succession.ShareSurname(person.Latest.Last, listed.Surname) || (hasOtherId && !HasName(person, listed.Name)))
        {
            Notes.Add($"{listed.Name} is listed for {listed.District}, where the Legislature’s extract has {person?.Name ?? "nobody"}. "
                + "Import the newer of the two again.");
            return null;
        }

        var id = listed.Id.Length > 0 ? listed.Id : person.OpenStatesId;
        byOpenStatesId[id] = person.Id;
        if (person.Imported != listed.Contact)
        {
            var kept = person.Corrections == Contact.None ? "" : " Staff’s corrections stay.";
            Changes.Add($"{person.Name}: offices, with the Capitol at {LegislatorWords.Phone(listed.Contact.CapitolPhone)}.{kept}");
        }

        return new(person.Id, id, listed.Contact);
    }

    private LegislativeCommittee CommitteeOf(OpenStatesCommittee listed)
    {
        List<CommitteeMember> members = [];
        foreach (var (id, name, role) in listed.Members.DistinctBy(member => member.Name, StringComparer.Ordinal))
        {
            var words = SearchText.Of(role);
            if (words.Contains(" alternate ", StringComparison.Ordinal))
            {
                Notes.Add($"{name} is an alternate on {listed.Chamber} {listed.Name}, and isn’t counted as a member.");
                continue;
            }

            var named = legislature.Sitting.Where(one => one.Latest.District.Chamber == listed.Chamber && HasName(one, name)).ToList();
            var byName = named is [var only] ? only.Id : (LegislatorId?)null;
            var person = id.Length > 0 && byOpenStatesId.TryGetValue(id, out var known) ? known : byName;
            members.Add(new(person, name, words switch
            {
                " chair " or " co chair " => CommitteeRole.Chair,
                " vice chair " => CommitteeRole.ViceChair,
                _ => CommitteeRole.Member,
            }));
        }

        return new(listed.Chamber, listed.Name, [.. members]);
    }

    private static bool HasName(Legislator person, string name) => SearchText.Of(person.Name) == SearchText.Of(name);
}
