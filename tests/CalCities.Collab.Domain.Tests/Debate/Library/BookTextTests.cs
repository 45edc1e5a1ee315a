namespace CalCities.Collab.Library;

public sealed class BookTextTests
{
    [Theory]
    [InlineData("Guiding Principles\nAir Quality\nScope of Responsibility\nAir,\nand dust.\nSmoke\n• One\nand more.\n• Two.\n"
        + "12 League of California Cities\nHousing\nZoning\n• Three.",
        "# Air Quality|## Scope of Responsibility|Air, and dust.|## Smoke|One and more.|Two.|# Housing|## Zoning|Three.",
        "Guiding Principles|12 League of California Cities")]
    [InlineData("Public Safety\n•\nOne goes\n\nPage 3 of 9\n\nPublic Safety\non here.\n• Two.", "# Public Safety|One goes on here.|Two.",
        "Page 3 of 9|Public Safety")]
    [InlineData("Contents\nTaxes ..... 4\nPublic Safety 9\nTaxes\nProposition 13\n• One.\nProposition 218\n• Two.",
        "# Taxes|## Proposition 13|One.|## Proposition 218|Two.", "Contents|Taxes ..... 4|Public Safety 9")]
    [InlineData("Taxes\n• One.\nSpring Issue\f• Two.\nSpring Issue\f• Three.\nSpring Issue", "# Taxes|One.|Two.|Three.",
        "Spring Issue|Spring Issue|Spring Issue")]
    [InlineData("Taxes\nThe league opposes:\n• Caps.\n• Shifts.\n\nOne.", "# Taxes|The league opposes:\n- Caps.\n- Shifts.|One.", "")]
    [InlineData("# Taxes\nThe league opposes:\n\n• Caps.\n\n• Shifts.", "# Taxes|The league opposes:\n- Caps.\n- Shifts.", "")]
    [InlineData("Taxes\n• One, if:\no Paid; and\no Local.\n• Two.", "# Taxes|One, if:\n- Paid; and\n- Local.|Two.", "")]
    [InlineData("Taxes\n1. Cities support Proposition\n13. It works.\n2. Two:\n(a) now.",
        "# Taxes|(1) Cities support Proposition 13. It works.|(2) Two:\n- (a) now.", "")]
    [InlineData("Taxes\n• Fund low-\nincome homes.\nThey matter.\n• Two.", "# Taxes|Fund low-income homes. They matter.|Two.", "")]
    [InlineData("Taxes\r\nOne.\r\nTwo.", "# Taxes|One.|Two.", "")]
    [InlineData("# Taxes\n\n12 League of California Cities\n\nOne.", "# Taxes|12 League of California Cities|One.", "")]
    [InlineData("Parks\n\nWe back bills that:\n\n• Fund trails.\n• Plant trees.\n\nPublic Safety\n\nSupport\n\n1. Grants.",
        "# Parks|We back bills that:\n- Fund trails.|We back bills that:\n- Plant trees.|# Public Safety|## Support|(1) Grants.", "")]
    [InlineData("Introduction\nWe meet.\nPublic Safety\n• One.", "## Introduction|We meet.|# Public Safety|One.", "")]
    [InlineData("", "", "")]
    public void A_book_is_divided_as_its_reader_would_and_reads_the_same_when_it_is_imported_again(string text, string marked, string left)
    {
        var book = BookText.Of(text, ["Public Safety Policy Committee"]);

        Assert.Equal((marked, left), (book.Marked.Replace("\n\n", "|", StringComparison.Ordinal), string.Join('|', book.LeftOut)));
        Assert.Equal(book.Marked, BookText.Of(Outline.TextOf(BookOutline.Of(book.Marked)), []).Marked);
    }
}
