using System.Text;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

[Quick]
public sealed class BillsToAddTests
{
    private static readonly BillOutline[] Known =
    [
        .. "202520260AB306 202520260SB79 202520260AB12 202520261AB2 202520260SB5 202320240SB5 202520260AB99".Split(' ')
            .Select(id => new BillOutline(new BillId(id), "Water.", "Lee")),
    ];

    private static readonly BillListView List = BillListDecider.Initial with { Entries = [ListEntry.Of(new BillId("202520260AB99"))] };

    [Theory]
    [InlineData("AB 306, SB 79", "AB 306, SB 79")]
    [InlineData("ab306\r\n\r\nsb-79\tA.B. 12 (Lee)", "AB 306, SB 79, AB 12")]
    [InlineData("ABX1 2", "ABX1 2")]
    [InlineData("Hi all, before March 3, 2026 please read Senate Bill 79 (Lee) and AB 306. Thanks!", "SB 79, AB 306")]
    [InlineData("1. AB 306\n2. SB 79", "AB 306, SB 79")]
    [InlineData("SB 5 https://leginfo.example/billNavClient.xhtml?bill_id=202320240SB5", "SB 5")]
    [InlineData("Bill\tNotes\nAB 306\tUnlike SB 79", "AB 306")]
    [InlineData("Bills\nAB 306, SB 79", "AB 306, SB 79")]
    public void Numbers_are_read_as_people_have_them(string text, string bills)
    {
        var plan = Pasted(text);

        Assert.Equal((bills, 0), (string.Join(", ", plan.Bills.Select(one => one.Bill.Number)), plan.Findings.Open));
    }

    [Fact]
    public void A_bill_of_an_earlier_session_is_never_taken_for_the_present_one_of_its_number()
    {
        var plan = Pasted("Two older laws:\nSB 79 (2019), on renters\nAB 306 (Chiu, 2019)\nAB 12 of 2017\nSB 5 (Lee, 2023)");

        Assert.Equal(["Line 2: SB 79 of 2019–20", "Line 3: AB 306 of 2019–20", "Line 4: AB 12 of 2017–18"], plan.Unknown);
        Assert.Equal(["202320240SB5"], plan.Bills.Select(one => one.Bill.Value));
        Assert.Equal(["Line 1: No bill number in “Two older laws:”."], plan.Findings.Notes);
    }

    [Theory]
    [InlineData("In 2019, SB 79 passed.")]
    [InlineData("SB 79\t2019")]
    [InlineData("SB 79, 2019")]
    [InlineData("SB 79 and SB 10 (2019)")]
    public void An_earlier_year_elsewhere_in_the_line_draws_a_question(string text)
    {
        var plan = Pasted(text);

        Assert.Empty(plan.Bills);
        Assert.Equal(["Line 1: This mentions 2019, and bill numbers start over in each session. Do you mean the bills of 2025–26?"],
            plan.Findings.Questions.Select(question => question.ToString()));
        Assert.Equal(["202520260SB79"], Pasted(text, (plan.Findings.Questions.Single().Key, "yes")).Bills.Select(one => one.Bill.Value));
    }

    [Theory]
    [InlineData("2019-20", "1 unknown")]
    [InlineData("19-20", "1 unknown")]
    [InlineData("2,019", "1 unknown")]
    [InlineData("2.019E+03", "1 unknown")]
    [InlineData("２０１９", "1 unknown")]
    [InlineData("20252026", "1 to add")]
    [InlineData("last session", "1 waiting for your answer")]
    public void A_session_is_read_however_a_spreadsheet_formats_it_or_is_asked_about(string session, string outcome) =>
        Assert.Equal($"1 bill number: {outcome}.", Uploaded(Encoding.UTF8.GetBytes($"Bill,Session\nSB 79,\"{session}\"")).Summary);

