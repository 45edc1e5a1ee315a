using System.Globalization;
using CalCities.Collab.Front;
using CalCities.Collab.Hearings;
using static CalCities.Collab.CityActions.AdvocacyModel;

namespace CalCities.Collab.CityActions;

public sealed partial class AdvocacyStoryTests
{
    private readonly List<string> found = [];

    /// <summary>Where what people see differs from the model.</summary>
    private async Task<List<string>> Faults()
    {
        found.Clear();
        using var staff = await Host.Browser(Staff);
        foreach (var official in Officials)
            await CheckRequests(official);
        await CheckScripts(Dissenter);
        await CheckAlerts(staff);
        await CheckLetters(staff);
        await CheckCount(staff, Committee);
        await CheckCount(staff, Floor);
        await CheckStatus(staff);
        return found;
    }

    private async Task CheckRequests(MemberId official)
    {
        using var browser = await Host.Browser(official);
        var inbox = await browser.Read("/inbox");
        Expect($"{official}'s to-dos", model.ToDosOf(official), inbox.QuerySelectorAll($".queue a.btn[href*='{bill}']").Length);
        if (!model.Open.Any())
            Expect($"{official}'s notices of alerts", 0, inbox.QuerySelectorAll($".queue a[href^='/alerts/{bill}']").Length);
        if (official != Officials[0])
            return;
        var recipients = (await browser.Read($"/letters/{bill}")).Says("#letter-to option");
        Expect("A new letter can go to the committee", model.IsAhead(Committee), recipients.Any(IsCommittee));
    }

    private async Task CheckScripts(MemberId official)
    {
        var calls = model.Open.Count(alert => alert.Kind == Alerts.RequestKind.Call);
        if (calls == 0)
            return;
        using var browser = await Host.Browser(official);
        var page = await browser.Read($"/alerts/{bill}");
        var vote = model.PositionOf(official) == Voting.Position.Support ? "yes" : "no";
        var opening = $"I’m calling as Council Member of {NameOf(CityOf(official))} about {bill.Number}. Please vote {vote}.";
        var script = model.Disagrees(official) ? opening : $"{opening} | It matters.";
        Expect($"{official}'s scripts", List(Enumerable.Repeat(script, calls)), List(page.Says(".call ol li")));
    }

    private async Task CheckAlerts(HttpClient staff)
    {
        var page = await staff.Read($"/alerts/{bill}");
        var answered = model.Alerts.Select(alert => Officials.Count(official => model.HasAnswered(alert, official))).Reverse();
        Expect("Responses", List(answered.Select(count => $"Responses by division: {Number(count)} of 3")), List(page.Says("caption")));
        Expect("Open alerts", model.Open.Count(), page.QuerySelectorAll("section.card.due").Length);
        if (model.Result == MomentKind.Passed)
        {
            var first = page.Says("#ask-for option").First();
            Expect("The first thing to ask for on a fiscal bill", "A letter to the Assembly Appropriations Committee", first);
        }

        Expect("An alert can be about the committee", model.IsAhead(Committee), page.Says("#ask-for option").Any(IsCommittee));
    }

    private async Task CheckLetters(HttpClient staff)
    {
        var wrote = model.Wrote();
        var page = await staff.Read($"/letters/{bill}");
        Expect("Cities on the letters' page", Number(wrote.Length), page.Says(".sum b").FirstOrDefault("0"));
        var acted = wrote.Concat(model.CalledAbout(Committee)).Concat(model.CalledAbout(Floor)).Distinct(StringComparer.Ordinal).Count();
        Expect("Coverage", $"{Number(acted)} of 2 cities acted", List((await staff.Read($"/alerts/{bill}/coverage")).Says("main h2 span")));
    }

    private async Task CheckCount(HttpClient staff, string body)
    {
        var (wrote, called) = (Names(model.Wrote()), Names(model.CalledAbout(body)));
        var page = await staff.Read($"/bills/{bill}/count?at={body}");
        string[] lines = [wrote == "" ? "" : $"Wrote: {wrote}", called == "" ? "" : $"Called: {called}"];
        Expect($"The count of {body}", List(lines.Where(line => line != "")), List(page.Says(".member .acted")));
        var against = List(model.ActedAgainst().Select(city => $"For its own position: {NameOf(city)} (Oppose)"));
        Expect($"The count of {body} has those that disagree", against, List(page.Says(".member .apart")));
        Expect($"The count of {body} asks for calls", model.IsAhead(body), page.QuerySelector(".ask-cities") is not null);
        if (model.IsAhead(body))
        {
            var isAsked = model.Open.Any(alert => alert is { Kind: Alerts.RequestKind.Call } && alert.Body == body);
            string[] done = [.. model.CalledAbout(body), .. model.ActedAgainst()];
            var free = isAsked ? "" : Names(Officials.Select(CityOf).Except(done, StringComparer.Ordinal));
            Expect($"Who can be asked to call about {body}", free, List(page.Says(".ask-cities .check .line")));
        }

        var export = await staff.GetStringAsync($"/bills/{bill}/count.csv?at={body}");
        var row = export.Split('\n').Single(line => line.StartsWith("District 4,", StringComparison.Ordinal));
        var (cells, isClosed) = ($",,{Cell(wrote)},{Cell(called)},", export.Contains("No vote is ahead", StringComparison.Ordinal));
        Expect($"The export of {body} has “{cells}” in “{row}”", true, row.Contains(cells, StringComparison.Ordinal));
        Expect($"The export of {body} is of a vote ahead", model.IsAhead(body), !isClosed);

        static string Names(IEnumerable<string> cities) => string.Join(", ", cities.Select(NameOf));
        static string Cell(string text) => text.Contains(',', StringComparison.Ordinal) ? $"\"{text}\"" : text;
    }

    private async Task CheckStatus(HttpClient staff)
    {
        (string Filter, MomentKind? Result)[] filters =
            [("Failed", MomentKind.Failed), ("On suspense", MomentKind.OnSuspense), ("Held", MomentKind.Held), ("In committee", null)];
        foreach (var (filter, result) in filters)
        {
            var listed = (await staff.Read($"/bills?status={Uri.EscapeDataString(filter)}&q={bill.Number}")).Says(".bills .no");
            Expect($"The filter {filter} has it", model.Result == result, listed.Contains($"{bill.Number}", StringComparer.Ordinal));
        }

        var status = List((await staff.Read($"/bills/{bill}")).Says(".now-at > :last-child"));
        Expect("The bill's page has staff's result", model.Result is not null, status.Contains("confirmed", StringComparison.Ordinal));
        var report = await staff.Read($"/bills/desk/report?view={Uri.EscapeDataString($"?position={model.Position}")}");
        Expect("The report's status", status, List(report.Says(".report tbody tr > :last-child")));
    }

    private static bool IsCommittee(string words) => words.Contains(SomeCommittee.Name, StringComparison.Ordinal);

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string List(IEnumerable<string> texts) => string.Join(" | ", texts);

    private void Expect<T>(string what, T expected, T shown)
    {
        if (!EqualityComparer<T>.Default.Equals(expected, shown))
            found.Add($"{what}: it should be “{expected}”, and is “{shown}”.");
    }
}
