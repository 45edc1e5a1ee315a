using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A row with what it means. No member: the seat is vacant. No city: it names none, or leaves the person's as it is.</summary>
internal sealed record MatchedLine(RosterLine Said, MemberId? Member, CityRow? City, GroupId? Group)
{
    public int Line => Said.Line;

    public string this[string column] => Said[column];
}

/// <summary>Finds the person, city and group of each row, and asks where it isn't sure. Pure.</summary>
internal sealed class RosterMatching(RosterSheet sheet, ImmutableArray<RosterLine> lines, RosterKnown known, RosterFindings findings)
{
    private const string Yes = "yes", No = "no", Another = "another";

    private readonly PersonMatcher people = new(known.People.Values);
    private readonly HashSet<MemberId?> listed = [.. lines.Select(line => Named(line, known))];
    private readonly Dictionary<string, ImmutableArray<CityRow>> nearCities = new(StringComparer.Ordinal);

    /// <summary>The rows of which nothing is open.</summary>
    public ImmutableArray<MatchedLine> Match()
    {
        if (lines.FirstOrDefault(NeedsSetup) is { } first)
        {
            findings.ProblemOfFile(first.Line, CityMatcher.NotSetUp);
            return [];
        }

        var shared = RefuseSharedAddresses();
        var matched = lines.Where(line => !shared.Contains(line.Line)).TakeWhile(_ => !findings.IsFull)
            .Select(MatchOf).OfType<MatchedLine>().ToList();
        // A row that is still open may be the one that tells a person's city.
        if (matched.Count < lines.Length)
            return [.. matched];
        var placed = matched.Where(line => !NeedsCity(line)).Select(line => line.Member).ToHashSet();
        return [.. matched.TakeWhile(_ => !findings.IsFull).Select(line => placed.Contains(line.Member) ? line : WithCity(line))];
    }

    /// <summary>A council's common mailbox would make its members one account. Returns the lines that have such an address.</summary>
    private HashSet<int> RefuseSharedAddresses()
    {
        HashSet<int> shared = [];
        var withAddress = lines.Where(line => line["member"] is "" && EmailAddress.Read(line["email"]) is not null);
        foreach (var rows in withAddress.GroupBy(line => line["email"], StringComparer.OrdinalIgnoreCase))
        {
            var names = rows.Select(line => line.Name).Where(name => name is not "").Distinct(StringComparer.OrdinalIgnoreCase).Count();
            if (names < 2)
                continue;
            List<int> numbers = [.. rows.Select(line => line.Line)];
            findings.Problem(numbers, $"{names} different names share the address {rows.Key}. Each person needs their own, since it "
                + "signs them in. If this is one person, write the name the same way each time.");
            shared.UnionWith(numbers);
        }

        return shared;
    }

    /// <summary>The member whom a row names by id, else by address.</summary>
    private static MemberId? Named(RosterLine line, RosterKnown known)
    {
        if (line["member"] is { Length: > 0 } id)
            return new MemberId(id);
        return known.Accounts.TryGetValue(line["email"], out var member) ? member : null;
    }

    /// <summary>It names a city or a group in a hub that has none. Someone who was invited before then can keep their city.</summary>
    private bool NeedsSetup(RosterLine line)
    {
        if (line.Gives("group") && known.Groups.BySlug.Count == 0)
            return true;
        return line.Gives("city") && known.Cities.IsEmpty && !TypedName.AreSame(line["city"], PersonOf(line)?.City);
    }

    private MemberRow? PersonOf(RosterLine line) => Named(line, known) is { } member ? known.People.GetValueOrDefault(member) : null;

    private MatchedLine? MatchOf(RosterLine line)
    {
        var hasGroup = TryGroup(line, out var group);
        if (line.IsVacant)
        {
            findings.Note($"This seat{(group is null ? "" : $" in {group.Name}")} is vacant, so nobody is added for it.", line.Line);
            return hasGroup ? new(line, null, null, group?.Group) : null;
        }
        if (!TryCity(line, out var city) || MemberOf(line, city) is not { } member)
            return null;
        return hasGroup ? new(line, member, city, group?.Group) : null;
    }