    [Fact]
    public void A_citation_that_a_comma_has_split_from_its_year_is_a_problem() => Assert.Equal(
        ["Line 2: This row doesn’t fit the columns. Put quotes around a cell that has a comma or a quote."],
        Uploaded("Bill,Note\nSB 79 (Lee, 2019),"u8.ToArray()).Findings.Problems.Select(problem => problem.ToString()));

    [Fact]
    public void Numbers_behind_a_plural_or_a_bullet_are_read_or_asked_about() =>
        Assert.Equal("3 bill numbers: 1 to add, 2 waiting for your answer.", Pasted("ABs 306 and 12\n- 79").Summary);

    [Fact]
    public void A_mistyped_or_stray_number_between_bills_is_named()
    {
        var plan = Pasted("AB 306, SB 5O1, SB 79, also 479");

        Assert.Equal(2, plan.Bills.Length);
        Assert.Equal(["Line 1: No bill number in “SB 5O1”.", "Line 1: No bill number in “also 479”."], plan.Findings.Notes);
    }

    [Fact]
    public void Cells_of_a_bill_that_is_already_on_the_list_are_not_dropped_without_a_word()
    {
        var plan = Pasted("Bill\tNotes\nAB 99\tAsk the author\nAB 306\tNew");

        Assert.Equal(
            "Line 2: The bill is already on the list, so this position, owner, tags and note aren’t copied. Edit its row instead.",
            Assert.Single(plan.Findings.Notes));
    }

    [Fact]
    public void Every_line_is_accounted_for()
    {
        var plan = Pasted("AB 306, 12\nAB 306\nAB 99\nAB 9999\nSB 5\nthe water bill");

        Assert.Equal("6 bill numbers: 1 to add, 1 already on the list, 1 repeated, 1 unknown, 2 waiting for your answer.", plan.Summary);
        Assert.Equal(
            [
                "AB 306 (2025–26, Lee): Water.", "Line 3: AB 99 (2025–26, Lee): Water.",
                "Line 2: AB 306. Only its first mention counts, on line 1.", "Line 4: AB 9999",
                "Line 1: “12” has no prefix, such as AB. Which bill do you mean?", "Line 5: SB 5 exists in 2 sessions. Which do you mean?",
                "Line 6: No bill number in “the water bill”.",
            ],
            (string[])
            [
                .. plan.New, .. plan.AlreadyListed, .. plan.Repeated, .. plan.Unknown,
                .. plan.Findings.Questions.Select(question => question.ToString()), .. plan.Findings.Notes,
            ]);
    }

    [Fact]
    public void A_number_of_two_sessions_offers_the_latest_first_and_takes_the_answer()
    {
        Assert.Equal(["SB 5 (2025–26, Lee): Water.", "SB 5 (2023–24, Lee): Water.", "Leave it out"],
            Pasted("SB 5").Findings.Questions.Single().Options.Select(option => option.Words));
        Assert.Equal("202320240SB5", Pasted("SB 5", ("bill SB 5", "202320240SB5")).Bills.Single().Bill.Value);
        Assert.Equal("1 bill number: 1 left out.", Pasted("SB 5", ("bill SB 5", RosterFindings.Out)).Summary);
    }

    [Theory]
    [InlineData("Measure,Year,Category,City Position,Comments\nSB 5,2024,\"a; b\",oppose,\"Say \"\"no\"\"\"")]
    [InlineData("Our bills\n\nID;Notes;Tags;Position;Session\nS.B. 5 (Lee);\"Say \"\"no\"\"\";a, b;OPPOSE;23-24\n")]
    public void A_spreadsheets_session_tags_position_and_note_come_along(string file) =>
        Assert.Equal([("202320240SB5", "a, b", "Say \"no\"", Position.Oppose)], Read(Uploaded(Encoding.UTF8.GetBytes(file))));

    [Fact]
    public void A_position_in_other_words_is_asked_about() => Assert.Equal("Line 2: Which position is “OUA”?",
        Pasted("Bill\tPosition\nSB 79\tOUA").Findings.Questions.Single().ToString());

