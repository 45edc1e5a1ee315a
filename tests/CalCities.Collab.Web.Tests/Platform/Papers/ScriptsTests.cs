
namespace CalCities.Collab.Papers;

/// <summary>Names in any script on paper. The words are "mayor" and "city" in their languages.</summary>
[Quick]
public sealed class ScriptsTests
{
    private static PaperFonts Fonts => TestFonts.OfAllScripts();

    [Theory]
    [InlineData("市长 市長")]
    [InlineData("시장")]
    [InlineData("عمدة المدينة")]
    [InlineData("شہر کے میئر")]
    [InlineData("ראש העיר")]
    [InlineData("Քաղաքապետ")]
    [InlineData("Thị trưởng Thi\u0323 tru\u031Bo\u031B\u0309ng")]
    [InlineData("महापौर ਮੇਅਰ")]
    [InlineData("អភិបាលក្រុង")]
    public void No_letter_is_a_box(string name)
    {
        foreach (var bold in (bool[])[false, true])
        {
            var glyphs = new Typesetter(Fonts).Set($"Yes: {name}, Davis", bold).SelectMany(run => run.Ids);
            Assert.DoesNotContain((ushort)0, glyphs);
        }
    }

    [Fact]
    public void Arabic_letters_join()
    {
        var type = new Typesetter(Fonts);
        var alone = type.Set("م", bold: false).Single().Ids.Single();

        Assert.Equal(4, type.Set("ممم", bold: false).Single().Ids.Append(alone).Distinct().Count());
    }

    [Theory]
    [InlineData("Mayor, Davis: 3 votes", "Mayor, Davis: 3 votes")]
    [InlineData("Yes: عمدة المدينة, 3 votes", "Yes: |←عمدة المدينة|, 3 votes")]
    [InlineData("عمدة 12.5 المدينة Davis", "← المدينة|12.5|←عمدة | Davis")]
    [InlineData("عمدة ראש", "← ראש|←عمدة")]
    public void Words_from_right_to_left_turn_around_and_numbers_and_the_sentence_do_not(string line, string onPaper) =>
        Assert.Equal(onPaper, string.Join('|', new Typesetter(Fonts).Set(line, bold: false)
            .Select(run => (run.Starts[0] > 0 ? "←" : "") + run.Text)));

    [Fact]
    public void A_paper_in_several_scripts_stays_small_and_its_words_are_found()
    {
        const string Names = "市政 시장 Քաղաքապետ Thị trưởng office";
        var pdf = PaperPdf.Of(new Paper(Names, [PaperPart.Plain(Names), PaperPart.Plain("عمدة")]), Fonts);

        Assert.StartsWith($"{Names} {Names}", ReadPdf.Words(pdf), StringComparison.Ordinal);
        Assert.InRange(pdf.Length, 1, 300_000);
    }
}
