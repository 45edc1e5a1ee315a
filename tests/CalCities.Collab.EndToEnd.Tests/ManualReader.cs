using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A visitor who goes by the manual: what they press, fill in or look for must stand there in bold, and on the screen.</summary>
internal sealed class ManualReader(Visitor visitor) : IAsyncDisposable
{
    /// <summary>The control that shows these words, or begins with them; of several, the one closest to a text.</summary>
    private const string Find = """
        ([words, beside]) => {
            if (document.querySelector('#first-look, .col[inert], .skeleton:not([aria-hidden] *)')) return null;
            const shown = control => {
                const copy = control.cloneNode(true);
                copy.querySelectorAll('.vh, [aria-hidden]').forEach(part => part.remove());
                return copy.textContent.replace(/\s+/g, ' ').trim().replace(/ …$/, '');
            };
            const away = part => !part ? 100 : part.textContent.includes(beside) ? 0 : 1 + away(part.parentElement);
            const controls = [...(document.querySelector('.action-dialog') ?? document).querySelectorAll('button, a, summary')]
                .filter(control => control.checkVisibility() && !control.matches('[aria-disabled=true], :disabled') && away(control) < 100)
                .sort((one, other) => away(one) - away(other) || !!one.closest('.places') - !!other.closest('.places'));
            return controls.find(control => shown(control) === words.replace(/ …$/, ''))
                ?? controls.find(control => words.length > 4 && shown(control).startsWith(words));
        }
        """;

    private static readonly string Manual = WithoutNumbers(
        string.Concat(Directory.GetFiles(Path.Combine(Repository.Root, "docs", "use"), "*.md").Select(File.ReadAllText)));

    public IPage Page => visitor.Page;

    /// <summary>A name on the stage, by what a tap on it does.</summary>
    public Task Tap(string meaning) => Page.GetByRole(AriaRole.Button, new() { Name = meaning, Exact = true }).ClickAsync();

    public async Task Press(params string[] buttons)
    {
        foreach (var words in buttons)
            await PressBeside("", words);
    }

    public Task PressBeside(string text, string words) => Pick(Bold(words), text);

    /// <summary>Waits for the menu that holds these words. Until its page has come, the only More is the side bar's.</summary>
    public async Task PressUnderMore(string words)
    {
        await PressBeside(words, "More");
        await Press(words);
    }

    /// <summary>For a part that begins folded or not, by what the page held when it opened.</summary>
    public async Task Unfold(string words)
    {
        var summary = await Page.WaitForFunctionAsync(Find, new[] { Bold(words), "" }, new() { PollingInterval = 100 });
        if (!await summary.EvaluateAsync<bool>("summary => summary.parentElement.open"))
            await Pick(words);
    }

    /// <summary>Presses what the manual can't name: a bill, a meeting, a motion.</summary>
    public async Task Pick(string words, string beside = "")
    {
        try
        {
            var found = await Page.WaitForFunctionAsync(Find, new[] { words, beside }, new() { PollingInterval = 100 });
            await found.AsElement()!.ClickAsync();
        }
        catch (TimeoutException)
        {
            Assert.Fail($"“{words}” can't be pressed at {Page.Url}:\n{await Page.Locator("main").InnerTextAsync()}");
        }
        catch (PlaywrightException redrawn) when (redrawn.Message.Contains("not attached", StringComparison.Ordinal))
        {
            // Nothing was pressed: the page drew it anew after it was found.
            await Pick(words, beside);
        }
    }

    /// <summary>Its menu closes when the page goes live, so that is waited for.</summary>
    public async Task PressRoundButton()
    {
        await Page.Locator("button.me").WaitForAsync();
        await visitor.Loaded();
        await Page.Locator("button.me").ClickAsync();
    }

    public async Task Fill(string label, string text) => await (await Field(label)).FillAsync(text);

    public async Task Choose(string label, string choice) => await (await Field(label)).SelectOptionAsync(choice);

    public async Task Check(string label) => await (await Field(label)).CheckAsync();

    public Task Sees(string words) => Finds(Bold(words));

    public Task Finds(string text) => Assertions.Expect(Page.GetByText(text).Filter(new() { Visible = true }).First).ToBeVisibleAsync();

    /// <summary>Photographs the window, or a part of the page, where docs/pictures.sh asks for it.</summary>
    public async Task Picture(string name, ILocator? part = null)
    {
        if (Environment.GetEnvironmentVariable("COLLAB_PICTURES") is not { } folder)
            return;
        await visitor.Loaded();
        // A real league's help shows these pictures too.
        await Page.EvaluateAsync(
            "document.querySelectorAll('.banner.demo').forEach(part => part.style.display = 'none')");
        await Page.EvaluateAsync("document.activeElement.blur(); scrollTo(0, 0)");
        await Page.Mouse.MoveAsync(0, 0);
        await File.WriteAllBytesAsync(Path.Combine(folder, $"{name}.png"), await (part?.ScreenshotAsync() ?? Page.ScreenshotAsync()));
    }

    public ValueTask DisposeAsync() => visitor.DisposeAsync();

    private async Task<ILocator> Field(string label)
    {
        var field = Page.GetByLabel(Bold(label)).And(Page.Locator("input, select, textarea")).Filter(new() { Visible = true }).First;
        await field.WaitForAsync();
        await visitor.Loaded();
        return field;
    }

    private static string Bold(string words)
    {
        Assert.True(Manual.Contains(WithoutNumbers($"**{words}**"), StringComparison.Ordinal), $"The manual doesn't name “{words}”.");
        return words;
    }

    private static string WithoutNumbers(string text) => Regex.Replace(text, @"\d+", "#");
}
