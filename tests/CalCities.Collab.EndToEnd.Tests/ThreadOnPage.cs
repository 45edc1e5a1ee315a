using CalCities.Collab.Threads;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A thread's page as a visitor finds their way in it: by role and accessible name.</summary>
internal static class ThreadOnPage
{
    public static ILocator Posts(this Visitor visitor) => visitor.Page.GetByRole(AriaRole.List, new() { Name = "Posts", Exact = true });

    public static ILocator WritingBox(this Visitor visitor) => visitor.Page.GetByRole(AriaRole.Textbox, new() { Name = "Write to the group" });

    public static ILocator PostButton(this Visitor visitor) => visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Post", Exact = true });

    /// <summary>Puts a text into the writing box at once, as a paste does; typing it costs Chromium the square of its lines (23 seconds for 4,900 in an empty page).</summary>
    public static Task Paste(this Visitor visitor, string text) => visitor.Page.Locator(".composer textarea").EvaluateAsync(
        "(box, text) => { box.focus(); box.value = text; box.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertFromPaste' })); }", text);

    /// <summary>Signs in and opens the thread; returns when it can be written in.</summary>
    public static async Task<Visitor> VisitThread(this Chromium chromium, Uri host, string persona, ThreadId thread, VisitorSettings? settings = null)
    {
        var visitor = await chromium.Visit(host, settings);

        // A phone shows a newcomer the overview of a long discussion first.
        await visitor.SignIn(persona, settings is { Width: < 900 } ? $"/threads/{thread}?tab=posts" : $"/threads/{thread}");
        await Assertions.Expect(visitor.WritingBox()).ToBeEnabledAsync();
        await visitor.SendsPresses();
        return visitor;
    }
}