    private MemberId? MemberOf(RosterLine line, CityRow? city)
    {
        var (email, name) = (line["email"], line.Name);
        if (email.Length > 0 && EmailAddress.Read(email) is null)
            return Problem(line, "email", $"“{email}” isn't an email address. Write it like mayor@city.example.");
        var named = Named(line, known);
        if (named is { } member && known.People.ContainsKey(member))
            return member;
        if (line["member"] is { Length: > 0 } id)
            return Problem(line, "member", $"There is no account “{id}”. Leave this empty for someone new, and give their email address.");

        var namesakes = people.Namesakes(name, city?.City).ToList();
        if (named is null)
            return ByName(line, name, namesakes, city);
        return namesakes.FindAll(person => !listed.Contains(person.Member)) is [_, ..] unlisted ? SameOrNew(line, name, unlisted) : named;
    }

    private MemberId? ByName(RosterLine line, string name, List<MemberRow> namesakes, CityRow? city)
    {
        if (name.Length == 0)
            return Problem(line, "email", "This row names no one. Enter the person's email address.");
        if (namesakes.Count == 0)
            return Problem(line, "email", $"{name} has no account yet. Enter the person's email address.");
        if (namesakes is [var only] && city is not null && only.Home == city.City)
        {
            findings.Note("Without an email address, the person is found by name and city.", line.Line);
            return only.Member;
        }
        var question = new RosterQuestion($"who:{TypedName.Key(name)}:{city?.City}", $"{name} has no email address here. Who is it?",
            [.. namesakes.Select(person => new RosterOption(person.Member.Value, WithAddress(person)))]);
        return findings.Ask(question, line.Line) is { } chosen ? new MemberId(chosen) : null;
    }

    private MemberId? SameOrNew(RosterLine line, string name, List<MemberRow> namesakes)
    {
        var question = new RosterQuestion($"same:{line["email"].ToLowerInvariant()}",
            $"{name} has the new address {line["email"]}. Is this someone who has an account?",
            [
                .. namesakes.Select(person => new RosterOption(person.Member.Value, $"The same as {WithAddress(person)}")),
                new(Another, "Another person"),
            ]);
        return findings.Ask(question, line.Line) switch
        {
            null => null,
            Another => Named(line, known),
            var same => new MemberId(same),
        };
    }

    private string WithAddress(MemberRow person) => $"{person.DisplayName} ({known.Emails.GetValueOrDefault(person.Member, "no email")})";

    private bool TryCity(RosterLine line, out CityRow? city)
    {
        city = null;
        var said = line["city"];
        if (!line.Gives("city"))
            return true;
        // What a file leaves as it is means the city that it meant, whatever that is called now.
        var person = PersonOf(line);
        var isUnchanged = TypedName.AreSame(said, person?.City);
        if (isUnchanged && known.Cities.Of(person!.Home) is not null)
            return true;
        city = known.Cities.Sure(said);
        if (city is not null || isUnchanged)
            return true;

        if (!nearCities.TryGetValue(said, out var near))
            nearCities[said] = near = known.Cities.Near(said);
        if (near.IsEmpty)
            Problem(line, "city", CityMatcher.WhyNot(said));
        else
            city = known.Cities.Of(new CityId(AskForCity(line.Line, $"city:{said}", $"Which city is “{said}”?", near, []) ?? ""));
        return city is not null;
    }

    /// <summary>Someone new who is neither one of the league's own people nor its partner or guest.</summary>
    private bool NeedsCity(MatchedLine line) => line.Member is { } member && !known.People.ContainsKey(member)
        && line["city"] is "" && !line.Said.Gives("duty")
        && RosterWords.RoleOf(line["role"]) is not (Role.Partner or Role.Guest);

