using System.IO.Compression;
using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Front;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Changes.ChangingBills;

namespace CalCities.Collab.Changes;

/// <summary>The report and the code sections that it names, on the whole program.</summary>
public sealed class CouncilReportTests(WholeHost shared) : IClassFixture<WholeHost>
{
    private const string April = "&from=2025-04-01&to=2025-04-30", Subject = "Street trees: grants (Primero)";

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private WholeHost Host => shared;

    private FileStore Files => Host.Services.GetRequiredService<FileStore>();

    [Fact]
    public async Task The_report_names_what_the_Legislature_did_in_the_period_however_late_it_was_imported()
    {
        var (analyst, list) = await ListOf("Davis",
            Numbered(1).Then(new(2025, 3, 31), "From committee: Do pass.").Then(new(2025, 5, 1), "In committee: Held under submission."),
            await Numbered(2).Amended(new(2025, 4, 1), Files),
            Numbered(3).Then(new(2025, 4, 30), "Vetoed by Governor.", "Vetoed"));
        var (amended, today) = (Numbered(2).Number.Id, California.Day(TestClock.Now));
        await By(analyst, list,
            new BillListCommand.Edit([amended]) { Note = new("Ask Parks.\nSoon.", 0), Position = new(Position.Oppose) });
        var staff = await Host.Join("staff", "Staff", null, Duty.Staff);
        await By(staff, PositionId.Of(amended), new PositionCommand.TakeUnderPolicy(new(Position.Watch, "", ""), "p. 3"));
        await By(staff, PositionId.Of(amended), new PositionCommand.Summarize("Pays for trees."));
        foreach (var bill in new[] { Numbered(1).Number.Id, amended })
        {
            await By(analyst, CityLettersId.Of(new("davis"), bill),
                new LetterCommand.StandApart(new(Position.Support, "", ""), new(AuthorityKind.Council, new(2025, 3, 4))));
        }

        await Host.Do(HearingId.Of("CX15", today.AddDays(1)), new HearingCommand.Observe(
            "Local Government", [new("9 a.m.", "Room 1", "")], [new BillListing(amended, 1, HearingStatus.Set, null)]));
        await By(analyst, list, new BillListCommand.Rename("Priorities"));
        using var browser = await Host.Browser(analyst);

        var lines = await Lines(browser, $"?list={list}{April}&notes=on");
        var tags = await Papers.PdfTags.Of(await browser.GetByteArrayAsync(Address($".pdf?list={list}{April}&notes=on"), Cancel));
        Assert.Equal(lines, tags.Select(tag => tag.Split(' ', 2)).Where(tag => tag is ["H2" or "H3" or "P" or "LBody" or "TD", _])
            .Select(tag => tag[1]));

        string[] expected =
        [
            "Priorities, Apr 1, 2025 to Apr 30, 2025. 2 of 3 bills changed.",
            "AB 1", Subject, "Support", "None taken", await Whereabouts(1),
            "AB 2", Subject, "Support (our list says Oppose)", "Watch", await Whereabouts(2),
            "AB 3", Subject, "Not set", "None taken", await Whereabouts(3),
            "Bills that changed, most important first",
            "AB 3: Street trees: grants", "Apr 30: Vetoed by Governor.",
            "AB 2: Street trees: grants", "Pays for trees.", "Apr 1: Amended in the Assembly. Now also adds Penal Code Section 337o.",
            $"Next: Hearing in Assembly Local Government on {California.Date(today.AddDays(1))}.", "Note: Ask Parks.", "Soon.",
        ];
        Assert.Equal(expected, lines[..^1]);
        Assert.EndsWith("No summary is available for 2 bills.", lines[^1], StringComparison.Ordinal);
        Assert.Contains("H1 City of Davis: Report to the council", tags, StringComparer.Ordinal);

        using var file = new ZipArchive(await browser.GetStreamAsync(Address($".docx?list={list}{April}"), Cancel));
        using var document = new StreamReader(await file.GetEntry("word/document.xml")!.OpenAsync(Cancel));
        var word = await document.ReadToEndAsync(Cancel);
        Assert.Contains("Now also adds Penal Code Section 337o.", word, StringComparison.Ordinal);
        Assert.DoesNotContain("Ask Parks", word, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_those_who_have_the_list_get_its_report_and_a_wrong_period_says_what_would_work()
    {
        var (analyst, list) = await ListOf("Chico", Numbered(11));
        using var colleague = await Host.Browser(await Host.Join("chico-mayor", "Mayor", "Chico"));
        using var stranger = await Host.Browser(await Host.Join("fresno-mayor", "Mayor", "Fresno"));

        Assert.Contains("AB 11", await Lines(colleague, $"?list={list}"), StringComparer.Ordinal);
        await Refused(stranger, $"?list={list}", HttpStatusCode.NotFound, CouncilReport.NoSuchList);
        await Refused(colleague, "?list=%00%2F..", HttpStatusCode.NotFound, CouncilReport.NoSuchList);
        await Refused(colleague, $"?list={list}&from=soon", HttpStatusCode.BadRequest, "Enter both days as dates");
        await Refused(colleague, $"?list={list}&from=2025-04-02&to=2025-04-01", HttpStatusCode.BadRequest, "ends before it begins");
        await Refused(colleague, $"?list={list}&from=9999-12-31&to=9999-12-31", HttpStatusCode.BadRequest, "has not begun");
        await By(analyst, list, new BillListCommand.Delete());
        await Refused(colleague, $"?list={list}", HttpStatusCode.NotFound, CouncilReport.NoSuchList);
    }

    [Fact]
    public async Task A_report_keeps_to_the_search_of_a_list_and_to_the_rows_of_its_table()
    {
        var (analyst, list) = await ListOf("Ojai", Numbered(41), Numbered(42), Numbered(43));
        using var browser = await Host.Browser(analyst);
        var chosen = ChosenBills.Of([Numbered(43).Number.Id, Numbered(41).Number.Id, Numbered(1).Number.Id]);

        var searched = await Lines(browser, $"?{BillsView.Of(list).With("q", "AB 42").AsField}{April}");
        var narrowed = await browser.Read($"{ReportRequest.Path}?{ReportRequest.FieldsOf(BillsView.Of(list), chosen)}");

        Assert.StartsWith("Ours (1 of 3 bills), Apr 1", searched[0], StringComparison.Ordinal);
        Assert.Equal(["AB 42"], searched.Where(line => line.StartsWith("AB ", StringComparison.Ordinal)));
        Assert.Equal(["AB 41", "AB 43"], narrowed.Says(".report tbody tr > :first-child"));
        Assert.Equal(chosen.Text, narrowed.QuerySelector("#period [name=bills]")!.GetAttribute("value"));
        await Refused(browser, $"?list={list}&bills=", HttpStatusCode.NotFound, CouncilReport.NoneMatch);
    }

    /// <summary>A title sums up the bill's sections, so it is a second witness of what was read from their leads.</summary>
    [Fact]
    public async Task Every_real_version_changes_the_code_sections_that_its_title_names()
    {
        if (Repository.Shared("data") is not { } data)
        {
            Assert.Skip("../shared/data is absent.");
            return;
        }

        // An import changes the whole hub's committees and hearings.
        await using var host = await WholeHost.Start();
        var files = host.Services.GetRequiredService<FileStore>();
        foreach (var extract in new[] { "pubinfo_1999", "pubinfo_later_sb275", "pubinfo_later_two_bills" })
            Assert.Null((await BillImport.Of(host.Services).Run(Path.Combine(data, extract), cancel: Cancel)).NotAnExtract);
        var (topics, versions) = (host.Services.GetRequiredService<LiveTopics>(), 0);
        string[] bills = ["199920000AB1", "199920001AB1", "199920001SB1", "199920001SB2", "199920001SCR2", "202520260SB275",
            "202520260AB831", "202520260AB1656", "202520260AB2052"];
        foreach (var id in bills)
        {
            foreach (var print in (await topics.ReadAs(new BillId(id), null, Cancel)).Prints)
            {
                var text = (await files.ReadBillText(print.Text, Cancel))!;
                var sections = CodeSections.Of(text);
                var title = Regex.Replace(text.Title, @"(Chapter|Part) [0-9.]+ of|Part [0-9]+|\ARelative .*", "");
                Assert.Equal(NumbersIn(title), NumbersIn(string.Join(' ', sections.Select(section => section.Part))));
                Assert.All(sections, section => Assert.Matches($"{section.Act.ToString()[1..^1]} .*the {section.Code},", text.Title));
                versions++;
            }
        }

        Assert.Equal(50, versions);
        using var browser = await host.Browser(await host.Join("reader", "Mayor", "Arcata"));
        foreach (var page in new[] { "/bills/202520260AB831?tab=text", "/bills/202520260AB831/compare/99/98" })
        {
            var html = await browser.GetStringAsync(new Uri(page, UriKind.Relative), Cancel);
            Assert.Contains("Now amends Business and Professions Code Section 17539.1; adds Penal Code Section 337o.",
                html, StringComparison.Ordinal);
            Assert.Contains("No longer amends Government Code Section 12012.25.", html, StringComparison.Ordinal);
        }

        static IEnumerable<string> NumbersIn(string words) =>
            Regex.Matches(words, @"[0-9][0-9a-z]*(\.[0-9]+)?").Select(match => match.Value).Order(StringComparer.Ordinal);
    }

    [Fact]
    public void A_long_list_of_sections_is_cut_short_and_says_so()
    {
        var changes = new CodeChanges(
            [.. "1234567".Select(number => new CodeSection(CodeAct.Amends, "Water Code", $"Section {number}"))],
            [new(CodeAct.Adds, "Civil Code", "Part 3 (commencing with Section 9)")], Kept: 0, UncodifiedBefore: 1, UncodifiedNow: 3);

        Assert.Equal("Now amends Water Code Sections 1, 2, 3, 4, 5 and 6; and 1 more. No longer adds Part 3 (commencing with Section 9) "
            + "of the Civil Code. Uncodified sections went from 1 to 3.", CodeWords.Brief(changes));
    }

    [Fact]
    public async Task A_rulemaking_is_reported_with_its_comment_deadline_and_not_with_its_agency_as_a_status()
    {
        var (analyst, list) = await ListOf("Lodi", Numbered(71));
        var (rule, due) = (new BillId("202520260RULE1"), California.At(California.Day(TestClock.Now).AddDays(20), new(17, 0)));
        var staff = await Host.Join("regulatory-staff", "Staff", null, Duty.Staff);
        await By(staff, rule, new BillCommand.Enter(rule.Number!, "Packaging", new("CalRecycle", "", due, "")));
        await By(analyst, list, new BillListCommand.Add([new(rule)]));
        using var browser = await Host.Browser(analyst);

        var row = (await Lines(browser, $"?list={list}{April}")).SkipWhile(line => line != "Rulemaking 1").Take(5);

        Assert.Equal(["Rulemaking 1", "Packaging", "Not set", "None taken", $"Under way, comments due {California.Date(due)}"], row);
    }

    private static Uri Address(string rest) => new(ReportRequest.Path + rest, UriKind.Relative);

    private static async Task<string[]> Lines(HttpClient browser, string query)
    {
        using var page = await new HtmlParser().ParseDocumentAsync(await browser.GetStringAsync(Address(query), Cancel), Cancel);
        return [.. page.QuerySelectorAll(".report :is(h2, h3, p, li, td)").Select(line => BillAction.Collapse(line.TextContent))];
    }

    private async Task<string> Whereabouts(int number) =>
        (await Host.Services.GetRequiredService<LiveTopics>().ReadAs(Numbered(number).Number.Id, null, Cancel)).Whereabouts;

    private static async Task Refused(HttpClient browser, string query, HttpStatusCode status, string sentence)
    {
        Assert.Empty(await Lines(browser, query));
        Assert.Contains(sentence, await browser.GetStringAsync(Address(query), Cancel), StringComparison.Ordinal);
        foreach (var ending in new[] { ".docx", ".pdf" })
        {
            using var answer = await browser.GetAsync(Address(ending + query), Cancel);
            Assert.Equal(status, answer.StatusCode);
            Assert.Contains(sentence, await answer.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
        }
    }

    private async Task<(MemberId, BillListId)> ListOf(string city, params BillObservation[] bills)
    {
        var list = new BillListId(CityId.OfName(city).Value);
        var analyst = await Host.Join($"analyst-{list}", "Analyst", city);
        foreach (var bill in bills)
            await Host.Do(bill.Number.Id, new BillCommand.Observe(bill));
        await By(analyst, list, new BillListCommand.Create("Ours", Sharing.With(CityId.OfName(city))));
        await By(analyst, list, new BillListCommand.Add([.. bills.Select(bill => new NewBill(bill.Number.Id))]));
        return (analyst, list);
    }

    private async Task By<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Host.Dispatcher.Execute(Caller.InProcess(member), to, new(Guid.NewGuid().ToString("N")), command, Cancel);
        await Host.CaughtUp(Assert.IsType<Outcome.Recorded>(outcome).Position);
    }
}
