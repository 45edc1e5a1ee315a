using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Dockets;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Positions;

/// <summary>The positions on a bill's page, as staff, a chair and everyone else meet them, on a real hub.</summary>
public sealed class BillPositionsTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private GroupId eq, board;
    private MemberId staff, president, davis;
    private BillView view = BillView.Unknown;
    private int sent;

    private BillId Bill => OwnBill.Number.Id;

    protected override async Task Begin()
    {
        eq = await Hub.Found("eq", "Environmental Quality");
        board = await Hub.Found("board", "Board of Directors", GroupKind.Board);
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        president = await Hub.Join("president", "Mayor", "Ojai", seats: (board, Role.Chair));
        davis = await Hub.Join("davis", "Mayor", "Davis", seats: (eq, Role.Member));
        view = await Observe(OwnBill);
    }

    [Fact]
    public async Task Before_anything_was_said_it_says_what_will_stand_there()
    {
        await SignIn(davis);

        var page = Open();
        await Shows(page, "p.empty", "No position yet. Share your city’s view in the discussion.");
        Assert.Empty(page.FindAll("form, table"));
    }

    [Fact]
    public async Task Staff_recommend_and_everyone_reads_it_as_advice()
    {
        await SignIn(staff);
        var page = Open();
        GoTo("do=advise");
        await page.WaitForElementAsync("#say-position", Patience);
        await Type(page, "#say-position", "SupportIfAmended");
        await page.InvokeAsync(() => page.Find("form[aria-label='Staff position on this bill']").Submit());
        await Shows(page, "form[aria-label='Staff position on this bill'] [role=alert]", PositionRefusals.BadWords.Sentence);
        await Type(page, "#say-condition", "local control stays");
        await Type(page, "#say-note", "Cities pay for it today.");
        await page.InvokeAsync(() => page.Find("form[aria-label='Staff position on this bill']").Submit());

        await Shows(page, "p.empty", "The league has no position yet. These are recommendations until the Board decides.");
        await Shows(page, "tbody th", $"Staff recommendation {California.Date(TestClock.Now)}");
        await Shows(page, "tbody .chip", "◆▲ Support if amended");
        await SignIn(davis);
        Assert.Empty(Head().FindAll(".in-force"));
    }

    [Fact]
    public async Task Staff_take_a_position_under_a_policy_that_they_cite()
    {
        await SignIn(staff);
        var page = Open();
        GoTo("do=advise&under=policy");
        await page.WaitForElementAsync("#say-kind", Patience);
        await Type(page, "#say-position", "Oppose");
        await Type(page, "#say-note", "Summary of Existing Policy, p. 12");
        Assert.Contains("The position is public as soon as you take it.", page.Markup, StringComparison.Ordinal);
        await page.InvokeAsync(() => page.Find("form[aria-label='Staff position on this bill']").Submit());

        await Shows(page, "section[hidden] + .done", "The position is taken.");
        var head = Head();
        await Shows(head, ".chip, .warns", "▼ Oppose");
        Assert.Contains("Summary of Existing Policy, p. 12", head.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_head_shows_the_words_of_the_paragraph_that_a_position_cites()
    {
        var edition = new DocumentCommand.AddEdition(new(1, Shelf.StandingPolicies, "Policy", new(2022, 5, 13)), "Notify neighbors.");
        var taken = new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Oppose, "", ""), "See /library/policy/1/1.1");
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(staff, new DocumentId("policy"), new("edition"), edition));
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(staff, PositionId.Of(Bill), new("taken"), taken));
        await Hub.CaughtUp();
        await SignIn(davis);

        var head = Head();
        await Shows(head, "blockquote", "Notify neighbors.");
        Assert.Equal("See paragraph 1.1", head.Find(".in-force > p.small").TextContent);
    }

    [Fact]
    public async Task Staff_say_how_much_a_bill_matters_and_its_head_shows_it()
    {
        await SignIn(staff);
        var page = Open();
        GoTo("do=priority");
        await page.WaitForElementAsync("#tier", Patience);
        await Type(page, "#tier", "Hot");

        await Shows(Head(), ".chip, .warns", "Hot priority");
        await Type(page, "#tier", "");
        await page.WaitForAssertionAsync(() => Assert.Contains("Saved.", page.Markup, StringComparison.Ordinal), Patience);
        var head = Head();
        await head.WaitForAssertionAsync(() => Assert.Empty(head.FindAll(".in-force")), Patience);
    }

    [Fact]
    public async Task What_is_refused_says_why_and_keeps_what_was_typed()
    {
        await SignIn(staff);
        var page = Open();
        GoTo("do=advise");
        await page.WaitForElementAsync("#say-position", Patience);
        await Type(page, "#say-position", "OpposeUnlessAmended");
        await Type(page, "#say-note", "Costs.");
        await page.InvokeAsync(() => page.Find("form[aria-label='Staff position on this bill']").Submit());

        await page.WaitForAssertionAsync(() => Assert.Contains(PositionRefusals.BadWords.Sentence, page.Markup, StringComparison.Ordinal), Patience);
        Assert.Equal("Costs.", page.Find("#say-note").GetAttribute("value") ?? page.Find("#say-note").TextContent);
    }

    [Fact]
    public async Task Committees_that_differ_stand_side_by_side_and_the_Board_s_word_is_in_force()
    {
        await Resolve(eq, GroupPower.Recommends, Position.Support);
        await Resolve(new("rt"), GroupPower.Recommends, Position.Watch);
        await SignIn(davis);

        var page = Open();
        await Shows(page, ".apart .chip", "▲ Support", "● Watch");
        Assert.Empty(page.FindAll("table"));
        await Resolve(board, GroupPower.Decides, Position.Oppose);
        await Shows(page, "tbody .chip");
        await Shows(page, ".differ", "The committees differ: the Board decided.");
        await Shows(Head(), ".chip, .warns", "▼ Oppose");
        Assert.Empty(page.FindAll("form, button"));
    }

    [Fact]
    public async Task A_failed_motion_says_that_nothing_is_recommended()
    {
        await Resolve(eq, GroupPower.Recommends, Position.Support, ResolutionStatus.Rejected);
        await SignIn(davis);

        await Shows(Open(), "tbody td .small", "No recommendation: the motion failed", "The vote");
    }

    [Fact, OwnHub]
    public async Task A_recommendation_on_a_bill_that_was_replaced_since_says_so_beside_it_and_on_the_Board_s_posted_agenda()
    {
        var meeting = new MeetingId("board-june");
        async Task Keep(MeetingCommand command) => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(president), meeting, new($"keep-{++sent}"), command, Xunit.TestContext.Current.CancellationToken));
        await Keep(new MeetingCommand.Schedule(board, "June meeting", false, TestClock.Now.AddDays(30), new Place("1400 K Street", "", "", "", false)));
        await Resolve(eq, GroupPower.Recommends, Position.Support);
        await Hub.CaughtUp();
        await Keep(new MeetingCommand.PostAgenda());
        await Shows(Render<AgendaPage>(p => p.Add(c => c.Id, meeting.Value)), ".agenda .line",
            "Action · AB 9001 (2025–26)", "Recommended: Support");

        view = await Observe(Amended("Gambling: sweepstakes."));
        await SignIn(davis);
        await Shows(Open(), "tbody :is(.chip, .warns)", "▲ Support", "⚠ The bill was replaced since this position");
        await Shows(Render<AgendaPage>(p => p.Add(c => c.Id, meeting.Value)), ".agenda .line",
            "Action · AB 9001 (2025–26)", "Recommended: Support", "⚠ The bill was replaced since: compare the versions");
    }

    [Fact]
    public async Task After_an_amendment_it_is_stale_everywhere_until_staff_confirm_it()
    {
        await Resolve(board, GroupPower.Decides, Position.Oppose);
        view = await Observe(Amended(OwnBill.Subject!));
        await SignIn(staff);

        var page = Open();
        await Shows(page, ".stale b", "⚠ The bill was amended after this position was taken.");
        var elsewhere = Render<LeaguePosition>(p => p.Add(c => c.Bill, Bill));
        await Shows(Head(), ".chip, .warns", "▼ Oppose", "⚠ Text changed since this position");
        await Shows(elsewhere, ".chip, .warns", "▼ Oppose", "⚠ Text changed since this position");
        Assert.Equal($"/bills/{Bill}/compare/99/90", elsewhere.Find("a").GetAttribute("href"));

        await Type(page, "#confirm-reason", "Only dates moved.");
        await Type(page, "#confirm-direction", "Board, June");
        await page.InvokeAsync(() => page.Find("form[aria-label='Confirm the position']").Submit());

        await page.WaitForAssertionAsync(() => Assert.Empty(page.FindAll(".stale")), Patience);
        await Shows(elsewhere, ".chip, .warns", "▼ Oppose");
        Assert.Contains("Confirmed by Legislative staff on Amended Senate", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Staff_confirm_beside_the_warning_on_the_bills_overview()
    {
        await Resolve(board, GroupPower.Decides, Position.Oppose);
        view = await Observe(Amended(OwnBill.Subject!));
        await SignIn(staff);
        var page = Render<BillOverview>(p => p.Add(c => c.Bill, view).Add(c => c.Legislature, null));
        await Shows(page, ".head .stale a", "See what changed");

        await Type(page, ".head #confirm-reason", "Only dates moved.");
        await Type(page, ".head #confirm-direction", "Board, June");
        await page.InvokeAsync(() => page.Find("form[aria-label='Confirm the position']").Submit());

        await page.WaitForAssertionAsync(() => Assert.Empty(page.FindAll(".head :is(.stale, .warns)")), Patience);
    }

    [Fact]
    public async Task What_the_Board_has_voted_down_since_is_marked_wherever_the_position_stands()
    {
        await Resolve(board, GroupPower.Decides, Position.Support);
        await SignIn(davis);
        var (page, elsewhere) = (Open(), Render<LeaguePosition>(p => p.Add(c => c.Bill, Bill)));
        await Shows(elsewhere, ".chip, .warns", "▲ Support");

        await Resolve(board, GroupPower.Decides, Position.Support, ResolutionStatus.Rejected, motion: 2);

        await Shows(elsewhere, ".chip, .warns", "▲ Support", "⚠ The Board voted No since");
        await Shows(Head(), ".chip, .warns", "▲ Support", "⚠ The Board voted No since");
        await Shows(page, ".stale p", PositionRefusals.Declined.Sentence);
    }

    [Fact]
    public async Task Where_the_Legislature_corrects_a_version_s_words_the_position_on_them_says_so()
    {
        BillObservation Words(char hash, int day) =>
            OwnBill with { AsOf = OwnBill.AsOf.AddDays(day), Words = [new("20250AB900199INT", new string(hash, 64), "")] };
        view = await Observe(Words('a', 1));
        await SignIn(davis);
        await Resolve(board, GroupPower.Decides, Position.Support);
        await Shows(Head(), ".chip, .warns", "▲ Support");

        view = await Observe(Words('b', 2));

        await Shows(Head(), ".chip, .warns", "▲ Support", "⚠ Text changed since this position");
        await Shows(Render<LeaguePosition>(p => p.Add(c => c.Bill, Bill)), ".chip, .warns", "▲ Support", "⚠ Text changed since this position");
    }

    [Fact]
    public async Task An_amendment_that_comes_while_staff_read_is_shown_before_they_confirm()
    {
        await Resolve(board, GroupPower.Decides, Position.Oppose);
        view = await Observe(Amended(OwnBill.Subject!));
        await SignIn(staff);
        var page = Open();
        await page.WaitForElementAsync("#confirm-reason", Patience);
        await Type(page, "#confirm-reason", "Only dates moved.");
        await Type(page, "#confirm-direction", "Board, June");

        var again = Amended(OwnBill.Subject!);
        view = await Observe(again with
        {
            AsOf = again.AsOf.AddDays(1),
            Versions = again.Versions!.Value.Add(again.Versions.Value[^1] with { Id = "20250AB900180AMD", Order = 80, Date = new DateOnly(2025, 6, 30) }),
            Words = [.. again.Words!.Value, new("20250AB900180AMD", new string('c', 64), "")],
        });
        page.Render(p => p.Add(c => c.Prints, view.Prints));
        await page.InvokeAsync(() => page.Find("form[aria-label='Confirm the position']").Submit());
        await page.WaitForAssertionAsync(() => Assert.Contains(PositionRefusals.AmendedAgain.Sentence, page.Markup, StringComparison.Ordinal), Patience);

        await page.InvokeAsync(() => page.Find("form[aria-label='Confirm the position']").Submit());
        await page.WaitForAssertionAsync(() => Assert.Empty(page.FindAll(".stale")), Patience);
    }

    [Fact, OwnHub]
    public async Task Staff_find_the_positions_that_an_import_left_behind_with_what_changed_and_what_can_be_done()
    {
        await Resolve(board, GroupPower.Decides, Position.Oppose);
        await Hub.CaughtUp();
        await Shows(Render<StalePositions>(), "p", "Every current position was taken or confirmed on the latest text of its bill.");

        view = await Observe(Amended(OwnBill.Subject!));
        var stale = Render<StalePositions>();
        await Shows(stale, "li", "AB 9001 ▼ Oppose Now: Amended Senate, Jun 23, 2025 What changed in AB 9001 Confirm, ask the body, or reopen the position on AB 9001");
        Assert.Equal([$"/bills/{Bill}/compare/99/90", $"/bills/{Bill}?tab=positions#positions"],
            stale.FindAll("li a").Select(link => link.GetAttribute("href")));
    }

    [Fact]
    public async Task Staff_enter_what_the_Board_decided_elsewhere_and_take_a_mistake_back()
    {
        await Hub.CaughtUp();
        await SignIn(staff);
        var page = Open();
        GoTo("do=decision");
        await page.WaitForElementAsync("#entered-body option[value=board]", Patience);
        await Type(page, "#entered-body", "board");
        await Type(page, "#entered-day", "2025-03-04");
        await Shows(page, "#entered-print option", "Introduced, Feb 19, 2025");
        await Shows(page, "form[aria-label='A decision taken elsewhere'] p[role=status]", "This becomes the league’s position. Letters and alerts will use it.", "");
        await Type(page, "#entered-position", "Oppose");
        await Type(page, "#entered-source", "https://example.org/minutes.pdf");
        await page.InvokeAsync(() => page.Find("form[aria-label='A decision taken elsewhere']").Submit());

        await Shows(Head(), ".chip, .warns", "▼ Oppose");
        var head = Head();
        await Shows(head, ".muted", "Board of Directors, entered by staff, Mar 4, 2025 Source");
        Assert.Equal("https://example.org/minutes.pdf", head.Find("a").GetAttribute("href"));
        await Shows(page, "form[aria-label='A decision taken elsewhere'] [role=status]", "This becomes the league’s position. Letters and alerts will use it.", "Saved and marked as entered by staff.");

        // What a later vote in the hub decides stays, whatever is entered of before.
        await Resolve(board, GroupPower.Decides, Position.Support);
        await Shows(Head(), ".chip, .warns", "▲ Support");
        await Shows(page, "form[aria-label='A decision taken elsewhere'] p.small[role=status]:not(.done)", $"The decision of {California.Date(TestClock.Now)} is newer and stays in effect. This one is kept on record.");

        await page.InvokeAsync(() => page.Find("[id^=mistake-]").Change("It was another bill."));
        await page.InvokeAsync(() => page.Find("form[aria-label^='Take the entry back']").Submit());
        await page.WaitForAssertionAsync(() => Assert.Contains("Taken back by staff: It was another bill.", page.Markup, StringComparison.Ordinal), Patience);
        Assert.Empty(page.FindAll("[id^=mistake-]"));
    }

    [Fact]
    public async Task Every_word_of_a_body_stays_with_its_day_its_version_and_its_directions()
    {
        var today = California.Date(TestClock.Now);
        await Resolve(board, GroupPower.Decides, Position.Watch, directions: "Ask the author for grants.");
        view = await Observe(Amended(OwnBill.Subject!));
        await Resolve(board, GroupPower.Decides, Position.Oppose, motion: 2);
        await SignIn(davis);

        await Shows(Open(), "details li", $"board ▼ Oppose {today} · Amended Senate, Jun 23, 2025", $"board ● Watch {today} · Introduced, Feb 19, 2025 Ask the author for grants.");
    }

    [Fact, OwnHub]
    public async Task A_bill_that_was_replaced_is_the_body_s_to_judge_and_its_chair_asks_it()
    {
        await Resolve(board, GroupPower.Decides, Position.Oppose);
        view = await Observe(Amended("Gambling: sweepstakes."));
        await SignIn(staff);
        var asStaff = Open();
        await Shows(asStaff, ".stale b", "⚠ The bill’s subject was replaced after this position was taken.");
        Assert.Empty(asStaff.FindAll("#confirm-reason"));

        await SignIn(president);
        var page = Open();
        await page.WaitForElementAsync(".stale button", Patience);
        await page.InvokeAsync(() => page.Find(".stale button").Click());
        await Shows(page, ".stale .small", $"Mayor, Ojai asked the body to decide again, {California.Date(TestClock.Now)}.");
        await Hub.CaughtUp();

        var docket = Render<GroupDocket>(p => p.Add(c => c.Group, board));
        await Shows(docket, "li a", "AB 9001: does the position stand on the amended text?");
        await docket.InvokeAsync(() => docket.Find("li button").Click());
        await docket.WaitForAssertionAsync(() => Assert.Empty(docket.FindAll("li")), Patience);

        // Taken off without a vote, it may be asked again.
        await page.InvokeAsync(() => page.Find(".stale button").Click());
        await Shows(docket, "li a", "AB 9001: does the position stand on the amended text?");
    }

    [Fact, OwnHub]
    public async Task A_docket_that_is_empty_is_not_shown_and_only_its_keepers_take_from_it()
    {
        await SignIn(davis);
        Assert.Empty(Render<GroupDocket>(p => p.Add(c => c.Group, board)).Markup.Trim());

        await Resolve(eq, GroupPower.Recommends, Position.Support);
        await Hub.CaughtUp();
        var docket = Render<GroupDocket>(p => p.Add(c => c.Group, board));
        await Shows(docket, "li a", "AB 9001: recommendation of eq");
        Assert.Empty(docket.FindAll("button"));
    }

    private BillObservation Amended(string subject) => OwnBill with
    {
        AsOf = OwnBill.AsOf.AddDays(100),
        Subject = subject,
        Versions = OwnBill.Versions!.Value.Add(new BillVersion("20250AB900190AMD", 90, new DateOnly(2025, 6, 23),
            "Amended Senate", subject, null, null, null, null, null, null)),
        Words = [new("20250AB900199INT", new string('a', 64), ""), new("20250AB900190AMD", new string('b', 64), "")],
    };

    private async Task<BillView> Observe(BillObservation seen)
    {
        await Do(Bill, new BillCommand.Observe(seen));
        return (await Hub.Grains.GetGrain<IBillGrain>(Bill.Value).ReadAfter(0)).Events.Aggregate(BillView.Unknown, BillView.Fold);
    }

    private async Task Resolve(GroupId group, GroupPower power, Position position, ResolutionStatus standing = ResolutionStatus.Adopted, int motion = 1, string directions = "") =>
        Assert.IsType<Outcome.Recorded>(await Hub.ByRule("resolve-position-when-voted", PositionId.Of(Bill), $"resolve-{++sent}", new PositionCommand.Resolve(
            new BodyMotion(group, group.Value, power, new MeetingId("june"), motion, 1, 1), new MotionWords(position, "", directions), standing, TestClock.Now)));

    private static Task Type(IRenderedComponent<IComponent> page, string field, string value) => page.InvokeAsync(() => page.Find(field).Change(value));

    private IRenderedComponent<BillPositions> Open() => Render<BillPositions>(p => p.Add(c => c.Bill, Bill).Add(c => c.Prints, view.Prints));

    private IRenderedComponent<PositionInForce> Head() => Render<PositionInForce>(p => p.Add(c => c.Bill, Bill));
}
