using AngleSharp.Dom;
using Bunit;
using CalCities.Collab.Cities;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

// What stands above the posts.
public sealed partial class DiscussionTests
{
    [Fact]
    public async Task The_overview_tells_the_sides_and_what_is_open_as_the_debate_goes_on()
    {
        await hub.Found("north", "Redwood Empire");
        await hub.Dispatcher.Execute(new Actor.Program("test"), CityId.OfName("Arcata"), new("city"),
            new CityCommand.Register("Arcata", "Humboldt", new("north")), Xunit.TestContext.Current.CancellationToken);
        await Say(chair, "p1", "Should **rates** follow costs?");
        MemberId[] people = [member, .. await Task.WhenAll("bcdef".Select(letter => Seat($"City {letter}")))];
        foreach (var (place, person) in people.Index())
            await Say(person, $"s{place}", $"Point {place}", place < 4 ? Stance.For : Stance.Against);
        await Say(member, "q", "Who pays?", Stance.Question);
        await hub.CaughtUp();
        var page = await Show(chair);
        Assert.Contains("Who pays? #8, Council Member, Arcata", Words(Region(page, "Open questions")), StringComparison.Ordinal);

        await Say(member, "turn", "I was wrong.", Stance.Against);
        foreach (var person in new[] { people[0], people[2], people[4] })
            await Do(person, new ThreadCommand.Agree(new("s1")));
        await Do(member, new ThreadCommand.MarkAnswer(new("q"), new("s1")));
        await page.WaitForAssertionAsync(
            () => Assert.Equal("The only question has been answered.", Words(Region(page, "Open questions").QuerySelector("p")!)));
        Assert.Equal("3 Support 0 If amended 1 Haven’t said 3 Oppose", Words(page.Find(".stand .key")));
        Assert.Equal("3 Support 0 If amended 3 Oppose", Words(page.Find(".to-overview .key")));

        await page.InvokeAsync(() => Button(page, "By division and name").ClickAsync(new()));
        Assert.Contains("1 moved from Support to Oppose.", Words(Region(page, "Where we stand")), StringComparison.Ordinal);
        await page.WaitForAssertionAsync(() => Assert.Equal(["Redwood Empire 0 0 1", "No division 3 0 2"],
            page.FindAll("table[aria-label='Stances by division'] tbody tr").Select(row => string.Join(' ', row.Children.Select(Words)))));

        await Do(chair, new ThreadCommand.Hide(new("s1"), "Names a resident"));
        await page.WaitForAssertionAsync(() => Assert.DoesNotContain("Point 1", page.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_summary_links_its_posts_counts_those_since_and_keeps_a_text_that_was_refused()
    {
        var staff = await hub.Join("staff", "Legislative Advocate", null, Duty.Staff);
        await Say(member, "p1", "Rates follow costs.");
        var page = await Show(chair);
        await page.InvokeAsync(() => Button(page, "Write a summary").ClickAsync(new()));
        await page.InvokeAsync(() => page.Find("#summary-text").ChangeAsync(new ChangeEventArgs { Value = "Costs <b>lead</b> (#1)." }));
        await Say(member, "p2", "Written meanwhile.");
        await Do(staff, new ThreadCommand.Summarize("Staff’s words", 0, 2));
        await page.WaitForAssertionAsync(() => Assert.Equal("Staff’s words", Words(page.Find(".summary"))));

        await page.InvokeAsync(() => page.Find("form[aria-label=Summary]").SubmitAsync());
        Assert.Equal(ThreadRefusals.SummaryChanged.Sentence, Words(page.Find("form[aria-label=Summary] .refusal")));
        await page.InvokeAsync(() => page.Find("form[aria-label=Summary]").SubmitAsync());
        await page.WaitForAssertionAsync(() => Assert.Equal("Costs <b>lead</b> (#1).", Words(page.Find(".summary"))));
        Assert.Equal(["#1 p1", "1 post since p2"],
            Region(page, "Summary").QuerySelectorAll("a").Select(link => $"{Words(link)} {link.GetAttribute("data-post")}"));
    }

    private static IElement Region(IRenderedComponent<ThreadPage> page, string name) =>
        page.FindAll("[role=region]").Single(region => Words(region.QuerySelector("h2")!).StartsWith(name, StringComparison.Ordinal));
}
