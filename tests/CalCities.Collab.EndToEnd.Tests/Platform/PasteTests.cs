using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

[Collection(nameof(SecondLane))]
public sealed class PasteTests(SmallDemo hub, Chromium chromium)
{
    private const string Redline = "<p>A director <s>shall</s> <u>may</u> serve, and dues rise by <s>3</s><u>5</u> percent.</p>";

    private const string Excel = "<style><!-- .xl65 {text-decoration:line-through;} --></style><table><tr><td>City<td>2025<td>2026"
        + "<tr><td rowspan=2>Alder<td><td>$4<tr><td class=xl65>$5<td>a|b</table>";

    private const string Word = "<p>We ask:</p><p style='mso-list:l0 level1 lfo1'><![if !supportLists]>"
        + "<span style='mso-list:Ignore'>·<span>&nbsp; </span></span><![endif]>More\ntime</p>"
        + "<p style='mso-list:l0 level2 lfo1'><span style='mso-list:Ignore'>o </span>Two years</p><p>Thanks</p>";

    /// <summary>What the box takes, the clipboard's HTML, and the text that is put in; empty where the browser pastes by itself.</summary>
    private static readonly (string Format, string Html, string Text)[] Cases =
    [
        ("markdown", "<p>Only <b>words</b></p>", ""),
        ("markdown", "by <del>3%</del>5%, <strike>a </strike><i style='text-decoration: line-through'>b</i>", "by ~~3%~~ 5%, ~~a b~~"),
        ("markdown", Excel, "| City | 2025 | 2026 |\n|---|---|---|\n| Alder |  | $4 |\n|  | ~~$5~~ | a\\|b |"),
        ("text", Excel, "City | 2025 | 2026\n\nAlder | — | $4\n\n— | — | a|b"),
        ("", Excel, "City\t2025\t2026\nAlder\t\t$4\n\t\ta|b"),
        ("markdown", Word, "We ask:\n\n* More time\n   * Two years\n\nThanks"),
        ("text", Word, "We ask:\n\n• More time\n◦ Two years\n\nThanks"),
        ("", Word, ""),
        ("text", "<ol start=3><li><p>Water</p><ol type=a><li>Rates<li>Wells</ol><li>Dues</ol>", "3. Water\na. Rates\nb. Wells\n4. Dues"),
        ("", "$5<sup>1</sup><br>a day<script>x</script>", "$5¹\na day"),
    ];

    [Fact]
    public async Task Struck_words_stay_struck_in_a_post_and_are_left_out_of_a_resolution_with_a_warning()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A pasted redline");
        await using var member = await chromium.VisitThread(hub.Address, "eq-member-12", thread);
        var box = member.Page.Locator(".composer textarea");
        await Expect(box).ToBeEnabledAsync();
        await Paste(box, Redline);
        await Expect(box).ToHaveValueAsync("A director ~~shall~~ may serve, and dues rise by ~~3~~5 percent.");
        await member.Page.Locator(".composer [data-part=post]").ClickAsync();
        await Expect(member.Page.Locator(".words del")).ToHaveTextAsync(["shall", "3"]);

        await member.Page.GotoAsync("/conferences/annual/draft");
        box = member.Page.GetByLabel("Whereas and resolved clauses");
        await Paste(box, Redline);
        await Expect(box).ToHaveValueAsync("A director may serve, and dues rise by 5 percent.");
        await Expect(member.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Struck words were left out: “shall”, “3”.");

        foreach (var (format, html, text) in Cases)
        {
            await box.EvaluateAsync("(box, format) => { box.value = ''; box.dataset.paste = format; }", format);
            await Paste(box, html);
            Assert.Equal(text, await box.InputValueAsync());
        }
    }

    private static async Task Paste(ILocator box, string html) => await box.EvaluateAsync(
        """
        (box, html) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData('text/html', html);
            box.focus();
            box.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
        }
        """, html);
}
