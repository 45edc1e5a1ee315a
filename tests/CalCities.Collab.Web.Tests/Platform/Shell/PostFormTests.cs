using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using CalCities.Collab.Filings;
using CalCities.Collab.Front;

namespace CalCities.Collab.Shell;

/// <summary>What every form of a static page does, shown with the one that posts a filing.</summary>
[Collection(nameof(UnchangedLeague))]
public sealed class PostFormTests(SmallLeague league)
{
    private const string PostFiling = "Post the filing";

    [Fact]
    public async Task Each_field_that_cannot_be_read_has_its_error_beside_it_and_the_form_keeps_its_text_and_its_id()
    {
        var blank = await league.Staff.Read("/admin/filings");

        var page = await league.Staff.Press(blank, PostFiling,
            ("form", "Form <460>"), ("from", "2025-01-01"), ("to", "June"), ("is-redacted", "on"));

        Assert.Equal(
            ["to: Enter a date, with its month, day and year.", "filed: Enter a date, with its month, day and year."], page.Errors());
        Assert.Equal("to", page.QuerySelector("[autofocus]")!.Id);
        Assert.Equal(
            ["Form <460>", "2025-01-01", "June", ValueOf(blank, "form-id")],
            ((string[])["form", "from", "to", "form-id"]).Select(name => ValueOf(page, name)), StringComparer.Ordinal);
        Assert.True(page.QuerySelector<IHtmlInputElement>("[name=is-redacted]")!.IsChecked);
    }

    [Fact]
    public async Task A_refusal_is_shown_once_beside_the_field_that_it_is_about()
    {
        var page = await league.Staff.Press(await league.Staff.Read("/admin/filings"), PostFiling,
            ("form", "Form 460"), ("from", "2025-06-30"), ("to", "2025-01-01"), ("filed", "2025-07-31"), ("file", "%PDF-"u8.ToArray()));

        Assert.Equal([$"to: {FilingRefusals.BadPeriod.Sentence}"], page.Errors());
    }

    [Fact]
    public async Task A_form_that_the_page_does_not_know_is_refused_at_the_top()
    {
        using var answer = await league.Staff.Post("/admin/filings", "page");

        Assert.Equal(["This form is out of date, so it was not submitted. Fill it in again."], await answer.Errors());
    }

    private static string? ValueOf(IDocument page, string name) => page.QuerySelector($"main [name={name}]")!.GetAttribute("value");
}
