using System.Net;
using System.ServiceModel.Syndication;
using System.Xml;
using System.Xml.Linq;
using AngleSharp.Dom;
using CalCities.Collab.Articles;
using CalCities.Collab.Bills;
using CalCities.Collab.Files;
using CalCities.Collab.Filings;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Shell;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using SkiaSharp;

namespace CalCities.Collab.Front;

public sealed class SqliteFrontDoorTests(SmallLeague league) : FrontDoorContract(league), IClassFixture<SmallLeague>;

public sealed class PostgresFrontDoorTests : FrontDoorContract, IClassFixture<SmallLeagueOnPostgres>
{
    public PostgresFrontDoorTests(SmallLeagueOnPostgres league) : base(league) => Needs.Postgres();
}

/// <summary>The public pages and the forms that keep them, in a browser without scripts.</summary>
public abstract partial class FrontDoorContract(SmallLeague league)
{
    private HttpClient Anyone => league.Anyone;

    private HttpClient Staff => league.Staff;

    [Fact]
    public async Task The_start_page_counts_the_league_and_every_page_of_the_sitemap_has_a_preview_and_leads_to_the_filings()
    {
        var welcome = await Anyone.Read("/");
        Assert.Equal(["1 member city", "1 policy committee", "1 regional division", "1 caucus"], welcome.Says(".numbers a"));
        Assert.Empty(welcome.QuerySelectorAll("[action='/signin/demo']"));

        using var map = await Anyone.Open("/sitemap.xml");
        var addresses = XElement.Parse(await map.Text()).Elements().Select(place => new Uri(place.Value).AbsolutePath).ToList();
        Assert.Contains("/league/eq", addresses);
        foreach (var address in addresses)
        {
            var page = await Anyone.Read(address);
            Assert.Equal(page.Says("h1").Single(), page.QuerySelector("[property='og:title']")!.GetAttribute("content"));
            Assert.NotEmpty(page.QuerySelector("meta[name=description]")!.GetAttribute("content")!);
            Assert.Equal(["FPPC compliance"], page.Says("footer [href='/fppc'], [href^='/admin']"));
        }
        foreach (var nothing in new[] { "/league/none", "/news/none", "/priorities/a%20b", "/library/none/1/1.1", "/fppc/99.pdf" })
            Assert.Equal(HttpStatusCode.NotFound, await Anyone.StatusOf(nothing));
    }

