using CalCities.Collab.Cities;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>Holds what a roster says of people against what the hub knows: what it would change, or what stands against it. Pure.</summary>
internal sealed class RosterPeople(RosterKnown known, RosterFindings findings)
{
    private const string AnyOffice = "City official", Yes = "yes", No = "no";

    /// <summary>An export and a league's own list still name people who were suspended, perhaps for cause.</summary>
    private static readonly RosterQuestion Suspended = new("suspended", "These accounts are suspended. Should the import reinstate them?",
        [new(No, "Leave them as they are"), new(Yes, "Reinstate them")]);

    /// <summary>Whether the import leaves this person's account and seats alone.</summary>
    public static bool StaysSuspended(MemberId member, RosterKnown known, RosterFindings findings, params int[] lines) =>
        known.People.GetValueOrDefault(member) is { IsSuspended: true } && findings.Ask(Suspended, lines) != Yes;

    public ImmutableArray<PersonChange> Changes(ImmutableArray<MatchedLine> lines)
    {
        var changes = ImmutableArray.CreateBuilder<PersonChange>();
        foreach (var rows in lines.Where(line => line.Member is not null).GroupBy(line => line.Member!.Value))
        {
            if (findings.IsFull || StaysSuspended(rows.Key, known, findings, rows.First().Line))
                continue;
            if (ChangeOf(rows.Key, [.. rows]) is not { } change)
                continue;
            if (change.Validate(known.By.Profile) is { } refusal)
                findings.Problem(change.Line, null, refusal.Sentence);
            changes.Add(change);
        }
        return changes.ToImmutable();
    }

    /// <summary>Null where nothing changes. Of several rows of one person, one needs to say each thing, and none may differ.</summary>
    private PersonChange? ChangeOf(MemberId member, MatchedLine[] rows)
    {
        var (line, open) = (rows[0].Line, findings.Open);
        var before = known.StateOf(member);
        var emailBefore = known.Emails.GetValueOrDefault(member);

        var email = Agreed(rows, "email", one => one["email"]);
        var name = Kept(Agreed(rows, "name", one => NameOn(one, before)), before?.Name);
        var office = Kept(Agreed(rows, "office", one => one["office"]), before?.Office) ?? OfficeForAll(rows[0]);
        var (city, home) = CityOf(rows, before);
        var duty = DutyOf(line, Agreed(rows, "duty", one => one["duty"]), before);
        var after = new PersonState(name, office ?? "", city, duty, null) { HomeId = home };
        after = WithSeat(member, rows, before, after);

        if (rows[0].Said.Has("office") && office is not { Length: <= MemberDecider.MaxNameLength })
            findings.Problem(line, "office", $"Enter an office, such as Mayor, of up to {MemberDecider.MaxNameLength} characters.");
        if (name is { Length: > MemberDecider.MaxNameLength })
            findings.Problem(line, "name", $"A name can have up to {MemberDecider.MaxNameLength} characters.");
        if (duty == Duty.CityClerk && city is null)
            findings.Problem(line, "city", "A city clerk needs a city. Enter one.");
        if (member == known.By.Member && duty != before?.Duty)
            findings.Problem(line, "duty", MemberRefusals.NotOneself.Sentence);

        var change = new PersonChange(line, member, email, emailBefore, before, after);
        return findings.Open == open && (before != after || change.IsNewAddress) ? change : null;
    }

    /// <summary>What the rows say in a column; null where all are empty.</summary>
    private string? Agreed(MatchedLine[] rows, string column, Func<MatchedLine, string> cell)
    {
        var saying = Array.FindAll(rows, row => cell(row).Length > 0);
        if (saying is not [var first, ..])
            return null;
        if (Array.Find(saying, row => !cell(row).Equals(cell(first), StringComparison.OrdinalIgnoreCase)) is { } other)
            findings.Problem(other.Line, column, $"This differs from line {first.Line}, which is the same person. Make both match.");
        return cell(first);
    }

    private static string? Kept(string? said, string? now)
    {
        if (RosterWords.IsNone(said))
            return null;
        return said is null || TypedName.AreSame(said, now) ? now : said;
    }

    /// <summary>An export that comes back leaves a name as it was, also one with a comma.</summary>
    private static string NameOn(MatchedLine row, PersonState? before) =>
        row["member"] is not "" && TypedName.AreSame(row["name"], before?.Name) ? row["name"] : row.Said.Name;

    /// <summary>For someone new in a file that has no column for it.</summary>
    private string? OfficeForAll(MatchedLine row)
    {
        if (row.Said.Has("office"))
            return null;
        var question = new RosterQuestion("office", "Someone new needs an office, such as Mayor, and the file gives none.",
            [new(AnyOffice, $"Call it “{AnyOffice}”")]);
        return findings.Ask(question with { HasProposal = true }, row.Line);
    }

    private (string? Name, CityId? Id) CityOf(MatchedLine[] rows, PersonState? before)
    {
        var said = Agreed(rows, "city", row => row switch
        {
            { City: { } named } => named.City.Value,
            _ when !row.Said.Gives("city") => row["city"],
            _ => $"{before?.Home}",
        });
        if (RosterWords.IsNone(said))
            return (null, null);
        return rows.Select(row => row.City).FirstOrDefault(one => one is not null) is { } city
            ? (city.Name, city.City.UnlessOf(city.Name))
            : (before?.City, before?.HomeId);
    }

