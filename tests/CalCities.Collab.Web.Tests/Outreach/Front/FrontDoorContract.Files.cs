using System.Net;
using System.Text;
using CalCities.Collab.Articles;
using CalCities.Collab.Files;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Front;

public abstract partial class FrontDoorContract
{
    [Fact]
    public async Task A_hash_that_is_no_stored_picture_shows_nothing_and_is_not_published()
    {
        var hash = await league.Host.Services.GetRequiredService<FileStore>()
            .Save(new FileKind("attachment"), "RIFF0000WEBP, for a closed thread"u8.ToArray(), TestContext.Current.CancellationToken);
        var picture = ArticleText.AddressOfPicture(hash);

        var form = await Staff.Press(await Staff.Read("/admin/front/write?kind=News"), "Publish",
            ("title", "A lost picture"), ("summary", "None."), ("body", $"![A road]({picture})"));

        Assert.Contains(Pictures.Gone, form.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await Staff.StatusOf(picture));
    }

    [Fact]
    public async Task A_filing_with_a_number_under_a_black_box_is_not_posted_and_a_picture_loses_its_place()
    {
        var form = await Staff.Press(await Staff.Read("/admin/filings"), "Post the filing",
            ("form", "Form 460"), ("from", "2025-01-01"), ("to", "2025-06-30"), ("filed", "2025-07-31"), ("file", SomePdfs.Boxed()));

        Assert.Equal([$"file: The filing was not posted. {PdfRefusals.Covered(1).Sentence}"], form.Errors());
        Assert.DoesNotMatch(SomePhotos.Place, Encoding.Latin1.GetString(Pictures.ForTheWeb(SomePhotos.Jpeg())!));
    }
}
