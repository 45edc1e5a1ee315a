namespace CalCities.Collab.Bills;

[Quick]
public sealed class PrintComparisonTests
{
    /// <summary>Paragraphs before and now, by "|", and what is shown: +added+, -removed-, the rest as it stands; by "|" again.</summary>
    public static TheoryData<string, string, string> Paragraphs => new()
    {
        { "A city may plant trees.", "A city may plant trees.", "A city may plant trees." },
        { "A city may plant trees.", "A city shall plant street trees.", "A city -may-+shall+ plant+ street+ trees." },
        { "A city may plant the oldest trees there are.", "A city may water every old tree there are.", "A city may -plant the oldest trees-+water every old tree+ there are." },
        { "One.|Two.|Three.", "One.|Three.", "One.|-Two.-|Three." },
        { "One.|Three.", "One.|Two.|Three.", "One.|+Two.+|Three." },
        { "All of this was about gaming compacts.", "Sweepstakes shall not be operated online.", "-All of this was about gaming compacts.-|+Sweepstakes shall not be operated online.+" },
        { "(a) A city may plant ten trees.|(b) It may water them.", "(a) New words stand in front.|(b) A city may plant twelve trees.|(c) It may water them.",
            "+(a) New words stand in front.+|(-a-+b+) A city may plant -ten-+twelve+ trees.|(-b-+c+) It may water them." },
        { "(b) A city shall inspect it.|(c) A county shall inspect it.", "(b) A county shall inspect it.",
            "-(b) A city shall inspect it.-|(-c-+b+) A county shall inspect it." },
        { "It gets a grant|from the fund.|Old.", "It gets a grant from the fund.|New.", "It gets a grant from the fund.|-Old.-|+New.+" },
        { "", "Something.", "+Something.+" },
        { "Something.", "", "-Something.-" },
        { "", "", "" },
        { "Cities of 10,000 people.", "Cities of 25,000 people.", "Cities of -10,000-+25,000+ people." },
        { "It costs $5.", "It costs $5 <b>.", "It costs $5+ <b>+." },
    };

    [Theory, MemberData(nameof(Paragraphs))]
    public void Paragraphs_are_compared_word_by_word(string before, string now, string shown)
    {
        var section = PrintComparison.Of(Digest(before), Digest(now)).Sections.Single(section => section.Heading.EndsWith("digest", StringComparison.Ordinal));

        Assert.Equal(shown, string.Join('|', section.Paragraphs.Select(paragraph => string.Concat(paragraph.Words.Select(Shown)))));
        Assert.Equal(before == now, section.Change == PrintChange.Same);

        static BillText Digest(string text) => new("", "", text.Length == 0 ? [] : [.. text.Split('|')], []);
    }

    [Fact]
    public void Sections_are_known_by_what_they_do_however_their_numbers_move()
    {
        BillText Print(params BillSection[] sections) => new("An act.", "trees", [], [.. sections]);
        var compared = PrintComparison.Of(
            Print(
                new("SECTION 1.", "Section 1050 of the Penal Code is amended to read:", ["1050. Nobody may be late.", "Or early."]),
                new("SEC. 2.", "Section 7 of the Civil Code is amended to read:", ["7. Holidays are every Sunday."]),
                new("SEC. 3.", "", ["No reimbursement is required by this act."])),
            Print(
                new("SECTION 1.", "", ["The Legislature finds that trees give shade."]),
                new("SEC. 2.", "Section 1050 of the Penal Code, as added by Chapter 2, is amended to read:", ["1050. Nobody may be very late.", "Or early."]),
                new("SEC. 3.", "Section 8 of the Civil Code is amended to read:", ["8. Holidays are every Sunday."]),
                new("SEC. 4.", "", ["No reimbursement is required by this act."])));

        Assert.Equal(
        [
            (PrintChange.Same, "Title"), (PrintChange.Same, "Legislative Counsel’s digest"),
            (PrintChange.Added, "SECTION 1."),
            (PrintChange.Changed, "SEC. 2. Section 1050 of the Penal Code, as added by Chapter 2, is amended to read:"),
            (PrintChange.Removed, "SEC. 2. Section 7 of the Civil Code is amended to read:"),
            (PrintChange.Added, "SEC. 3. Section 8 of the Civil Code is amended to read:"),
            (PrintChange.Same, "SEC. 4."),
        ], compared.Sections.Select(section => (section.Change, section.Heading)));
    }

    /// <summary>Two hundred pages are some 100,000 words. Cost is counted in allocated bytes.</summary>
    [Fact]
    public void A_bill_of_200_pages_costs_about_twice_as_much_to_compare_as_one_of_100()
    {
        static BillText Long(int seed, int sections) => new("An act.", "trees", [],
        [
            .. from section in Enumerable.Range(1, sections)
               select new BillSection($"SEC. {section}.", $"Section {section} of the Public Resources Code is amended to read:",
               [
                   .. from paragraph in Enumerable.Range(1, 10)
                      select string.Join(' ', from word in Enumerable.Range(1, 25) select $"w{(section * paragraph * word % (section % 10 == 0 ? seed : 97))}"),
               ]),
        ]);

        var compared = PrintComparison.Of(Long(89, 400), Long(83, 400));

        Assert.Equal((402, 362), (compared.Sections.Length, compared.Count(PrintChange.Same)));
        var half = Cost(sections: 200);
        Assert.InRange(Cost(sections: 400), 0, 3 * half);

        static long Cost(int sections)
        {
            var (before, now) = (Long(89, sections), Long(83, sections));
            var allocated = GC.GetAllocatedBytesForCurrentThread();
            _ = PrintComparison.Of(before, now);
            return GC.GetAllocatedBytesForCurrentThread() - allocated;
        }
    }

    private static string Shown(ComparedWords words) => words.Change switch { PrintChange.Added => $"+{words.Text}+", PrintChange.Removed => $"-{words.Text}-", _ => words.Text };
}