    private Duty DutyOf(int line, string? said, PersonState? before)
    {
        var duty = said is null ? null : RosterWords.DutyOf(said);
        if (said is not null && duty is null)
            findings.Problem(line, "duty", RosterWords.NoDuty(said));
        return duty ?? before?.Duty ?? Duty.None;
    }

    /// <summary>
    /// The person with their council or commission. A cell that repeats the present one says no more than an empty cell, since an
    /// export and the form for one person come filled in.
    /// </summary>
    private PersonState WithSeat(MemberId member, MatchedLine[] rows, PersonState? before, PersonState after)
    {
        var (line, said) = (rows[0].Line, Agreed(rows, "body", one => one["body"]));
        if (before is not { Seat: { } seat } || (said is not null && !Names(said, seat.Name)))
            return after with { Body = BodyOf(line, said ?? BodyByOffice(rows, before, after, asks: true), after) };

        var outcome = LocalSeat.After(seat, (before.Office, before.Home), (after.Office, after.Home));
        var move = $"{before.DisplayName} becomes {(after with { Name = null }).DisplayName}.";
        bool Confirms(string key, string text, string yes, string no) =>
            findings.Ask(new($"{key}:{member}", $"{move} {text}", [new(Yes, yes), new(No, no)]), line) == Yes;
        if (outcome == LocalSeatOutcome.Stays || (outcome == LocalSeatOutcome.Unclear
            && Confirms("stays", $"Are they still on {known.NameOf(seat)}?", "Yes, the seat stays", "No, the seat ends")))
            return after with { Body = seat.Name, BodyCity = seat.City == after.Home ? null : seat.City };

        if (BodyByOffice(rows, before, after, asks: said is null && after.Home != before.Home) is { } council)
            return after with { Body = council };
        if (said is null || after.Home is not { } home || home == before.Home || CouncilOffices.RulesOutSeat(after.Office))
            return after;
        return Confirms("sits", $"Are they now on {known.NameOf(seat with { City = home })}?", "Yes, they sit on it", "No, they don’t")
            ? after with { Body = BodyOf(line, said, after) }
            : after;
    }

    private static bool Names(string said, string body) =>
        TypedName.AreSame(said, body) || new Matcher<string>(WordsOfBody, [(body, body)]).Sure(said) is not null;

    /// <summary>
    /// What the office says where the file names no body. A file that has a column for it, such as an export, leaves alone someone whose
    /// office and city stay: staff may have taken them off the council.
    /// </summary>
    /// <param name="asks">False where another question settles the seat.</param>
    private string? BodyByOffice(MatchedLine[] rows, PersonState? before, PersonState after, bool asks)
    {
        if (known.Cities.Of(after.Home) is not { City: var city })
            return null;
        var isChanged = before is null or { IsSuspended: true, Body: null } || before.Office != after.Office || before.Home != after.Home;
        var isListed = before?.Body is null && !rows[0].Said.Has("body") && rows.Any(row => row.Said.Gives("office"));
        if (!isChanged && !isListed)
            return null;
        if (CouncilOffices.Includes(after.Office, city))
            return LocalBody.Council;
        // A "no" isn't stored, so a file that only repeats a title is asked again only if that sounds elected.
        var isInDoubt = asks && after is { Duty: Duty.None or Duty.Follower, Office: not ("" or AnyOffice) }
            && CouncilOffices.IsUnclear(after.Office, city) && (isChanged || CouncilOffices.SoundsElected(after.Office));
        return isInDoubt && findings.Ask(TitleQuestion(after.Office), rows[0].Line) == Yes ? LocalBody.Council : null;
    }

    /// <summary>Asked once for all who have the title.</summary>
    private static RosterQuestion TitleQuestion(string office) => new($"council:{TypedName.Key(office)}",
        $"Does someone with the title “{office}” sit on their city council? If so, the open-meeting guard counts them.",
        [new(No, "Not on the council"), new(Yes, "On the council")])
    {
        HasProposal = !CouncilOffices.SoundsElected(office),
    };

    private string? BodyOf(int line, string? body, PersonState after)
    {
        if (body is null || RosterWords.IsNone(body))
            return null;
        if (after.Home is not { } home)
        {
            findings.Problem(line, "body", "A council or commission needs a city. Name the city, or write none here.");
            return null;
        }
        var bodies = (known.Facts.GetValueOrDefault(home)?.Bodies.Keys ?? []).Union([LocalBody.Council], StringComparer.Ordinal);
        var meant = new Matcher<string>(WordsOfBody, bodies.Select(one => (one, one))).Sure(body);
        if (meant is null)
            findings.Problem(line, "body",
                $"{after.City} has no body “{body}” in the hub. Write council, or add the commission on the city's page first.");
        return meant;
    }

    private static string[] WordsOfBody(string name) =>
        [.. TypedName.Words(name).Where(word => word is not ("city" or "town" or "commission"))];
}
