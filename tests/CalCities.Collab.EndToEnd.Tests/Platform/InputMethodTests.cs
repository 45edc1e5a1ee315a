using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>Someone types Japanese. The keys with which she chooses among its candidates do nothing else.</summary>
[Collection(nameof(SecondLane))]
public sealed class InputMethodTests(SmallDemo hub, Chromium chromium)
{
    private const int EscapeCode = 27, InputMethodCode = 229;

    [Fact]
    public async Task Its_Enter_picks_no_mention()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Input methods");
        await using var visitor = await chromium.VisitThread(hub.Address, "eq-member-09", thread);
        await visitor.WritingBox().PressSequentiallyAsync("@");
        await visitor.Page.GetByRole(AriaRole.Listbox, new() { Name = "People to mention" }).WaitForAsync();

        // As Safari sends it, after the composition has ended.
        await PressKey(visitor, "Enter", InputMethodCode);

        Assert.Equal("@", await visitor.WritingBox().InputValueAsync());
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Expect(visitor.WritingBox()).Not.ToHaveValueAsync("@");
        await visitor.Leave();
    }

    [Fact]
    public async Task Its_Escape_leaves_a_meeting_s_dialog_open()
    {
        await using var committee = await Found(hub.Address);
        await using var clerk = await chromium.Visit(hub.Address);
        await clerk.SignIn(Clerk, "/meetings/none");
        await committee.Meet(Moment.Seconded, clerk);
        await Press(clerk, "Other actions");
        var field = Dialog(clerk).Locator("input").First;
        await field.FocusAsync();

        await PressKey(clerk, "Escape", EscapeCode, composing: "に");

        // The hub answers in order, so it would have closed the dialog before it filters.
        await field.FillAsync("recuse");
        await Expect(Dialog(clerk).Locator("li")).ToHaveCountAsync(1);
        await clerk.Page.Keyboard.PressAsync("Tab");
        await clerk.Page.Keyboard.PressAsync("Escape");
        await Expect(Dialog(clerk)).ToHaveCountAsync(0);
        await clerk.Leave();
    }

    private static async Task PressKey(Visitor visitor, string key, int code, string? composing = null)
    {
        await using var tools = await visitor.Page.Context.NewCDPSessionAsync(visitor.Page);
        if (composing is not null)
        {
            await tools.SendAsync("Input.imeSetComposition",
                new(StringComparer.Ordinal) { ["text"] = composing, ["selectionStart"] = 1, ["selectionEnd"] = 1 });
        }

        foreach (var type in new[] { "rawKeyDown", "keyUp" })
        {
            await tools.SendAsync("Input.dispatchKeyEvent",
                new(StringComparer.Ordinal) { ["type"] = type, ["key"] = key, ["code"] = key, ["windowsVirtualKeyCode"] = code });
        }
    }
}
