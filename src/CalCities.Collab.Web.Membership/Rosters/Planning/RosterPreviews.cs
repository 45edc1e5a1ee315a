using CalCities.Collab.Accounts;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Records;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>What importing a file would change, or what must be mended or answered first.</summary>
public sealed record RosterPreview(
    ImmutableArray<RosterProblem> Problems, ImmutableArray<RosterQuestion> Questions, ImmutableArray<string> Notes)
    : ListPreview(Problems, Questions, Notes)
{
    public RosterChanges Changes { get; init; } = RosterChanges.None;

    /// <summary>Empty while a problem or a question is open.</summary>
    internal RosterPlan Plan { get; init; } = RosterPlan.None;

    internal ImmutableArray<RosterLine> Lines { get; init; } = [];
}

/// <summary>Reads a file and holds it against what the hub knows now: sheet, columns, rows, whom they mean, and what changes.</summary>
internal sealed class RosterPreviews(
    IGrainFactory grains, IAccountBook accounts, MemberQueries members, CityQueries cities, RecordQueries records, GroupQueries groups,
    RosterQueries imports, LiveTopics topics)
{
    /// <summary>Whole: each group that it names has the seats that it lists and no others.</summary>
    public async Task<RosterPreview> Of(
        byte[] file, bool whole, IReadOnlyDictionary<string, string> answers, Viewer by, CancellationToken cancel)
    {
        var findings = new RosterFindings(answers);
        if (ListReader.SheetsOf(file, RosterColumns.Known, findings, new(cancel)) is not [var sheet])
            return new([.. findings.Problems], [.. findings.Questions], [.. findings.Notes]);
        var table = await ListReader.Read(sheet, findings, grains);
        var lines = table.Lines;

        var known = await Known(lines, by, cancel);
        var matched = new RosterMatching(sheet, lines, known, findings).Match();
        known = await WithSeats(known, matched);
        var people = new RosterPeople(known, findings).Changes(matched);
        if (findings.Open == 0 && people.Any(change => change.HasMoved))
            known = await WithEveryGroup(known);
        var (plan, changes) = Planned(matched, people, known, whole, findings);

        return new([.. findings.Problems.Select(table.Named)], [.. findings.Questions], [.. findings.Notes])
        {
            Plan = plan,
            Changes = changes,
            Lines = lines,
            Columns = sheet.IsTheHubs ? [] : table.Columns,
            HeadingsKey = sheet.HeadingsKey,
            Summary = findings.Open > 0 ? null : table.Summary(matched.Count(line => line.Member is not null)),
        };
    }

    private static (RosterPlan, RosterChanges) Planned(
        ImmutableArray<MatchedLine> lines, ImmutableArray<PersonChange> people, RosterKnown known, bool whole, RosterFindings findings)
    {
        var rosters = new RosterSeats(lines, known, findings).Read();
        // Seats are counted only when every row is there.
        if (findings.Open > 0)
            return (RosterPlan.None, RosterChanges.None);

        var changed = people.ToDictionary(change => change.Member, change => change.After.DisplayName);
        string NameOf(MemberId one) => changed.GetValueOrDefault(one) ?? known.People.GetValueOrDefault(one)?.DisplayName ?? one.Value;
        var plan = new RosterPlan(people, [.. rosters.SelectMany(roster => roster.Changes(whole, NameOf))]);
        if (findings.Open > 0)
            return (RosterPlan.None, RosterChanges.None);
        (plan, var toReview) = new SeatReview(known, findings).Of(plan);
        var unnamed = plan.Seats.Select(seat => (seat.Group, seat.Term)).Except(rosters.Select(roster => roster.Place))
            .Select(place => new GroupRoster(known.Views[place.Group], place.Term, new(StringComparer.Ordinal), known, findings));
        var quorums = rosters.Concat(unnamed).Select(roster => roster.Quorum(plan.Seats)).OfType<string>();
        return (plan, RosterChanges.Of(plan, known, NameOf) with { Quorums = [.. quorums], ToReview = toReview });
    }

    private async Task<RosterKnown> Known(ImmutableArray<RosterLine> lines, Viewer by, CancellationToken cancel)
    {
        string[] emails =
        [
            .. lines.SelectMany(line => new[] { line["email"], line["alternate_for"] })
                .Where(email => email.Contains('@', StringComparison.Ordinal)).Distinct(StringComparer.OrdinalIgnoreCase),
        ];
        var held = await accounts.MembersOf(emails, cancel);
        var book = held.AddRange(await accounts.NewMembersOf([.. emails.Where(email => !held.ContainsKey(email))], cancel));
        var people = await members.Everyone(cancel);
        var away = (await imports.DoubtfulSeats(cancel)).Where(one => one.Seat.City != people.GetValueOrDefault(one.Member)?.Home);
        return new(by, book, await accounts.EmailsOf([.. people.Keys], cancel), people,
            new CityMatcher(await cities.All(cancel), await records.Names(cancel)), new GroupMatcher(await groups.All()))
        {
            BodyCities = away.ToImmutableDictionary(one => one.Member, one => one.Seat.City),
        };
    }

    private async Task<RosterKnown> WithEveryGroup(RosterKnown known)
    {
        var unread = await Task.WhenAll((await groups.All()).Select(row => row.Group).Except(known.Views.Keys).Select(topics.ReadGroup));
        return known with { Views = known.Views.AddRange(unread.Select(view => KeyValuePair.Create(view.Group, view))) };
    }

    private async Task<RosterKnown> WithSeats(RosterKnown known, ImmutableArray<MatchedLine> lines)
    {
        var views = await Task.WhenAll(lines.Select(line => line.Group).OfType<GroupId>().Distinct().Select(topics.ReadGroup));
        var homes = from rows in lines.GroupBy(line => line.Member)
                    let person = rows.Key is { } member ? known.People.GetValueOrDefault(member) : null
                    where person?.Body is not null || rows.Any(line => line["body"] is not "")
                    select rows.Select(line => line.City?.City).FirstOrDefault(city => city is not null) ?? person?.Home;
        var facts = await Task.WhenAll(homes.Select(known.Cities.Of).OfType<CityRow>().Distinct().Select(row => FactOf(row.City)));
        return known with
        {
            Views = views.ToImmutableDictionary(view => view.Group),
            Facts = facts.Where(one => one.Fact is not null).ToImmutableDictionary(one => one.City, one => one.Fact!),
        };
    }

    private async Task<(CityId City, CityFact? Fact)> FactOf(CityId city) =>
        (city, await grains.FactOf(city));
}
