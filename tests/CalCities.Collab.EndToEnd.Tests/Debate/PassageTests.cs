using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>What only a browser has: a selection in a bill's text, and a file from its own chooser.</summary>
[Collection(nameof(SecondLane))]
public sealed class PassageTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task Selected_words_and_a_chosen_file_go_into_one_post()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        var page = visitor.Page;
        await visitor.SignIn("gtlr-member-05", "/bills/202520260AB1018/text/95");
        await page.WaitForLoadStateAsync();
        await page.Locator("p[data-start]", new() { HasText = "every year" }).EvaluateAsync(
            "at => { const text = at.querySelector('mark').firstChild; getSelection().setBaseAndExtent(text, 15, text, 24); }");
        await page.GetByRole(AriaRole.Link, new() { Name = "Discuss this passage" }).ClickAsync();

        await Assertions.Expect(visitor.WritingBox()).ToBeEnabledAsync();
        await visitor.WritingBox().FillAsync("Who reviews it?");
        byte[] content = [.. "%PDF-1.7 "u8, .. new byte[300_000]];
        var file = new FilePayload { Name = "Costs", MimeType = "text/plain", Buffer = content };
        await page.GetByLabel("Attach files").SetInputFilesAsync(file);
        await Assertions.Expect(page.Locator(".attached b")).ToHaveTextAsync("Costs.pdf");
        await visitor.WritingBox().PressAsync("Control+Enter");

        var post = visitor.Posts().Locator("> li", new() { HasText = "Who reviews it?" });
        await Assertions.Expect(post.Locator(".passage blockquote")).ToHaveTextAsync("… review each …");
        var address = await post.GetByRole(AriaRole.Link, new() { Name = "Costs.pdf" }).GetAttributeAsync("href");
        Assert.Equal(content.Length, await page.EvaluateAsync<int>("async at => (await (await fetch(at)).blob()).size", address));
        await visitor.Leave();
    }
}
