namespace CalCities.Collab.Bills;

public sealed class BillSpellingTests
{
    [Theory]
    [InlineData("AB 306, SB 79", "AB 306|SB 79")]
    [InlineData("ab306 and s.b.79.", "AB 306|SB 79")]
    [InlineData("See Assembly Bill No. 831 (Valencia) and Senate bill #12", "AB 831|SB 12")]
    [InlineData("A. B. 831; S.C.A. 1; AB–7; SB 0054", "AB 831|SCA 1|AB 7|SB 54")]
    [InlineData("ABX1 2, SBX1-3, abx12", "ABX1 2|SBX1 3|ABX1 2")]
    [InlineData("AB\n12\tACR\u00A03", "AB 12|ACR 3")]
    [InlineData("ABs 36 and 39; Senate Bills 9", "AB 36|SB 9")]
    [InlineData("a lab 306, USB 3, the crab 12", "")]
    [InlineData("AB 1234567, AB 12.5, Section 306", "")]
    public void Numbers_are_found_in_a_text_in_any_spelling(string text, string numbers) =>
        Assert.Equal(numbers, string.Join('|', BillSpelling.In(text)));

    [Theory]
    [InlineData(" AB–831 (Valencia) ", "AB 831")]
    [InlineData("0831", "831")]
    [InlineData("AB 831 housing", null)]
    [InlineData("AB 1, AB 2", null)]
    [InlineData("99999999999", null)]
    [InlineData("", null)]
    public void A_text_is_a_number_only_if_it_says_nothing_else(string text, string? number) =>
        Assert.Equal(number, BillSpelling.Whole(text)?.ToString());
}
