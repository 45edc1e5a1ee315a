using CalCities.Collab.BillLists;
using CalCities.Collab.Groups;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions.Import;

/// <summary>What the words in a file of positions mean. An unknown word is asked about once, however many rows have it. Pure.</summary>
internal sealed class PositionCells(ImmutableArray<GroupRow> groups, ImmutableArray<MemberRow> staff, RosterFindings findings)
{
    /// <summary>Who decided, where it was no body. No group's id has a space.</summary>
    public const string ByStaff = "by staff";

    private const string Skip = "skip it";

    private readonly GroupMatcher groupNames = new(groups);

    private readonly Matcher<MemberRow> staffNames = new(TypedName.Words,
        staff.Select(one => (one.DisplayName, one)), staff.Select(one => (one.Name ?? "", one)));

    private IEnumerable<GroupRow> Areas => groups.Where(group => group.Kind == GroupKind.PolicyCommittee);

    private IEnumerable<RosterOption> Bodies => groups.Where(group => group.Power == GroupPower.Decides).Select(OptionOf);

    /// <summary>The position that a cell names in the hub's own words, as its exports do.</summary>
    public static Position? Named(string cell)
    {
        var key = TypedName.Key(cell.Replace("(amended since)", "", StringComparison.Ordinal));
        return MotionText.Adoptable.Where(one => TypedName.Key(MotionText.Of(one)) == key).Cast<Position?>().FirstOrDefault();
    }

    public string NameOf(GroupId group) => groupNames.BySlug.GetValueOrDefault(group.Value)?.Name ?? group.Value;

    public string NameOf(MemberId lead) => staff.First(one => one.Member == lead).DisplayName;

    public Position? PositionIn(RosterLine line)
    {
        var cell = line["position"];
        if (!line.Gives("position") || TypedName.Key(cell) is "noneyet" or "pendingreview")
        {
            findings.Note("No position is given, so none is imported.", line.Line);
            return null;
        }

        if (Named(cell) is { } named)
            return named;
        // Only known words get a proposal: "Do not support" is near "Support" too.
        Position? likely = TypedName.Key(cell) switch
        {
            "cosponsor" or "cosponsored" or "sponsored" => Position.Sponsor,
            "supportinconcept" or "supported" or "requestforsignature" => Position.Support,
            "opposed" or "requestforveto" => Position.Oppose,
            "sia" => Position.SupportIfAmended,
            "oua" => Position.OpposeUnlessAmended,
            "removalofopposition" or "oppositionremoved" => Position.Neutral,
            "monitor" or "track" or "tracking" => Position.Watch,
            _ => null,
        };
        var options = MotionText.Adoptable.Select(one => new RosterOption(one.ToString(), MotionText.Of(one)));
        var answer = Ask("position", cell, $"Which position is {Quoted(cell)}?", options, likely?.ToString(), line);
        return answer is null ? null : Enum.Parse<Position>(answer);
    }

    public Tier? PriorityIn(RosterLine line)
    {
        if (!line.Gives("priority"))
            return null;
        var (cell, key) = (line["priority"], TypedName.Key(line["priority"]));
        // As earlier exports have them.
        key = key switch { "hotbill" => "hot", "prioritybill" => "priority", "billtowatch" => "watch", _ => key };
        var options = Enum.GetValues<Tier>().Select(tier => new RosterOption(tier.ToString(), PositionWords.Of(tier))).ToList();
        var answer = options.Find(one => TypedName.Key(one.Value) == key || TypedName.Key(one.Words) == key)?.Value
            ?? Ask("priority", cell, $"Which priority is {Quoted(cell)}?", options, null, line);
        return answer is null ? null : Enum.Parse<Tier>(answer);
    }

