using CalCities.Collab.Articles;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Front;

/// <summary>The public pages of groups, in a browser without scripts.</summary>
public sealed class PublicGroupsTests(SmallLeague league) : IClassFixture<SmallLeague>
{
    private const string WayIn = "#take-part + p, #take-part ~ .row .btn";

    [Fact]
    public async Task Join_is_offered_only_where_it_works_and_elsewhere_the_page_says_why_and_leads_to_ones_own_department()
    {
        await Create("clerks", "Clerks", GroupKind.Department, new([], ["City Clerk"]));
        await Create("managers", "Managers", GroupKind.Department, new([], ["Manager"]));
        using var manager = await league.Official("Manager");

        Assert.Equal([GroupRefusals.OtherOffice.Sentence, "Your department: Managers"], (await manager.Read("/league/clerks")).Says(WayIn));
        Assert.Equal([GroupRefusals.OnlyOfficials.Sentence, "Who to ask"], (await league.Staff.Read("/league/clerks")).Says(WayIn));
        Assert.Equal(["Managers You can join", "Clerks"], (await manager.Read("/league?kind=departments")).Says("main h2"));

        var joined = await manager.Press(await manager.Read("/league/managers"), "Join");
        Assert.Equal(["You belong to this group.", "Go to discussions and meetings", "Leave this group"], joined.Says(WayIn));
    }

    [Fact]
    public async Task A_group_of_cities_is_counted_in_cities_and_listed_with_its_next_meeting_and_its_page_has_them_on_a_map()
    {
        var coast = await Create("coast", "Coast", GroupKind.Exchange, new([new("davis")], []));
        var starts = new DateTimeOffset(TestClock.Now.Year + 1, 1, 20, 18, 0, 0, TimeSpan.Zero);
        await league.ByStaff(new MeetingId("call"),
            new MeetingCommand.Schedule(coast, "Call", false, starts, new("Hall", "", "", "", true)));

        Assert.Equal(["About Coast.", "1 city · Next meeting Jan 20"],
            (await league.Anyone.Read("/league?kind=exchanges")).Says(".group-tile p"));
        var page = await league.Anyone.Read("/league/coast");
        Assert.Equal(["1", "Yolo County", "Davis"], page.Says("#cities span, main dt, main dd"));
        Assert.Equal("Map of California with Yolo County shaded.", page.QuerySelector("svg[role=img]")!.GetAttribute("aria-label"));
        Assert.Equal(["1"], (await league.Anyone.Read("/league?kind=divisions")).Says("svg[role=img] text"));
    }

    [Fact]
    public async Task A_public_page_leads_with_the_groups_present_sentence_and_keeps_a_summary_that_staff_wrote()
    {
        var (article, text) = (new ArticleId("group.eq"), new ArticleText(ArticleKind.Page, "EQ", "Air and water.", "", null, null));
        await league.ByStaff(article, new ArticleCommand.Publish(text, 0));
        await league.ByStaff(SmallLeague.Eq, new GroupCommand.Rename("Environmental Quality", "Air, water and waste."));
        Assert.Equal(["Air, water and waste."], (await league.Anyone.Read("/league/eq")).Says("h1 + p, #introduction"));

        await league.ByStaff(article, new ArticleCommand.Publish(text with { Summary = "Our own words." }, 1));
        Assert.Equal(["Air, water and waste.", "Our own words."], (await league.Anyone.Read("/league/eq")).Says("h1 + p, #introduction"));
    }

    private async Task<GroupId> Create(string slug, string name, GroupKind kind, Eligibility eligibility)
    {
        var group = new GroupId(slug);
        await league.ByStaff(group, new GroupCommand.Found(name, kind, $"About {name}."));
        await league.ByStaff(group, new GroupCommand.SetEligibility(eligibility));
        await league.ByStaff(group, new GroupCommand.SetOpen(true));
        return group;
    }
}
