using System.Text.RegularExpressions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Hosting;

public sealed class CompressionTests
{
    [Fact]
    public async Task Pages_come_without_MudBlazors_files_and_compressed_unless_they_can_show_a_secret()
    {
        await using var host = await WholeHost.Start();
        using var browser = await host.Browser(await host.Join("clerk", "Clerk", null, Duty.Clerk));
        using var today = await browser.Open("/");
        Assert.DoesNotMatch("<(link|script)[^>]*MudBlazor", await today.Text());
        var styles = Regex.Match(await today.Text(), @"hub[.\w]*\.css").Value;

        browser.DefaultRequestHeaders.Add("Accept-Encoding", "gzip, br");
        string[] plain = ["/", "/bills", "/me"];
        string[] secret = ["/me/tokens", "/me/feeds", "/codes", "/signin/link/x", "/invitation/x", "/first/x", "/inbox/stopping/x"];
        List<string> compressed = [];
        foreach (var page in plain.Concat(secret))
        {
            using var answer = await browser.Open(page);
            if (answer.Content.Headers.ContentEncoding.Contains("br"))
                compressed.Add(page);
        }
        Assert.Equal(plain, compressed);

        browser.DefaultRequestHeaders.Add("Sec-Fetch-Site", "cross-site");
        using var linked = await browser.Open("/bills");
        using var guessed = await browser.Open("/bills?Recorded:%20Yes");
        Assert.Equal(["br"], linked.Content.Headers.ContentEncoding);
        Assert.Empty(guessed.Content.Headers.ContentEncoding);

        using var sheet = await browser.Open($"/{styles}");
        Assert.NotEmpty(sheet.Content.Headers.ContentEncoding);
    }
}