    public MemberId? LeadIn(RosterLine line)
    {
        var cell = line["lead"];
        if (!line.Gives("lead"))
            return null;
        if ((staffNames.Sure(cell) ?? staffNames.Sure(TypedName.Joined(cell, "", ""))) is { } sure)
            return sure.Member;
        var text = $"Who on league staff is {Quoted(cell)}? For someone without an account, import the file again once they have one.";
        var options = staff.Select(one => new RosterOption(one.Member.Value, one.DisplayName));
        var answer = Ask("lead", cell, text, options, staffNames.Near(cell) is [var near] ? near.Member.Value : null, line);
        return answer is null ? null : new MemberId(answer);
    }

    /// <summary>Those that the bill isn't in yet.</summary>
    public List<GroupId> NewAreasIn(RosterLine line, ImmutableArray<GroupRow> current)
    {
        // Commas part a list only of known names, since a committee's own name has them too.
        var names = from part in Split(line.Gives("area") ? line["area"] : "", ';', '/')
                    from name in Array.TrueForAll(Split(part, ','), one => SureArea(one) is not null) ? Split(part, ',') : new[] { part }
                    where !current.Any(area => AreaNames.Short(area.Name) == name)
                    select name;
        return [.. names.Select(name => AreaOf(name, line)).OfType<GroupId>().Except(current.Select(area => area.Group))];
    }

    /// <summary>A body's id or <see cref="ByStaff"/>; null while it is open, or if the position is to be skipped.</summary>
    public string? DeciderIn(RosterLine line, bool needsBody)
    {
        var cell = line["decider"].Replace(", entered by staff", "", StringComparison.Ordinal);
        if (groupNames.Sure(cell) is { Power: GroupPower.Decides } body)
            return body.Group.Value;
        if (needsBody)
        {
            var ballot = "Staff can’t take a position on a ballot measure alone. Which body decided?";
            return Ask("ballot position", cell, cell == "" ? ballot : $"The file says {Quoted(cell)}. {ballot}", Bodies, null, line);
        }

        if (TypedName.Key(cell) is "staff" or "leaguestaff" or "staffunderexistingpolicy" or "underexistingpolicy" or "existingpolicy")
            return ByStaff;
        var text = cell == ""
            ? "The file doesn’t say who took these positions. Who did?"
            : $"Who took the positions marked {Quoted(cell)}? A committee only recommends.";
        return Ask("positions", cell, text, Bodies.Prepend(new(ByStaff, "Staff, under existing policy")), null, line);
    }

    private static string[] Split(string text, params char[] signs) =>
        text.Split(signs, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static string Quoted(string cell) => $"“{BillColumns.Start(cell)}”";

    private static RosterOption OptionOf(GroupRow group) => new(group.Group.Value, group.Name);

    private GroupRow? SureArea(string name)
    {
        if (groupNames.Sure(name) is { Kind: GroupKind.PolicyCommittee } named)
            return named;
        return Areas.Where(area => TypedName.Key(AreaNames.Short(area.Name)) == TypedName.Key(name)).ToList() is [var only] ? only : null;
    }

    private GroupId? AreaOf(string name, RosterLine line)
    {
        if (SureArea(name) is { } sure)
            return sure.Group;
        var likely = groupNames.Near(name).Intersect(Areas).ToList() is [var near] ? near.Group.Value : null;
        var answer = Ask("area", name, $"Which policy area is {Quoted(name)}?", Areas.Select(OptionOf), likely, line);
        return answer is null ? null : new GroupId(answer);
    }

    /// <summary>Null while it is open, or if that part of the row is to be skipped.</summary>
    private string? Ask(string part, string cell, string text, IEnumerable<RosterOption> options, string? likely, RosterLine line)
    {
        ImmutableArray<RosterOption> all = [.. options.OrderBy(option => option.Value != likely), new(Skip, $"Skip the {part}")];
        var answer = findings.Ask(new($"{part}: {cell.ToUpperInvariant()}", text, all) { HasProposal = likely is not null }, line.Line);
        return answer == Skip ? null : answer;
    }
}
