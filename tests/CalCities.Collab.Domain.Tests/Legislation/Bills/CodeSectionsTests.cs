namespace CalCities.Collab.Bills;

public sealed class CodeSectionsTests
{
    private const string Amends = "Section 1 of the Penal Code is amended to read:";
    private const string Adds = "Section 2 is added to the Penal Code, to read:";

    [Theory]
    [InlineData("Section 337o is added to the Penal Code , to read:", CodeAct.Adds, "Penal Code", "Section 337o")]
    [InlineData("Section 65852.2 of the Government Code is repealed.", CodeAct.Repeals, "Government Code", "Section 65852.2")]
    [InlineData("Section 12 of the Code of Civil Procedure is amended to read:", CodeAct.Amends, "Code of Civil Procedure", "Section 12")]
    [InlineData("Section 7 of the Water Code is amended and renumbered to read:", CodeAct.Amends, "Water Code", "Section 7")]
    [InlineData("Section 5.1 of the Health and Safety Code, as added by Section 2 of Chapter 9 of the Statutes of 2020, "
        + "is amended to read:", CodeAct.Amends, "Health and Safety Code", "Section 5.1")]
    [InlineData("Chapter 5 (commencing with Section 65000) is added to Division 1 of Title 7 of the Government Code, to read:",
        CodeAct.Adds, "Government Code", "Chapter 5 (commencing with Section 65000)")]
    [InlineData("Article 2 (commencing with Section 51) of the Labor Code shall become inoperative, and as of 2030, is repealed .",
        CodeAct.Repeals, "Labor Code", "Article 2 (commencing with Section 51)")]
    [InlineData("The heading of Part 3 (commencing with Section 9) of Division 2 of the Civil Code is amended to read:",
        CodeAct.Amends, "Civil Code", "the heading of Part 3 (commencing with Section 9)")]
    [InlineData("Section 3 of Chapter 12 of the Statutes of 2019 is amended to read:",
        CodeAct.Amends, "", "Section 3 of Chapter 12 of the Statutes of 2019")]
    [InlineData("Section 39.10 is added to the Budget Act of 2025, to read:", CodeAct.Adds, "", "Section 39.10 of the Budget Act of 2025")]
    [InlineData("That Section 4 of Article XIII A thereof is amended to read:",
        CodeAct.Amends, "", "Section 4 of Article XIII A of the Constitution")]
    [InlineData("Section 8 of the Labor Code shall become inoperative.", CodeAct.Affects, "Labor Code", "Section 8")]
    [InlineData("Words in no known form:", CodeAct.Affects, "", "Words in no known form")]
    public void A_section_s_lead_names_what_it_does_to_which_part_of_the_law(string lead, CodeAct act, string code, string part) =>
        Assert.Equal([new CodeSection(act, code, part)], CodeSections.Of(Text(lead)));

    [Theory]
    [InlineData(new[] { Amends }, new[] { Adds, Amends }, "+Adds Section 2, kept 1, uncodified 0 to 0")]
    [InlineData(new[] { Amends, Adds }, new[] { Amends, "" }, "-Adds Section 2, kept 1, uncodified 0 to 1")]
    [InlineData(new[] { Amends, Adds }, new[] { Adds, Amends, Amends }, ", kept 2, uncodified 0 to 0")]
    [InlineData(new[] { Amends }, new[] { "Section 1 of the Penal Code is repealed." },
        "+Repeals Section 1 -Amends Section 1, kept 0, uncodified 0 to 0")]
    [InlineData(new[] { Amends }, new[] { "Section 1 of the Civil Code is amended to read:" },
        "+Amends Section 1 -Amends Section 1, kept 0, uncodified 0 to 0")]
    [InlineData(new[] { "" }, new[] { Adds }, "+Adds Section 2, kept 0, uncodified 1 to 0")]
    public void An_amendment_adds_and_drops_sections_whatever_their_order(string[] before, string[] now, string expected)
    {
        var changes = CodeSections.Between(Text(before), Text(now))!;

        var named = changes.Added.Select(one => $"+{one.Act} {one.Part}").Concat(changes.Dropped.Select(one => $"-{one.Act} {one.Part}"));
        Assert.Equal(expected, FormattableString.Invariant(
            $"{string.Join(' ', named)}, kept {changes.Kept}, uncodified {changes.UncodifiedBefore} to {changes.UncodifiedNow}"));
    }

    [Theory]
    [InlineData("An act to add and repeal Section 2 of the Penal Code, relating to fines.", "Penal Code Section 2")]
    [InlineData("An act to amend, repeal, and add Sections 3, 4.5, and 6 of, and to add Section 7 to, the Water Code, and to amend "
        + "Section 8 of the Civil Code, relating to Section 9.", "Water Code Section 3; Water Code Section 4.5; Water Code Section 6")]
    [InlineData("An act to amend Section 1 of the Civil Code, and to repeal Article 4 (commencing with Section 490) of Chapter 3 of "
        + "the Water Code, relating to wells.", "Water Code Article 4 (commencing with Section 490)")]
    [InlineData("An act to repeal Section 3 of Chapter 9 of the Statutes of 2020, and to amend Section 1 of the Water Code.", "")]
    [InlineData("An act to amend Section 1 of the Penal Code, relating to repeal.", "")]
    public void A_sunset_is_read_from_the_title(string title, string repealed) =>
        Assert.Equal(repealed, string.Join("; ", from section in CodeSections.Of(Text(Adds) with { Title = title })
                                                 where section.Act == CodeAct.Repeals
                                                 select $"{section.Code} {section.Part}"));

    [Fact]
    public void A_text_without_sections_is_not_said_to_drop_any() =>
        Assert.Null(CodeSections.Between(Text(Amends), new("", "", [], [new("", "", [Amends])])));

    private static BillText Text(params string[] leads) =>
        new("An act.", "", [], [.. leads.Select(lead => new BillSection("SEC.", lead, []))]);
}
