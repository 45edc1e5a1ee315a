using System.Net;
using CalCities.Collab.Articles;
using CalCities.Collab.Kernel.Files;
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
}
