using System.Net;
using System.Text;
using AngleSharp.Dom;
using CalCities.Collab.Front;

namespace CalCities.Collab.Help;

public sealed class HelpPagesTests(WholeHost host) : IClassFixture<WholeHost>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Anyone_can_open_each_page_of_the_manual_with_its_pictures_and_links_and_a_real_hub_names_no_demonstration()
    {
        using var visitor = await host.Browser(null);
        Dictionary<string, IDocument> pages = [];
        var docs = Path.Combine(Repository.Root, "docs");
        foreach (var file in Directory.GetFiles(Path.Combine(docs, "use"), "*.md").Append(Path.Combine(docs, "README.md"))
            .Where(file => Path.GetFileName(file) != "demonstration.md"))
        {
            var address = $"/help/{Path.GetFileNameWithoutExtension(file)}".Replace("/README", "", StringComparison.Ordinal);
            var page = pages[address] = await visitor.Read(address);
            Assert.Equal([File.ReadLines(file).First()[2..]], page.Says("h1"));
            // Examples of what to type are Markdown on purpose.
            foreach (var example in page.QuerySelectorAll("article code"))
                example.Remove();
            Assert.DoesNotMatch(@"\*\*|\]\(|\|-", page.Says("article").Single());
            Assert.DoesNotMatch("(?i)demonstration|<!--", page.Says("article").Single());
        }

        foreach (var link in pages.Values.SelectMany(page => page.QuerySelectorAll("article a[href^='/help']")))
        {
            var to = link.GetAttribute("href")!.Split('#');
            if (link.QuerySelector("img") is { } picture)
                Assert.Equal("PNG", Encoding.ASCII.GetString(await visitor.GetByteArrayAsync(picture.GetAttribute("src"), Cancel), 1, 3));
            else
                Assert.True(pages.GetValueOrDefault(to[0])?.GetElementById(to.ElementAtOrDefault(1) ?? "page") is not null, link.OuterHtml);
        }
    }

    [Fact]
    public async Task Steps_tables_and_pictures_appear_as_such()
    {
        using var visitor = await host.Browser(null);
        var (first, letters) = (await visitor.Read("/help"), await visitor.Read("/help/letters"));

        Assert.Equal(["Chair a meeting"], first.Says("li a[href='/help/chair-a-meeting']"));
        Assert.Equal(["Key", "Does", "Column", "Holds"], (await visitor.Read("/help/positions")).Says("thead th"));
        Assert.Equal(["Download it to sign", "Word"], letters.Says("#send-it + ol > li:first-child strong"));
        Assert.Equal("A letter being filled in, with its preview", letters.QuerySelector("article img")?.GetAttribute("alt"));
    }

    [Theory]
    [InlineData("/help/my-bills")]
    [InlineData("/help/demonstration")]
    public async Task A_bookmark_of_a_page_that_this_hub_lacks_leads_to_the_index(string address)
    {
        using var visitor = await host.Browser(null);
        using var answer = await visitor.GetAsync(new Uri(address, UriKind.Relative), Cancel);

        Assert.Equal("/help", (answer.Headers.Location ?? answer.RequestMessage!.RequestUri!).AbsolutePath);
    }

    [Theory]
    [InlineData("/help/browsers", "What your device keeps")]
    [InlineData("/help/screen-readers", "Use a screen reader")]
    [InlineData("/help/withholding", "Withhold a post or erase a file")]
    public async Task A_link_in_a_statement_that_a_league_published_earlier_leads_to_its_section(string address, string heading)
    {
        using var visitor = await host.Browser(null);
        using var answer = await visitor.GetAsync(new Uri(address, UriKind.Relative), Cancel);
        var to = answer.Headers.Location ?? answer.RequestMessage!.RequestUri!;

        Assert.Equal([heading], (await visitor.Read(to.AbsolutePath)).Says(to.Fragment));
    }

    [Theory]
    [InlineData("/help/pictures/nothing.png")]
    public async Task What_the_manual_does_not_hold_is_not_found(string address)
    {
        using var visitor = await host.Browser(null);

        Assert.Equal(HttpStatusCode.NotFound, await visitor.StatusOf(address));
    }

    [Theory]
    [InlineData("bills", "Follow bills and hearings")]
    [InlineData("hearings", "Follow a hearing")]
    [InlineData("letters", "Write a letter or call a legislator")]
    [InlineData("meetings", "Take part in a meeting")]
    public async Task A_list_leads_to_its_own_help_and_its_foot_to_all_of_it(string list, string help)
    {
        using var member = await host.Browser(await host.Join($"reads-{list}", "Mayor", "Davis"));
        var page = await member.Read($"/{list}");
        var to = page.QuerySelector("main a[href^='/help']")!.GetAttribute("href")!.Split('#');

        Assert.Equal([help], (await member.Read(to[0])).Says(to is [_, var anchor] ? $"#{anchor}" : "h1"));
        Assert.Equal(["Help"], page.Says("footer a[href='/help']"));
    }
}
