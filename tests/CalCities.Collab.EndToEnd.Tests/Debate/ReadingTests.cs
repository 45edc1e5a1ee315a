using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Playwright;

namespace CalCities.Collab;

[Collection(nameof(SecondLane))]
public sealed class ReadingTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_long_thread_that_is_opened_and_left_is_read_only_as_far_as_it_was_on_the_screen()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Ninety posts");
        await using var writer = await (await HubSession.SignIn(hub.Address, "eq-member-01")).Connect(CancellationToken.None);
        var tallerThanAScreen = string.Join("\n\n", Enumerable.Repeat("Rates follow costs.", 40));
        for (var i = 1; i <= 90; i++)
        {
            var post = new ThreadCommand.Post(new($"p{i}"), null, null, Stance.None, tallerThanAScreen, []);
            await writer.Execute(thread.Stream, $"p{i}", post, CancellationToken.None);
        }

        await using var reader = await chromium.VisitThread(hub.Address, "eq-member-09", thread);
        await Assertions.Expect(reader.Page.GetByText("89 unread: go to the first")).ToBeVisibleAsync();
        await reader.Page.GotoAsync("/groups/eq");

        await Assertions.Expect(reader.Page.Locator($"a[href='/threads/{thread}'] .chip")).ToHaveTextAsync("89 new");
        await reader.Leave();
    }

    [Fact]
    public async Task In_a_crowd_what_was_read_is_told_later_and_at_the_latest_when_the_page_goes()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A crowd");
        await using var reader = await chromium.VisitThread(hub.Address, "eq-member-09", thread);

        var told = await reader.Page.EvaluateAsync<string>(
            """
            async () => {
                const { markReading } = await import('./reading.js');
                const posts = Object.assign(document.createElement('ol'), { style: 'position: fixed; top: 0' });
                const [told, looks, wait] = [[], [], window.setTimeout];
                const owner = { invokeMethodAsync: async (_, numbers) => { told.push(numbers); } };
                const marks = markReading({ dataset: { here: '1000' } }, document.body.appendChild(posts), owner, () => innerHeight);
                window.setTimeout = (act, after) => after < 1000 ? looks.push(act) : -1;
                for (const number of [1, 2, 3]) {
                    posts.insertAdjacentHTML('beforeend', `<li data-row="${number}">Words</li>`);
                    marks.look();
                    while (looks.length) looks.shift()();
                }
                window.setTimeout = wait;
                const before = JSON.stringify(told);
                marks.stop();
                return `${before}, then ${JSON.stringify(told)}`;
            }
            """);

        Assert.Equal("[[1]], then [[1],[2,3]]", told);
        await reader.Leave();
    }
}
