namespace CalCities.Collab.Kernel;

public sealed class FileNamesTests
{
    [Theory]
    [InlineData("Staff report.pdf", FileFormat.Pdf, "Staff report.pdf")]
    [InlineData("SCAN.PDF", FileFormat.Pdf, "SCAN.pdf")]
    [InlineData("photo.jpeg", FileFormat.Jpeg, "photo.jpeg")]
    [InlineData("Cañada, costs", FileFormat.Excel, "Cañada, costs.xlsx")]
    [InlineData("setup.exe", FileFormat.Pdf, "setup.exe.pdf")]
    [InlineData("report\u202Efdp.html", FileFormat.Png, "reportfdp.html.png")]
    [InlineData("C:\\Users\\mayor\\letter.docx", FileFormat.Word, "letter.docx")]
    [InlineData("../../.profile", FileFormat.Gif, "profile.gif")]
    [InlineData("a\r\nb: \"c\".pdf", FileFormat.Pdf, "a b- -c-.pdf")]
    [InlineData(".pdf", FileFormat.Pdf, "File.pdf")]
    [InlineData(null, FileFormat.WebP, "File.webp")]
    public void A_name_is_plain_and_ends_as_its_format_does(string? given, FileFormat format, string expected)
    {
        Assert.Equal(expected, FileNames.Safe(given, format));
        Assert.Equal(expected, FileNames.Safe(expected, format));
    }

    [Fact]
    public void A_long_name_is_cut_before_its_extension_and_never_within_a_character()
    {
        var stem = new string('a', FileNames.MaxLength - 5);
        Assert.Equal(stem + "b.pdf", FileNames.Safe(stem + "bc.pdf", FileFormat.Pdf));
        Assert.Equal(stem + ".pdf", FileNames.Safe(stem + "😀.pdf", FileFormat.Pdf));
    }
}