    [Fact]
    public void A_council_member_is_told_that_a_files_notes_stay_out_of_a_shared_list()
    {
        var plan = Uploaded("Bill,Tags,Note\nSB 79,a,Oppose it"u8.ToArray(), isCounted: true);

        Assert.Equal([("202520260SB79", "a", "", null)], Read(plan));
        Assert.Equal([$"Line 2: The note and position are left out. {BillListRefusals.OneViewAtATime.Sentence}"], plan.Findings.Notes);
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [InlineData(false, true)]
    public void An_export_reads_back_in(bool isExcel, bool isDemonstration)
    {
        const string Note = "=Ask about SB 79,\n\n\"soon\" at La Cañada";
        var entry = ListEntry.Of(new("202320240SB5")) with { Tags = ["a", "b"], Note = Note, Position = Position.SupportIfAmended };
        var unknown = new BillOutlook(BillProgress.Unknown.Status, null, 0, 0);
        var (row, columns) = (new TrackedBill(entry.Bill, null, unknown, null, entry), BillColumns.OfList);
        SheetCell[][] cells = [[.. columns.SelectMany(one => one.ExportedTitles)], [.. columns.SelectMany(one => one.Exported(row))]];
        var csv = Spreadsheet.Csv(cells.Select(line => line.Select(cell => cell.Text)), new(isDemonstration));

        Assert.Equal([("202320240SB5", "a, b", Note, Position.SupportIfAmended)],
            Read(Uploaded(isExcel ? WorkbookWriter.Table("Sheet1", cells, new(isDemonstration)) : csv)));
    }

    [Theory]
    [InlineData("%PDF-1.7")]
    [InlineData("Bill,Note\nSB 79,one, two")]
    [InlineData("Bill,Note\nSB 79,\"open")]
    public void A_file_that_cannot_be_read_safely_is_a_problem(string file) =>
        Assert.Single(Uploaded(Encoding.UTF8.GetBytes(file)).Findings.Problems);

    [Fact]
    public void A_tag_or_a_note_that_is_too_long_is_a_problem_of_its_line()
    {
        var text = new string('a', BillListDecider.MaxNoteLength + 1);

        var plan = Pasted($"Bill\tTags\tNote\nSB 79\t{text}\tShort\nAB 306\twater\t{text}");

        Assert.Equal([$"Line 2: {BillListRefusals.BadTags.Sentence}", $"Line 3: {BillListRefusals.NoteTooLong.Sentence}"],
            plan.Findings.Problems.Select(problem => problem.ToString()));
    }

    [Theory]
    [InlineData(BillMentions.MaxMentions, 0)]
    [InlineData(BillMentions.MaxMentions + 1, 1)]
    public void Two_thousand_numbers_are_read_at_once(int count, int problems) =>
        Assert.Equal(problems, Pasted(string.Join('\n', Enumerable.Repeat("SB 79", count))).Findings.Problems.Count());

    private static IEnumerable<(string, string, string, Position?)> Read(BillsToAdd plan) =>
        plan.Bills.Select(one => (one.Bill.Value, ListTags.Write(one.Tags), one.Note, one.Position));

    private static BillsToAdd Pasted(string text, params (string Key, string Value)[] answers) =>
        Plan(mentions => mentions.InText(text), isCounted: false, answers);

    private static BillsToAdd Uploaded(byte[] file, bool isCounted = false) =>
        Plan(mentions => mentions.InFile(file, TestContext.Current.CancellationToken), isCounted, []);

    private static BillsToAdd Plan(Func<BillMentions, ImmutableArray<BillMention>> read, bool isCounted, (string, string)[] answers)
    {
        var findings = new RosterFindings(answers.ToDictionary(StringComparer.Ordinal));
        return BillsToAdd.Of(read(new BillMentions(findings)), Known, List, isCounted, findings);
    }
}
