using System.Text;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.BillLists;

/// <summary>Lists of bills as tracking services and cities keep them.</summary>
[Quick]
public sealed class BillFileTests
{
    [Theory]
    [InlineData("Measure,Topic,Subject,Notes 1\nSB 79,Housing near transit,Housing,Ask", "bill,,tags,note")]
    [InlineData("Bill,Subject,Topic\nSB 79,Housing: transit,Housing", "bill,,tags")]
    [InlineData("Bill,Subject\nSB 79,Housing near transit.", "bill,")]
    [InlineData("Legislation,Number,Position,City Position\nTransit,SB 79,Oppose,Watch", ",bill,position,")]
    [InlineData("bill_id,bill_number\n687,SB 79", ",bill")]
    [InlineData("title,bill_id,bill_number\nSB 79 on transit,687,SB 79", ",,bill")]
    [InlineData("bill_number,bill_name,leg_session\nSB 79,Coast,20232024", "bill,,session")]
    [InlineData("Bill,Session type\nSB 79,Regular", "bill,")]
    [InlineData("Item,Remark\nSB 79,Ask", "bill,")]
    public void Columns_are_guessed_by_their_headings_and_cells(string file, string kinds)
    {
        var reader = new BillMentions(new(new Dictionary<string, string>(StringComparer.Ordinal)));

        Assert.Equal("SB 79", reader.InFile(Encoding.UTF8.GetBytes(file), TestContext.Current.CancellationToken).Single().Written);
        Assert.Equal(kinds, string.Join(',', reader.Table!.Kinds));
    }

    [Theory]
    [InlineData("leg_session", "20232024")]
    [InlineData("Session Name", "2023-2024 Regular Session")]
    public void Bills_of_an_earlier_session_are_not_taken_for_this_one_s(string heading, string session)
    {
        var plan = Plan(Encoding.UTF8.GetBytes($"bill_number,{heading}\nSB 79,{session}"));

        Assert.Empty(plan.Bills);
        Assert.Equal(["Line 2: SB 79 of 2023–24"], plan.Unknown);
    }

    [Theory]
    [InlineData("20232024", 1)]
    [InlineData("2023–24", 1)]
    [InlineData("https://leginfo.legislature.ca.gov/faces/billNavClient.xhtml?bill_id=202320240SB79", 1)]
    [InlineData("202520260SB79", 0)]
    [InlineData("202320240SB80", 0)]
    [InlineData("2025-26", 0)]
    [InlineData("Like a law of 2023", 0)]
    public void An_earlier_session_in_a_column_that_is_not_kept_is_asked_about(string cell, int questions)
    {
        var plan = Plan(Encoding.UTF8.GetBytes($"Bill,Other\nSB 79,{cell}"));

        Assert.Equal((questions, 1 - questions), (plan.Findings.Open, plan.Bills.Length));
    }

    [Fact]
    public void A_row_that_LibreOffice_hides_is_asked_about_and_a_hidden_column_is_named()
    {
        var rows = SomeWorkbook.Rows("Bill|Note", "SB 79|Ours")
            .Replace("</row><row>", "</row><row hidden='true'>", StringComparison.Ordinal);

        var findings = Plan(SomeWorkbook.Of([("One", $"<cols><col min='2' max='2' hidden='true'/></cols>{rows}")])).Findings;

        Assert.Equal("Line 2: The workbook hides these rows. Should they be read?", $"{findings.Questions.Single()}");
        Assert.Equal(["The column “Note” is hidden in the workbook, but is still read."], findings.Notes);
    }

    [Fact]
    public void A_file_past_the_budget_is_refused_by_its_limit() => Assert.StartsWith(
        "A row can have up to 100,000 characters", Plan(OversizedFiles.Commas()).Findings.Problems.Single().What, StringComparison.Ordinal);

    [Fact]
    public void Columns_of_notes_are_joined_and_any_other_kind_moves_to_the_column_that_is_chosen()
    {
        var file = "Bill,Position,Ours,Notes,Staff Comments\nSB 79,Oppose,Watch,One,Two"u8.ToArray();
        var matching = BillFileColumns.With(["bill", "position", "", "note", "note"], 2, "position");

        var plan = Plan(file, (ListReader.ColumnsKey, matching));

        Assert.Equal(["SB 79|Watch||One\nTwo"], Rows(plan));
        Assert.Equal(["Columns that are not kept: Position.", "Columns that are joined as the note: Notes, Staff Comments."],
            plan.Findings.Notes);
    }

    [Fact]
    public void Bills_of_Congress_are_left_out_and_those_of_another_state_are_asked_about()
    {
        var file = "State,Session,Bill\nCA,2025,SB 79\n,119th Congress,HR 10\nFederal,,S. 5\nNevada,2025,AB 7"u8.ToArray();

        Assert.Equal("Line 5: Are the bills of “Nevada” before California’s Legislature?", $"{Plan(file).Findings.Questions.Single()}");
        Assert.Equal("4 bill numbers: 1 to add, 1 left out, 2 left out as federal.",
            Plan(file, ("legislature Nevada", RosterFindings.Out)).Summary);
    }

    [Fact]
    public void The_files_of_tracking_services_are_read_right()
    {
        if (Repository.Shared("cases") is not { } cases)
        {
            Assert.Skip("../shared/cases is absent.");
            return;
        }

        Assert.Equal(["SB 79|Oppose|Housing|Ask Planning"], Rows(Plan(Case("capitoltrack-min.csv"))));
        var report = Plan(Case("capitoltrack.xlsx"));
        Assert.Equal((40, "AB 673|Support|Housing, Land Use|Ask Planning; see SB 9"), (report.Bills.Length, Rows(report).First()));
        Assert.Equal(["SB 79|Support||Council voted 4-1", "SB 707|Watch||Similar to AB 259"],
            Rows(Plan(Case("city-matrix.csv"), (ListReader.ColumnsKey, "bill,,,position,,note"))));
        Assert.Contains("Line 4: HR 10 is left out as federal: league staff haven’t entered it.", Plan(Case("plural.csv")).Findings.Notes,
            StringComparer.Ordinal);

        byte[] Case(string name) => File.ReadAllBytes(Path.Combine(cases, "bills", name));
    }

    private static IEnumerable<string> Rows(BillsToAdd plan) =>
        plan.Bills.Select(one => $"{one.Bill.Number}|{one.Position}|{ListTags.Write(one.Tags)}|{one.Note}");

    /// <summary>On a hub that knows every AB, SB and HR of 2025–26 by its number.</summary>
    private static BillsToAdd Plan(byte[] file, params (string Key, string Value)[] answers)
    {
        var findings = new RosterFindings(answers.ToDictionary(StringComparer.Ordinal));
        var mentions = new BillMentions(findings).InFile(file, TestContext.Current.CancellationToken);
        var known = from number in mentions.Select(mention => mention.Number).Distinct()
                    from measure in (string[])["AB", "SB", "HR"]
                    select new BillOutline(new BillNumber("20252026", 0, measure, number).Id, "", "");
        return BillsToAdd.Of(mentions, known, BillListDecider.Initial, isCounted: false, findings);
    }
}
