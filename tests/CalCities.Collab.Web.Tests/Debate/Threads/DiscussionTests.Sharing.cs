using Bunit;
using CalCities.Collab.Live;
using CalCities.Collab.Threads.Writing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

// What a page leaves alone when something happens, and what pages share.
public sealed partial class DiscussionTests
{
    [Fact]
    public async Task A_post_and_an_agreement_redraw_neither_the_header_nor_the_writing_box()
    {
        for (var i = 1; i <= 25; i++)
            await Say(member, $"p{i}", $"Post {i}");
        var page = await Show(chair);
        await Ready(page);
        // The names of who is here arrive after the posts, and redraw the header.
        await page.WaitForAssertionAsync(() => Assert.Equal("Mayor, Davis", page.Find(".here").GetAttribute("title")));
        var (composer, header) = (page.FindComponent<Composer>(), page.FindComponent<Layouts.DiscussionTitleBar>());
        var aroundFilters = header.FindComponent<Unchanged>().Instance;
        var facts = header.FindComponent<Layouts.DiscussionFacts>();
        // Between two renderings: during one, the page shows it before its parts have counted it.
        Task<int> Renderings() => page.InvokeAsync(() => composer.RenderCount);
        var (before, filters, shownInHeader) = (await Renderings(), aroundFilters.ChildContent, facts.Instance.Shown);

        await Do(chair, new ThreadCommand.Agree(new("p12")));
        await page.WaitForAssertionAsync(() => Assert.Equal("Agree 1", Words(page.Find("#post-p12 [data-key=agree]"))));
        Assert.Same(shownInHeader, facts.Instance.Shown);
        await Say(member, "p26", "Post 26");
        await page.WaitForAssertionAsync(() => Assert.Equal(Numbers(1, 26), Shown(page)));

        Assert.Equal(before, await Renderings());
        Assert.Same(filters, aroundFilters.ChildContent);
    }

    [Fact]
    public async Task A_withdrawn_post_no_longer_stands_among_the_pinned()
    {
        await Say(member, "p1", "one");
        await Do(chair, new ThreadCommand.Pin(new("p1")));
        var page = await Show(chair, until: ".pins");

        await Do(member, new ThreadCommand.Withdraw(new("p1")));

        await page.WaitForAssertionAsync(() => Assert.Empty(page.FindAll(".pins")));
        Assert.DoesNotContain("..", Words(page.Find("#post-p1 .removed")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_is_here_is_worked_out_once_and_told_to_each_from_their_own_place()
    {
        ImmutableArray<PresenceSignal> passing =
            [new(chair, PresenceSignal.Here), new(member, PresenceSignal.Here), new(member, PresenceSignal.Writing)];
        var people = PeopleHere.Of(passing, Services.GetRequiredService<ThreadQueries>());
        await people.NamesLoaded;

        Assert.Same(people, PeopleHere.Of(passing, Services.GetRequiredService<ThreadQueries>()));
        Assert.Equal("Council Member, Arcata; Mayor, Davis", people.Names);
        Assert.Equal((2, 3), (people.CountWith(chair), people.CountWith(new("follower"))));
        Assert.Equal(("Council Member, Arcata is writing …", ""), (people.WhoElseIsWriting(chair), people.WhoElseIsWriting(member)));
    }

    [Fact]
    public async Task Of_a_hall_the_first_are_named_and_its_writers_counted()
    {
        var others =
            Enumerable.Range(0, PeopleHere.MostNamed).Select(i => new PresenceSignal(new MemberId($"m{i}"), PresenceSignal.Writing));
        var people = PeopleHere.Of([new(chair, PresenceSignal.Here), .. others], Services.GetRequiredService<ThreadQueries>());
        await people.NamesLoaded;

        Assert.Equal(("Mayor, Davis; and more", "20 people are writing …"), (people.Names, people.WhoElseIsWriting(chair)));
    }
}