    [Fact]
    public async Task A_story_and_its_picture_are_public_from_publishing_until_they_are_taken_down()
    {
        using var bitmap = new SKBitmap(2_880, 100);
        using var photo = bitmap.Encode(SKEncodedImageFormat.Jpeg, 80);
        var form = await Staff.Press(await Staff.Read("/admin/front/write?kind=News"), "Publish",
            ("title", "Roads & <b>"), ("summary", "A fund."), ("body", "It passed."),
            ("shows", "A road"), ("picture", "<svg/>"u8.ToArray()));
        Assert.Equal([Pictures.Wanted], form.Says(".refusal"));

        form = await Staff.Press(form, "Preview", ("picture", photo.ToArray()));
        var picture = form.QuerySelector("img[alt='A road']")!.GetAttribute("src")!;
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.OK), (await Anyone.StatusOf(picture), await Staff.StatusOf(picture)));

        var story = await Staff.Press(form, "Publish");
        Assert.Equal(story.Url, (await Staff.Press(form, "Publish")).Url);
        Assert.Equal(["Roads & <b>", "", "It passed."], (await Anyone.Read(story.Location.PathName)).Says("h1, .prose p"));
        Assert.Equal(new(1_440, 50), SKBitmap.DecodeBounds(await Anyone.GetByteArrayAsync(new Uri(picture, UriKind.Relative))).Size);
        Assert.Equal(["Roads & <b>"], await InFeed());

        await Staff.Press(await Edit(story), "Take down");
        Assert.Equal(HttpStatusCode.NotFound, await Anyone.StatusOf(picture));
        Assert.Equal(HttpStatusCode.NotFound, await Anyone.StatusOf(story.Location.PathName));
        Assert.Empty(await InFeed());
    }

    [Theory]
    [InlineData("Privacy")]
    [InlineData("Accessibility")]
    public async Task A_statement_begins_with_the_hubs_own_text_which_staff_can_change_and_get_back(string name)
    {
        var address = (await Anyone.Read("/welcome")).QuerySelectorAll("footer a").Single(link => link.TextContent == name)
            .GetAttribute("href")!;
        var first = await Anyone.Read(address);
        Assert.Equal([name], first.Says("h1"));
        Assert.Contains("ask us", first.Says(".prose a[href='/contact']"));

        await Staff.Press(await Edit(await Staff.Read(address)), "Publish", ("body", "Ours."));
        Assert.Equal(["Ours."], (await Anyone.Read(address)).Says(".prose"));

        await Staff.Press(await Edit(await Staff.Read(address)), "Take down");
        Assert.Equal(first.Says(".prose"), (await Anyone.Read(address)).Says(".prose"));
    }

    [Fact]
    public async Task Who_would_overwrite_a_colleague_is_told_first_and_keeps_their_text()
    {
        var form = await Edit(await Staff.Read("/mission"));
        await Staff.Press(form, "Publish", ("body", "Theirs."));

        var told = await Staff.Press(form, "Publish", ("body", "Mine."));
        Assert.Equal([ArticleRefusals.ChangedMeanwhile.Sentence], told.Says(".refusal"));
        Assert.Equal(["Mine."], (await Staff.Press(told, "Publish")).Says(".prose"));
    }

    [Fact]
    public async Task A_priority_follows_its_bill_from_no_position_to_the_years_results_and_shows_no_advice()
    {
        var (position, support) = (PositionId.Of(SomeBills.Number.Id), new MotionWords(Position.Support, "", ""));
        await league.ByStaff(position, new PositionCommand.Recommend(support, "For members alone."));
        await league.Host.Do(HearingId.Of("CX15", California.Day(TestClock.Now).AddDays(2)),
            new HearingCommand.Observe("Local Government", null, [new(SomeBills.Number.Id, null, HearingStatus.Set, null)]));
        var form = await Staff.Press(await Staff.Read("/admin/front/write?kind=Priority"), "Publish",
            ("title", "Trees"), ("summary", "Shade."), ("year", 2027), ("rank", 1), ("bills", "A.B. 9001 (Ramos) and ab9001."));
        Assert.StartsWith("“A.B. 9001 (Ramos)” isn’t one bill of that year", form.Says(".refusal")[0], StringComparison.Ordinal);
        await Staff.Press(form, "Publish", ("year", 2025));
        Assert.Equal(["AB 9001", "No position"], (await Anyone.Read("/priorities")).Says(".item b, .item .chip"));
        Assert.Empty((await Anyone.Read("/advocacy")).Says("#hearings ~ ul .line"));

        var print = SomeBills.After(SomeBills.Observed).Prints[0];
        await league.ByStaff(position, new PositionCommand.EnterDecision(GroupId.Board, support, print.Date, print.Id, "Minutes", false));
        Assert.Equal(["AB 9001", "▲Support"], (await Anyone.Read("/priorities/2025-trees")).Says(".item b, .item .chip"));
        Assert.Equal(["AB 9001: Street trees: grants"], (await Anyone.Read("/advocacy")).Says("#hearings ~ ul .line"));

        await league.Host.Do(SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed with
        {
            AsOf = SomeBills.Observed.AsOf.AddDays(200),
            History = SomeBills.Observed.History!.Value.Add(SomeBills.Action(2025, 10, 2, 5, "Chaptered.", null, null, null, "Chaptered")),
        }));
        await league.CaughtUp();
        var results = await Anyone.Read("/delivers?year=2025");
        Assert.Equal(["New law:"], results.Says(".figure"));
        Assert.Equal(
            ["Trees", "1 of 1", "None reached the Governor", "All bills", "1 of 1", "None reached the Governor"],
            results.Says("tbody tr > *"));
    }

    [Fact]
    public async Task An_edition_is_published_only_as_previewed_and_what_cites_it_keeps_its_words_after_the_next()
    {
        var form = await Staff.Press(await Staff.Read("/admin/library"), "Preview",
            ("title", "Policy"), ("shelf", "StandingPolicies"), ("adopted", "2022-05-13"), ("text", "A slip."));
        form = await Staff.Press(form, "Publish this edition", ("text", "# Environmental Quality\nNotify neighbors."));
        Assert.Equal(HttpStatusCode.NotFound, await Anyone.StatusOf("/library/policy"));
        var first = await Staff.Press(form, "Publish this edition");
        var cited = first.QuerySelector(".paragraph a")!.GetAttribute("href")!;

        form = await Staff.Press(await Edit(first), "Preview", ("adopted", "2024-05-10"), ("text", "# Environmental Quality\nHear them."));
        Assert.Equal(["Hear them."], (await Staff.Press(form, "Publish this edition")).Says(".paragraph p"));

        Assert.Equal(["Notify neighbors."], (await Anyone.Read(cited)).Says(".prose"));
        Assert.Equal(["Policy"], (await Anyone.Read("/league/eq")).Says("[href='/library/policy#chapter-1']"));
        var paper = await league.Host.Services.GetRequiredService<LibraryQueries>().WithCited(new("", [PaperPart.Plain($"See {cited}.")]));
        Assert.Equal(new PaperPart.Heading(2, "Cited: Policy 1.1, as adopted May 13, 2022"), paper.Parts[1]);
        Assert.Equal("See /library/policy/1/1.1. Notify neighbors.", CitedOnPaper.TextOf(paper));
    }

    [Fact]
    public async Task A_filing_can_still_be_downloaded_after_its_amendment_and_both_are_marked()
    {
        var form = await Staff.Press(await Staff.Read("/admin/filings"), "Post the filing",
            ("form", "Form 460"), ("from", "2025-01-01"), ("to", "2025-06-30"), ("filed", "2025-07-31"), ("file", "PK"u8.ToArray()));
        Assert.Equal([FilingRefusals.NoFile.Sentence], form.Says(".refusal"));
        await Staff.Press(form, "Post the filing", ("file", "%PDF-first"u8.ToArray()));
        await Staff.Press(form, "Post the filing", ("file", "%PDF-second"u8.ToArray()), ("filed", "2025-08-15"), ("amends", 1));

        Assert.Equal(
            ["Jan 1, 2025 to Jun 30, 2025", "Amends filing of Jul 31, 2025", "Amended Aug 15, 2025"],
            (await Anyone.Read("/fppc")).Says("main h2, .chip"));
        Assert.Equal("%PDF-first", await Anyone.GetStringAsync(new Uri("/fppc/1.pdf", UriKind.Relative)));
    }

    [Fact]
    public async Task A_groups_page_names_its_leaders_alone_and_of_a_meeting_only_the_time_until_the_agenda_is_posted()
    {
        await league.ByStaff(SmallLeague.Latino, new GroupCommand.SetRosterPrivacy(IsPrivate: false));
        using var leader = await league.Official("Leader", (SmallLeague.Latino, Role.Chair));
        using var joiner = await league.Official("Joiner");
        var joined = await joiner.Press(await joiner.Read("/league/latino"), "Join");
        Assert.Equal(["You have joined. Its agendas will come to your inbox."], joined.Says(".notice"));
        await league.ByStaff(new MeetingId("next"), new MeetingCommand.Schedule(
            SmallLeague.Latino, "Secret title", false, TestClock.Now.AddDays(9), new("Secret room", "", "", "", true)));

        var page = await Anyone.Read("/league/latino");
        Assert.Equal(["The agenda isn’t posted yet.", "President Leader, Davis"], page.Says("aside .whom .muted, #leaders + p"));
        Assert.DoesNotMatch("Joiner|Secret", page.DocumentElement.OuterHtml);
        Assert.Equal(["You have left this group."], (await joiner.Press(joined, "Leave this group")).Says(".notice"));
    }

    private Task<IDocument> Edit(IDocument page) => Staff.Read(page.QuerySelector("main [href^='/admin/']")!.GetAttribute("href")!);

    private async Task<IEnumerable<string>> InFeed()
    {
        using var feed = XmlReader.Create(await Anyone.GetStreamAsync(new Uri("/news.atom", UriKind.Relative)));
        return SyndicationFeed.Load(feed).Items.Select(item => item.Title.Text);
    }
}
