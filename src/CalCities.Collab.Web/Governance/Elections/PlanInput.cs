using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Groups;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

internal enum BallotKind
{
    Recorded,
    Secret,
    Paper,
}

/// <summary>The form of an election's plan. Offices are lines, each with its number of seats in parentheses if it has several.</summary>
internal sealed partial record PlanInput(
    string Title, string Question, QuestionRule? Rule, string Chair, string ViceChairs, string Others, ElectionMethod? Method,
    TieBreak? Ties, string Meeting, DateOnly? TermBegins, BallotKind? Ballots, bool NeedsBallot, string FirstInspector,
    string SecondInspector, string ThirdInspector, bool ByCity, int Quorum)
{
    /// <summary>A new plan's quorum is a third of the voters, the default of Corp. Code 7512.</summary>
    public static PlanInput Of(ElectionPlan? plan, int voters)
    {
        var third = Math.Max(1, (voters + 2) / 3);
        if (plan is null)
            return new("", "", null, "President", "", "", null, null, "", null, null, false, "", "", "", false, third);
        var ballots = plan.OnPaper ? BallotKind.Paper : plan.IsSecret ? BallotKind.Secret : BallotKind.Recorded;
        return new(plan.Title, plan.Question?.Text ?? "", plan.Question?.Rule, Lines(Role.Chair), Lines(Role.ViceChair), Lines(Role.Member),
            plan.Method, plan.Ties, plan.Meeting?.Value ?? "", plan.TermBegins, ballots, plan.NeedsBallot, Inspector(0), Inspector(1),
            Inspector(2), plan.ByCity, plan.Quorum);

        string Inspector(int place) => plan.Inspectors.ElementAtOrDefault(place).Value ?? "";

        string Lines(Role role) => string.Join('\n', plan.Offices.Where(office => office.Role == role)
            .Select(office => office.Seats == 1 ? office.Title : FormattableString.Invariant($"{office.Title} ({office.Seats})")));
    }

    public ElectionPlan ToPlan(GroupRow group, bool isQuestion) => new(
        group.Group, Title, [.. Offices(Chair, Role.Chair), .. Offices(ViceChairs, Role.ViceChair), .. Offices(Others, Role.Member)],
        isQuestion ? new(Question, Rule ?? default) : null, ByCity || group.Kind == GroupKind.GeneralAssembly, Method ?? default,
        Ties ?? default, Ballots == BallotKind.Paper, Quorum, NeedsBallot, TermBegins, Meeting == "" ? null : new(Meeting),
        [.. new[] { FirstInspector, SecondInspector, ThirdInspector }.Where(id => id != "").Select(id => new MemberId(id))])
    {
        Secret = Ballots == BallotKind.Secret ? true : null,
    };

    private static IEnumerable<Office> Offices(string lines, Role role) =>
        from line in lines.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        let seats = Seats().Match(line)
        select seats.Success
            ? new Office(line[..seats.Index], int.Parse(seats.Groups["count"].ValueSpan, CultureInfo.InvariantCulture), role)
            : new Office(line, 1, role);

    [GeneratedRegex(@"\((?<count>[0-9]{1,3})( seats?)?\)\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Seats();
}
