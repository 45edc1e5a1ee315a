using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Front;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Hosting;

/// <summary>Too much in a form, from a browser without scripts.</summary>
[Collection(nameof(UnchangedLeague))]
public sealed class FormLimitsTests(SmallLeague league)
{
    private const int Megabyte = 1024 * 1024;

    [Theory]
    [InlineData("/admin/filings", "PDF file, up to 20 MB")]
    [InlineData("/admin/front/write?kind=News", "Add a picture (optional), up to 20 MB")]
    [InlineData("/admin/rosters", "Excel workbook or CSV file, a row for each seat, up to 5 MB")]
    public async Task A_field_for_a_file_names_its_limit(string address, string label) =>
        Assert.Equal([label], (await league.Staff.Read(address)).Says(".field:has([type=file]) label"));

    [Fact]
    public async Task A_huge_file_gets_its_pages_limit_and_the_form_keeps_what_was_typed()
    {
        var page = await league.Staff.Press(await league.Staff.Read("/admin/filings"), "Post the filing", ("form", "Form 460"),
            ("file", new byte[Uploads.MaxSent + 1]), ("from", "2025-01-01"), ("to", "2025-06-30"), ("filed", "2025-07-31"));

        Assert.Equal(["Choose the filing as a PDF file of up to 20 MB."], page.Says("main p.refusal"));
        Assert.Equal(["Form 460", "2025-07-31"], page.QuerySelectorAll<IHtmlInputElement>("#form, #filed").Select(field => field.Value));
    }

    [Fact]
    public async Task A_long_text_gets_its_pages_limit_and_stays_in_its_field()
    {
        var text = new string('x', 5 * Megabyte);

        var (status, page) = await SendEdition(text);

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.StartsWith("An edition has at most", page.Says("main p.refusal").Single(), StringComparison.Ordinal);
        Assert.Equal(text.Length, page.QuerySelector<IHtmlTextAreaElement>("#text")!.Value.Length);
    }

    [Fact]
    public async Task More_text_than_any_form_takes_gets_a_page_that_names_the_limit()
    {
        var (status, page) = await SendEdition(new string('x', FormLimits.MaxText + 1));

        Assert.Equal((HttpStatusCode.RequestEntityTooLarge, "This form was not sent"), (status, page.QuerySelector("h1")?.TextContent));
        Assert.Contains("up to 10 MB of text", page.Says("main p").Single(), StringComparison.Ordinal);
    }

    /// <summary>Encoded as a browser sends a form without a file.</summary>
    private async Task<(HttpStatusCode, IDocument)> SendEdition(string text)
    {
        using var answer = await league.Staff.Submit("/admin/library", "/admin/library",
            [("_handler", "EditionInput"), ("number", "1"),
                ("title", "Bylaws"), ("shelf", "Bylaws"), ("adopted", "2025-01-01"), ("text", text)]);
        return (answer.StatusCode, await new HtmlParser().ParseDocumentAsync(await answer.Text()));
    }
}
