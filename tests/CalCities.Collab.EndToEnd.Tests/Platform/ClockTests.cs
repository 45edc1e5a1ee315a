using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>The clock of speeches, windows and reminders, in a browser whose own clock is wrong and can be set.</summary>
[Collection(nameof(SecondLane))]
public sealed class ClockTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task It_counts_by_the_servers_time_and_speaks_at_a_minute_at_ten_seconds_and_at_the_end_only()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn("eq-member-01", "/meetings");
        await visitor.Page.EvaluateAsync(
            """
            () => {
                window.ahead = 9_000;   // this browser believes it is 1970
                Date.now = () => window.ahead * 1000;
                const clock = document.createElement('count-down');
                for (const [name, value] of Object.entries({ until: '2026-12-01T18:02:00Z', now: '2026-12-01T18:00:00Z', what: 'Speaking time', end: 'Time is up' })) clock.setAttribute(name, value);
                document.body.append(clock);
                window.spoken = [];
                new MutationObserver(() => window.spoken.push(clock.querySelector('[role=status]').textContent)).observe(clock.querySelector('[role=status]'), { childList: true });
            }
            """);

        await Shows("2:00 left", 0);
        await Shows("1:01 left", 59);
        await Spoken();
        await Shows("1:00 left", 60);
        await Spoken("Speaking time: one minute left.");
        await Shows("0:45 left", 75);
        await Shows("0:10 left", 110);
        await Spoken("Speaking time: one minute left.", "Speaking time: ten seconds left.");
        await Shows("Time is up", 120);
        await Shows("Time is up, 0:12 over", 132);
        await Spoken("Speaking time: one minute left.", "Speaking time: ten seconds left.", "Speaking time: Time is up.");

        // One more minute, and the page that was drawn anew: it goes on, and says the next marks again.
        await visitor.Page.EvaluateAsync("() => { const clock = document.querySelector('count-down'); clock.setAttribute('until', '2026-12-01T18:03:00Z'); clock.setAttribute('now', '2026-12-01T18:02:12Z'); }");
        await Shows("0:48 left", 132);
        await Shows("0:10 left", 170);
        await Spoken("Speaking time: one minute left.", "Speaking time: ten seconds left.", "Speaking time: Time is up.", "Speaking time: ten seconds left.");
        await visitor.Leave();

        async Task Shows(string text, int seconds)
        {
            await visitor.Page.EvaluateAsync("seconds => { window.ahead = 9_000 + seconds; }", seconds);
            await Assertions.Expect(visitor.Page.Locator("count-down [role=timer]")).ToHaveTextAsync(text);
        }

        async Task Spoken(params string[] sentences) =>
            Assert.Equal(sentences, await visitor.Page.EvaluateAsync<string[]>("() => window.spoken"), StringComparer.Ordinal);
    }
}
