using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>
/// Presses a place on the screen, whatever stands there by then. A hasty press bears the time of a quarter of a second after the last
/// one, however long a busy machine takes to deliver it.
/// </summary>
internal sealed class Finger(IPage page, float x, float y)
{
    /// <summary>
    /// Counts the presses that reach the page and the calls that the hub has yet to answer, and lets a test hold back what the hub sends,
    /// as a slow line does.
    /// </summary>
    public const string Script = """
        window.presses = 0;
        document.addEventListener('click', ({ target }) => { if (target.closest('button, summary, a')) presses++; }, true);
        // The note about a stopped press goes after five seconds, which a busy machine may take to look at it.
        const setTimer = setTimeout;
        window.setTimeout = (act, ...rest) => String(act).includes('note.remove()') ? 0 : setTimer(act, ...rest);
        const { set } = Object.getOwnPropertyDescriptor(WebSocket.prototype, 'onmessage');
        const { send } = WebSocket.prototype;
        const count = (data, name) => (typeof data === 'string' ? data : new TextDecoder().decode(data)).split(name).length - 1;
        window.openCalls = 0;
        window.isHeld = words => held.some(({ message }) => count(message.data, words) > 0);
        WebSocket.prototype.send = function (data) {
          openCalls += count(data, 'BeginInvokeDotNetFromJS');
          send.call(this, data);
        };
        Object.defineProperty(WebSocket.prototype, 'onmessage', {
          set(onMessage) {
            const hear = message => {
              onMessage(message);
              openCalls -= count(message.data, 'JS.EndInvokeDotNet');
              window.hubAskedForFocus ||= count(message.data, 'domWrapper.focus') > 0;
            };
            set.call(this, message => window.held ? held.push({ message, hear }) : hear(message));
          },
        });
        """;

    public static async Task<Finger> Over(ILocator control)
    {
        var at = await control.EvaluateAsync<float[]>("""
            async control => {
              control.scrollIntoView({ block: 'center', behavior: 'instant' });
              await new Promise(requestAnimationFrame);
              const { x, y, width, height } = control.getBoundingClientRect();
              [window.aimedAt, window.presses] = [performance.now(), 0];
              return [x + width / 2, y + height / 2];
            }
            """);
        return new(control.Page, at[0], at[1]);
    }

    public Task Press() => page.Mouse.ClickAsync(x, y);

    public async Task Hastily(Func<Task> press)
    {
        await page.EvaluateAsync("window.pressedAt = aimedAt + 250");
        await press();
        await page.EvaluateAsync("window.pressedAt = null");
    }

    /// <summary>How many presses got through to a control since the finger came here.</summary>
    public Task<int> Counted() => page.EvaluateAsync<int>("presses");

    /// <summary>Waits until the hub has done all that the page asked of it.</summary>
    public Task Answered() => page.WaitForFunctionAsync("() => openCalls === 0");

    public Task HoldTheLine() => page.EvaluateAsync("window.held = []");

    /// <summary>Waits until a message with these words is among those held back.</summary>
    public Task HeldBack(string words) => page.WaitForFunctionAsync("words => isHeld(words)", words);

    public Task FreeTheLine() => FreeTheLine(page);

    public static Task FreeTheLine(IPage on) =>
        on.EvaluateAsync("() => { window.held?.forEach(({ message, hear }) => hear(message)); window.held = null; }");

    /// <summary>Returns once the hub has asked the page to move the focus, whether or not it moved.</summary>
    public static async Task FreeTheLineAndWaitForFocus(IPage on)
    {
        await on.EvaluateAsync("window.hubAskedForFocus = false");
        await FreeTheLine(on);
        await on.WaitForFunctionAsync("() => window.hubAskedForFocus");
    }
}