    private MatchedLine WithCity(MatchedLine line)
    {
        var likely = known.Cities.OfAddress(line["email"]) ?? known.Cities.Sure(line.Said.Above.City);
        var who = string.Join(", ", new[] { line.Said.Name, line["office"], line["email"] }.Where(part => part != ""));
        var answer = AskForCity(line.Line, $"home:{line.Member}", $"{who} has no city. Which is it?",
            likely is null ? [] : [likely], [new(RosterWords.None, "No city")]);
        return line with { City = known.Cities.Of(new CityId(answer ?? "")) };
    }

    /// <summary>The id of a city that was proposed or typed, or one of the other answers.</summary>
    private string? AskForCity(int line, string key, string text, ImmutableArray<CityRow> near, RosterOption[] others)
    {
        ImmutableArray<RosterOption> options = [.. near.Select(OptionOf), .. others];
        var typed = findings.Said(key) is { Length: > 0 } said && !options.Any(option => option.Value == said) ? said : null;
        var meant = typed is null ? null : known.Cities.Sure(typed);
        var question = new RosterQuestion(key, typed is not null && meant is null ? $"{text} {CityMatcher.WhyNot(typed)}" : text, options)
        {
            HasProposal = near.Length == 1,
            TakesCity = true,
            Answer = meant is null ? null : OptionOf(meant),
        };
        return findings.Ask(question, line);

        static RosterOption OptionOf(CityRow city) => new(city.City.Value, city.Name);
    }

    private bool TryGroup(RosterLine line, out GroupRow? group)
    {
        group = null;
        var said = line["group"] is "" ? Implied(line) : line["group"];
        if (said is null or "" || RosterWords.IsNone(said))
            return said is not null;
        group = known.Groups.Sure(said);
        if (group is not null)
            return true;

        var near = known.Groups.Near(said);
        if (near.IsEmpty)
        {
            Problem(line, "group", $"There is no group “{said}”. Spell it as on the Groups page.");
            return false;
        }
        var options = near.Select(one => new RosterOption(one.Group.Value, one.Name));
        var question = new RosterQuestion($"group:{said}", $"Which group is “{said}”?", [.. options]) { HasProposal = near.Length == 1 };
        group = known.Groups.BySlug.GetValueOrDefault(findings.Ask(question, line.Line) ?? "");
        return group is not null;
    }

    /// <summary>The group that an empty cell stands for: empty for none, null while that is asked.</summary>
    private string? Implied(RosterLine line)
    {
        var above = RosterWords.IsNone(line.Above.Group) ? "" : line.Above.Group;
        if (above is not "" && line.DescribesSeat)
        {
            findings.Note($"The empty group is taken from the row above: {above}.", line.Line);
            return above;
        }
        var isPlainlyUnseated = sheet.IsTheHubs || line.Has("appointer") || line["duty"] is not "" || line["role"] is not "";
        if (above is not "" && !isPlainlyUnseated)
            return IfSeated(line, "above", "The group is empty. Is it the one filled in above?", "Yes, the group above", above);

        var titled = line.Titles.Select(title => known.Groups.Sure(title) ?? (known.Groups.Near(title) is [var near] ? near : null));
        if (titled.FirstOrDefault(group => group is not null) is not { } meant)
            return "";
        var text = $"A title names {meant.Name}. Are these its seats?";
        return IfSeated(line, $"title:{meant.Group}", text, "Yes, seat them", meant.Group.Value);
    }

    private string? IfSeated(RosterLine line, string key, string text, string yes, string group) =>
        findings.Ask(new(key, text, [new(Yes, yes), new(No, "No seat")]), line.Line) switch { Yes => group, No => "", _ => null };

    private MemberId? Problem(RosterLine line, string column, string what)
    {
        findings.Problem(line.Line, column, what);
        return null;
    }
}
