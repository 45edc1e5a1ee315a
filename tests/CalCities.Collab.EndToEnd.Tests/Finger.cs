using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>
/// Presses a place on the screen, whatever stands there by then. A hasty press bears the time of a quarter of a second after the last
/// one, however long a busy machine takes to deliver it.
/// </summary>
internal sealed class Finger(IPage page, float x, float y)
{
    /// <summary>Counts the presses that reach the page, and lets a test hold back what the hub sends, as a slow line does.</summary>
    public const string Script = """
        window.presses = 0;
        document.addEventListener('click', ({ target }) => { if (target.closest('button, summary, a')) presses++; }, true);
        const { set } = Object.getOwnPropertyDescriptor(WebSocket.prototype, 'onmessage');
        Object.defineProperty(WebSocket.prototype, 'onmessage', {
          set(hear) { set.call(this, message => window.held ? held.push(() => hear(message)) : hear(message)); },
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

    public Task HoldTheLine() => page.EvaluateAsync("window.held = []");

    public Task FreeTheLine() => page.EvaluateAsync("() => { window.held?.forEach(hear => hear()); window.held = null; }");
}
