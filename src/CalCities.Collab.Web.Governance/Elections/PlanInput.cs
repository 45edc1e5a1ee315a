using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

internal enum BallotKind
{
    Recorded,
    Secret,
    Paper,
}

/// <summary>The form of an election's plan. An office is a line, with its number of seats in parentheses if it has several.</summary>
/// <param name="Offices">Those that the plan has already, by their ids. The other fields add offices.</param>
internal sealed partial record PlanInput(
    string Title, string Question, QuestionRule? Rule, string Chair, string ViceChairs, string Others, ElectionMethod? Method,
    TieBreak? Ties, string Meeting, DateOnly? TermBegins, BallotKind? Ballots, bool NeedsBallot, string FirstInspector,
    string SecondInspector, string ThirdInspector, bool ByCity, int Quorum, bool MajorityOfQuorum, Dictionary<string, string> Offices)
{
    /// <summary>No plan has this id, so the hub gives the office a new one.</summary>
    private const int NewOffice = -1;

    /// <summary>A new plan's quorum is a third of the voters, the default of Corp. Code 7512.</summary>
    public static PlanInput Of(ElectionPlan? plan, int voters)
    {
        var third = Math.Max(1, (voters + 2) / 3);
        if (plan is null)
            return new("", "", null, "President", "", "", null, null, "", null, null, false, "", "", "", false, third, true, []);
        var ballots = plan.OnPaper ? BallotKind.Paper : plan.IsSecret ? BallotKind.Secret : BallotKind.Recorded;
        return new(plan.Title, plan.Question?.Text ?? "", plan.Question?.Rule, "", "", "", plan.Method, plan.Ties,
            plan.Meeting?.Value ?? "", plan.TermBegins, ballots, plan.NeedsBallot, Inspector(0), Inspector(1), Inspector(2), plan.ByCity,
            plan.Quorum, plan.NeedsMajorityOfQuorum ?? true, ByKey(plan, Line));

        string Inspector(int place) => plan.Inspectors.ElementAtOrDefault(place).Value ?? "";

        static string Line(Office one) => one.Seats == 1 ? one.Title : FormattableString.Invariant($"{one.Title} ({one.Seats})");
    }

    public static string KeyOf(int office) => office.ToString(CultureInfo.InvariantCulture);

    public static Dictionary<string, string> ByKey(ElectionPlan plan, Func<Office, string> text) =>
        plan.OfficesById().ToDictionary(one => KeyOf(one.Id), one => text(one.Office), StringComparer.Ordinal);

    public ElectionPlan ToPlan(GroupRow group, bool isQuestion, ElectionPlan? before) => new(
        group.Group, Title, [.. AllOffices(before)],
        isQuestion ? new(Question, Rule ?? default) : null, ByCity || group.Kind == GroupKind.GeneralAssembly, Method ?? default,
        Ties ?? default, Ballots == BallotKind.Paper, Quorum, NeedsBallot, TermBegins, Meeting == "" ? null : new(Meeting),
        [.. new[] { FirstInspector, SecondInspector, ThirdInspector }.Where(id => id != "").Select(id => new MemberId(id))])
    {
        Secret = Ballots == BallotKind.Secret ? true : null,
        NeedsMajorityOfQuorum = isQuestion ? MajorityOfQuorum : null,
    };

    /// <summary>An emptied field removes its office. One that someone added after the form was drawn stays.</summary>
    private IEnumerable<Office> AllOffices(ElectionPlan? before)
    {
        var kept = (before?.OfficesById() ?? []).SelectMany(one =>
            Offices.TryGetValue(KeyOf(one.Id), out var line) ? Read(line, one.Office.Role, one.Id) : [one.Office with { Id = one.Id }]);
        return kept.Concat(Read(Chair, Role.Chair)).Concat(Read(ViceChairs, Role.ViceChair)).Concat(Read(Others, Role.Member))
            .OrderBy(office => office.Role switch { Role.Chair => 0, Role.ViceChair => 1, _ => 2 });
    }

    private static IEnumerable<Office> Read(string lines, Role role, int id = NewOffice) =>
        from line in lines.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        let seats = Seats().Match(line)
        select seats.Success
            ? new Office(line[..seats.Index], int.Parse(seats.Groups["count"].ValueSpan, CultureInfo.InvariantCulture), role) { Id = id }
            : new Office(line, 1, role) { Id = id };

    [GeneratedRegex(@"\((?<count>[0-9]{1,3})( seats?)?\)\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Seats();
}
