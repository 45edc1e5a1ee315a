using System.Text.RegularExpressions;

namespace CalCities.Collab.Architecture;

/// <summary>A static page has one kind of form, PostForm. The exceptions are listed here, each with its reason.</summary>
public sealed partial class StaticFormsTests
{
    /// <summary>Apart from the two in Shell that make up PostForm, these post to the endpoints that WebRightsTests lists.</summary>
    [Fact]
    public void Only_the_forms_of_endpoints_are_written_by_hand() => Assert.Equal(
        [
            "Accounts/MePage.razor 1", "Demo/PersonaPicker.razor 1", "Demo/TourButton.razor 1",
            "Extracts/ImportsPage.razor 1",
            "LeagueYears/LeagueYearPage.razor 1",
            "Letters/BillLettersPage.razor 1", "Records/CityRecordPage.razor 1", "Records/MyRecordPage.razor 1",
            "Shell/MainLayout.razor 1", "Shell/PostAnswer.razor 1", "Shell/PostForm.razor 1",
            "SignIn/CodePage.razor 1", "SignIn/LinkForm.razor 1", "SignIn/WaysToSignIn.razor 2",
        ],
        Uses(PostingForm()));

    [Fact]
    public void No_page_reads_a_form_by_itself() =>
        Assert.Equal(["Desks/DeskPlace.cs 1", "Hosting/FormLimits.cs 2", "Shell/StaticPage.cs 1"], Uses(FormReading()));

    /// <summary>Each file of the web project that has matches, named without its area, with their number.</summary>
    private static string[] Uses(Regex pattern)
    {
        const string Web = "src/CalCities.Collab.Web";
        var uses = from file in Repository.Sources(Web, ".cs", ".razor")
                   let count = pattern.Count(file.Text)
                   where count > 0
                   select FormattableString.Invariant($"{string.Join('/', file.Path.Split('/')[3..])} {count}");
        return [.. uses.Order(StringComparer.Ordinal)];
    }

    [GeneratedRegex(@"\b(form)?method=""post""|<EditForm\b", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase)]
    private static partial Regex PostingForm();

    [GeneratedRegex(@"\b[Rr]equest\.Form\b|\bReadFormAsync\b|\bSupplyParameterFromForm\b", RegexOptions.CultureInvariant)]
    private static partial Regex FormReading();
}
