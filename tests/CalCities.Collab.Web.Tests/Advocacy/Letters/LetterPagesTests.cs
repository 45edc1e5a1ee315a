using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Today;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Letters;

/// <summary>Letters as a city's officials, staff and everyone else meet them, on a real hub.</summary>
public sealed partial class LetterPagesTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string Cost = "What would it cost?";
    private static readonly Addressee Committee = new(AddresseeKind.Committee, "CX15", "Assembly Local Government Committee");
    private MemberId staff, davis, ojai;
    private BillView view = BillView.Unknown;
    private int sent;

    private BillId Bill => OwnBill.Number.Id;
    private CityLettersId Davis => CityLettersId.Of(new("davis"), Bill);

    protected override async Task Begin()
    {
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        davis = await Hub.Join("davis", "Mayor", "Davis");
        ojai = await Hub.Join("ojai", "Mayor", "Ojai");
        await DoOnce(new CityId("davis"), new CityCommand.Register("Davis", "Yolo", new GroupId("sacramento-valley")));
        await DoOnce(new CityId("davis"), new CityCommand.Admit(new(1950, 1, 1)));
        await Do(Bill, new BillCommand.Observe(OwnBill));
        view = SomeBills.After(OwnBill);
        var script = JSInterop.SetupModule("./letters.js");
        script.Mode = JSRuntimeMode.Loose;
        script.SetupModule("draft", _ => true).Mode = JSRuntimeMode.Loose;
    }

    [Fact]
    public async Task Without_a_position_in_force_it_says_what_a_letter_waits_for()
    {
        await SignIn(davis);

        var ownPage = Render<BillLetters>(p => p.Add(c => c.Bill, view).Add(c => c.IsOnItsPage, true));
        await Shows(ownPage, ".stale p", LetterRefusals.NothingInForce.Sentence);
        Assert.Empty(Region().FindAll("form"));
    }

    [Fact]
    public async Task An_official_begins_from_the_sample_fills_it_in_and_marks_it_sent()
    {
        await Offer();
        await SignIn(davis);
        var region = Region();
        await region.WaitForElementAsync("form", Patience);
        Assert.Equal("Write our city’s letter", region.Find("form button").TextContent);
        await region.InvokeAsync(() => region.Find("form").Submit());
        await region.WaitForAssertionAsync(() => Assert.EndsWith($"/letters/{Bill}/davis/1", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal), Patience);

        var page = Open("davis");
        await Shows(page, "#missing", $"Still empty: {Cost}; your city’s authority, with its date; who signs.");
        await page.InvokeAsync(() => Button(page, "Finish the letter").Click());
        await page.WaitForAssertionAsync(() => Assert.Contains("Fill in every field to finish the letter.", page.Find(".refusal[role=alert]:not([hidden])").TextContent, StringComparison.Ordinal), Patience);

        // Typed text stands in the preview at once, and is kept when the browser hands it over.
        var fields = page.FindComponent<KeptFields>().Instance;
        await page.InvokeAsync(() => fields.Type(Cost, "Two teachers."));
        await page.WaitForAssertionAsync(() => Assert.Contains("Two teachers.", page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal), Patience);
        foreach (var (field, text, isKept) in new[] { (Cost, "Two teachers.", true), ("{authority}", "Council", false), ("{authority-day}", "2025-03-04", true), (LetterText.Signer, "Mayor", true) })
            Assert.Equal(new(isKept, null), await page.InvokeAsync(() => fields.Keep(field, text)));
        await page.WaitForAssertionAsync(() => Assert.Empty(page.FindAll("#missing")), Patience);

        await page.InvokeAsync(() => Button(page, "Finish the letter").Click());
        await page.WaitForElementAsync("#sent-on", Patience);
        await page.InvokeAsync(() => page.Find("form").Submit());
        await Shows(page, "header .chip", $"Sent {California.Date(TestClock.Now)}", "▼ Oppose");

        await SignIn(ojai);
        var counted = Render<SentLetters>(p => p.Add(c => c.Bill, Bill));
        await Shows(counted, ".sum", "1 of 1 member city has sent a letter.");
        await Shows(counted, ".shares td", "1 of 1");
        Assert.Empty(Open("davis").FindAll("#write, form"));
    }

    [Fact, OwnHub]
    public async Task Today_asks_officials_for_a_letter_that_is_due_soon_until_it_is_sent()
    {
        await Offer();
        await Hear(Bill);
        await SignIn(davis);
        var page = Render<TodayPage>();

        await Shows(page, ".queue li .small.muted", "▼ Oppose Letter to Assembly Local Government due tomorrow, 5:00 p.m.");
        await Shows(page, ".queue li a.btn", "Write letter: AB 9001: Street trees: grants");
        Assert.Equal($"/letters/{Bill}/write?to=CX15", page.Find(".queue li a.btn").GetAttribute("href"));
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));
        await Shows(page, ".queue li a.btn", "Continue letter: AB 9001: Street trees: grants");

        await SignIn(staff);
        var ofStaff = Render<TodayPage>();
        await Shows(ofStaff, ".queue li a.btn", "Enter dates: The Legislature’s deadlines for 2027", "Open: The bills of 2027–28");
        await SignIn(davis);
        foreach (var command in new LetterCommand[]
                 {
                     new LetterCommand.Fill(1, Cost, "Two teachers."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"), new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))),
                     new LetterCommand.Finish(1), new LetterCommand.MarkSent(1, Today),
                 })
            await Send(davis, command);
        await Shows(page, ".queue li a.btn");
    }

    [Fact, OwnHub]
    public async Task Bills_that_ask_for_no_letter_any_more_leave_their_place_on_Today_to_one_that_does()
    {
        await Offer();
        var others = Enumerable.Range(8001, 8).Select(number => SomeBills.Number with { Number = number }).ToArray();
        foreach (var other in others)
        {
            await Do(other.Id, new BillCommand.Observe(OwnBill with { Number = other, Versions = null }));
            await Position(Voting.Position.Support, other.Id);
            await Position(Voting.Position.Watch, other.Id);
        }

        await Hear([.. others.Select(other => other.Id), Bill]);
        await SignIn(davis);

        await Shows(Render<TodayPage>(), ".queue li b", "AB 9001: Street trees: grants");
    }

    [Fact, OwnHub]
    public async Task The_card_of_a_letter_that_is_due_knows_which_letters_speak_for_the_position_that_holds()
    {
        await Offer();
        await Hear(Bill);
        await SignIn(davis);
        var card = NeedsYou();
        await Queues(card, "li a.btn", "Write letter: AB 9001: Street trees: grants");
        // The Legislature's sources call a committee differently.
        await Send(davis, new LetterCommand.Begin(Committee with { Name = "Assembly Committee on Local Government" }, "City of Davis"));
        await Queues(card, "li a.btn", "Continue letter: AB 9001: Street trees: grants");
        await Position(Voting.Position.Support);
        await Queues(card, "li a.btn", "Write letter: AB 9001: Street trees: grants");

        foreach (var command in new LetterCommand[]
                 {
                     new LetterCommand.Begin(Committee, "City of Davis"), new LetterCommand.Fill(2, "What your city asks, and why", "Vote aye."), new LetterCommand.Fill(2, LetterText.Signer, "Mayor"),
                     new LetterCommand.Authorise(2, new(AuthorityKind.Council, new(2025, 3, 4))), new LetterCommand.Finish(2), new LetterCommand.MarkSent(2, Today),
                 })
            await Send(davis, command);
        await Shows(card, "li a.btn");
        await Position(Voting.Position.Concerns);
        await Queues(card, "li a.btn", "Write letter: AB 9001: Street trees: grants");

        await Send(davis, new LetterCommand.StandApart(new(Voting.Position.Neutral, "", ""), new(AuthorityKind.Council, new(2025, 3, 4))));
        await Shows(card, "li a.btn");
    }

    [Fact]
    public async Task Whose_standing_comes_late_finds_the_button_without_loading_the_page_again()
    {
        await Offer();
        await SignIn(new MemberId("late"));
        var (region, list) = (Region(), Render<LettersPage>());
        await region.WaitForAssertionAsync(() => Assert.Empty(region.FindAll("[role=status]")), Patience);

        await Hub.Join("late", "Mayor", "Ojai");

        await Shows(region, "form button", "Write our city’s letter");
        await Shows(list, "header a[href='/letterhead']", "Letterhead and return address");
    }

    [Fact]
    public async Task A_question_may_be_called_as_the_forms_own_fields_are()
    {
        await Position();
        await Write("{authority}");
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));
        await SignIn(davis);
        var page = Open("davis");
        await Shows(page, "#missing", "Still empty: authority; your city’s authority, with its date; who signs.");

        var fields = page.FindComponent<KeptFields>().Instance;
        Assert.Equal(new(true, null), await page.InvokeAsync(() => fields.Keep("authority", "The fire marshal.")));
        Assert.Equal(new(false, LetterRefusals.NoSuchField.Sentence), await page.InvokeAsync(() => fields.Keep("colour", "blue")));

        await Shows(page, "#missing", "Still empty: your city’s authority, with its date; who signs.");
    }

    [Fact]
    public async Task Nobody_else_opens_a_draft()
    {
        await Offer();
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));

        foreach (var other in new[] { ojai, staff })
        {
            await SignIn(other);
            await Shows(Open("davis"), "h1", "Letter not found");
        }
    }

    [Fact]
    public async Task After_an_amendment_the_draft_is_kept_and_says_what_it_waits_for()
    {
        await Offer();
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));
        await Do(Bill, new BillCommand.Observe(OwnBill with
        {
            AsOf = OwnBill.AsOf.AddDays(9),
            Versions = OwnBill.Versions!.Value.Add(new BillVersion("20250AB900198AMD", 98, new DateOnly(2025, 3, 10),
                "Amended Assembly", OwnBill.Subject, null, null, null, null, null, null)),
        }));
        await SignIn(davis);

        await Shows(Open("davis"), ".stale p", $"{LetterRefusals.Stale.Sentence} Your draft is kept.");
    }

    [Fact]
    public async Task A_finished_letter_for_a_position_that_no_longer_holds_is_not_offered_for_sending()
    {
        await Offer();
        foreach (var command in new LetterCommand[]
                 {
                     new LetterCommand.Begin(Committee, "City of Davis"), new LetterCommand.Fill(1, Cost, "Two teachers."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
                     new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))), new LetterCommand.Finish(1),
                 })
            await Send(davis, command);
        await SignIn(davis);
        var page = Open("davis");
        await page.WaitForElementAsync("#sent-on", Patience);
        Assert.Contains("Download it to sign", page.Markup, StringComparison.Ordinal);

        await Position(Voting.Position.Support);

        await Shows(page, ".stale p", LetterRefusals.PositionChanged.Sentence);
        Assert.DoesNotContain("Download it to sign", page.Markup, StringComparison.Ordinal);
        await Shows(page, "#write", "Don’t send it");
        Assert.Equal($"Not to be sent: {LetterRefusals.PositionChanged.Sentence}", page.Find(".sheet-of-paper p").TextContent);
        Assert.Equal("See what you can send now", Assert.Single(page.FindAll(".btn.primary")).TextContent);

        // What went out before is counted all the same.
        await page.InvokeAsync(() => page.Find("form").Submit());
        await Shows(page, "#write", "It was sent");
        Assert.DoesNotContain("Not to be sent", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_letter_is_not_finished_by_an_authority_that_was_just_replaced()
    {
        await Offer();
        foreach (var command in new LetterCommand[]
                 {
                     new LetterCommand.Begin(Committee, "City of Davis"), new LetterCommand.Fill(1, Cost, "Two teachers."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
                     new LetterCommand.Authorise(1, new(AuthorityKind.Platform, new(2025, 1, 14))),
                 })
            await Send(davis, command);
        await SignIn(davis);
        var page = Open("davis");
        await page.WaitForElementAsync("#f-on", Patience);
        var fields = page.FindComponent<KeptFields>().Instance;

        // The platform's day is not the day of the council's vote.
        Assert.Equal(new(false, null), await page.InvokeAsync(() => fields.Keep("{authority}", "Council")));
        await Shows(page, "#missing", "Still empty: your city’s authority, with its date.");
        Assert.Equal(new(false, LetterRefusals.BadAuthority.Sentence), await page.InvokeAsync(() => fields.Keep("{authority-day}", "2999-01-01")));
        await page.InvokeAsync(() => Button(page, "Finish the letter").Click());
        await Shows(page, "#write ~ .refusal",
            "Fill in both “Authority for this position” and “Date of the council’s action”, then finish the letter.");

        Assert.Equal(new(true, null), await page.InvokeAsync(() => fields.Keep("{authority-day}", "2025-03-04")));
        await page.InvokeAsync(() => fields.Type("{authority-day}", "2025-03-04"));   // told late
        await page.InvokeAsync(() => Button(page, "Finish the letter").Click());
        await page.WaitForElementAsync("#sent-on", Patience);
        Assert.Contains("Our council took this position on March 4, 2025.", page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal);
        await page.InvokeAsync(() => fields.Type("{authority-day}", "2025-05-05"));
        Assert.Contains("Our council took this position on March 4, 2025.", page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Keep mine", "A nurse.")]
    [InlineData("Use theirs", "Two teachers.")]
    public async Task Who_writes_where_a_colleague_has_written_meanwhile_sees_both_texts_and_chooses(string button, string chosen)
    {
        await Offer();
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));
        await SignIn(davis);
        var page = Open("davis");
        await page.WaitForElementAsync("#f-0", Patience);
        var fields = page.FindComponent<KeptFields>().Instance;
        Assert.Equal(new(true, null), await page.InvokeAsync(() => fields.Keep(Cost, "A", "")));
        Assert.Equal(new(true, null), await page.InvokeAsync(() => fields.Keep(Cost, "A nurse", "")));   // the browser had not heard yet that the first was kept

        await Send(davis, new LetterCommand.Fill(1, Cost, "Two teachers."));
        Assert.Equal(new(false, null), await page.InvokeAsync(() => fields.Keep(Cost, "A nurse.", "A nurse")));
        await Shows(page, ".stale p", $"{LetterRefusals.AnswerChanged.Sentence} It now reads:", "Two teachers.");
        Assert.Contains("A nurse.", page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal);

        await page.InvokeAsync(() => Button(page, button).Click());
        await Shows(page, ".stale p");
        await page.WaitForAssertionAsync(() => Assert.Contains(chosen, page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal), Patience);
        await SignIn(davis);
        await Open("davis").WaitForAssertionAsync(() => Assert.Contains(chosen, page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal), Patience);
    }

    [Theory]
    [InlineData("Keep mine", "March 4, 2025")]
    [InlineData("Use theirs", "January 21, 2025")]
    public async Task Who_enters_an_authority_that_a_colleague_has_entered_meanwhile_chooses(string button, string chosen)
    {
        await Offer();
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));
        await Send(davis, new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 1, 21))));
        await SignIn(davis);
        var page = Open("davis");
        await page.WaitForElementAsync("#f-0", Patience);
        var fields = page.FindComponent<KeptFields>().Instance;

        Assert.Equal(new(false, null), await page.InvokeAsync(() => fields.Keep("{authority-day}", "2025-03-04", "")));
        await Shows(page, ".stale .analysis", "Our council took this position on January 21, 2025.");
        await page.InvokeAsync(() => Button(page, button).Click());

        await Shows(page, ".stale p");
        await page.WaitForAssertionAsync(
            () => Assert.Contains($"position on {chosen}", page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal), Patience);
    }

    [Fact]
    public async Task A_letter_to_a_committee_that_the_bill_has_left_says_so_until_it_was_sent()
    {
        await Offer();
        await Send(davis, new LetterCommand.Begin(Committee, "City of Davis"));
        await SignIn(davis);
        var page = Open("davis");
        await Shows(page, "#write + .small", "The Assembly Local Government Committee has the bill; no hearing is announced. Letters are due Thursday of the week before the hearing, 5 p.m. (estimated).");
        Assert.Empty(page.FindAll(".stale"));

        var floor = new BillPlace("Assembly", "Floor", null, "In Floor Process", "Introduced", null, null);
        await Do(Bill, new BillCommand.Observe(OwnBill with { AsOf = OwnBill.AsOf.AddDays(9), Place = floor }));
        await Shows(page, ".stale p", "The Assembly Local Government Committee doesn’t have the bill now, and no hearing there is announced. Write to whoever has it now.");
        await Shows(page, "#write + .small", "The Assembly votes on it next. Write to all its members before they do.");
    }

    [Fact, OwnHub]
    public async Task A_sample_for_a_former_condition_says_that_it_is_offered_no_more()
    {
        await Take("fees stay");
        await Write("We oppose {bill}.");
        await SignIn(staff);
        var (page, list) = (Render<SamplePage>(p => p.Add(c => c.Bill, Bill.Value)), Render<LettersPage>());
        await page.WaitForElementAsync("#sample", Patience);
        await Shows(list, "#ready ~ ul li", "AB 9001 ◆▼ Oppose unless amended Street trees: grants. 0 of 1 sent See letters on AB 9001");
        Assert.Empty(page.FindAll(".stale"));

        await Take("fees and local control stay");

        await Shows(page, ".stale p", "This text was written for “Oppose unless amended: fees stay”. Cities won’t see a sample until you write one for the current position.");
        await Shows(list, "#ready ~ ul li :is(.chip, .muted)", "◆▼ Oppose unless amended", "Not offered at the moment");

        async Task Take(string condition) => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new($"take-{++sent}"),
            new PositionCommand.TakeUnderPolicy(new(Voting.Position.OpposeUnlessAmended, condition, ""), "Summary, p. 12")));
    }

    [Fact, OwnHub]
    public async Task A_sample_from_before_the_bill_became_another_one_is_offered_once_staff_write_it_anew()
    {
        await Position();
        await Write("We oppose {bill}.");
        await SignIn(staff);
        var (page, list) = (Render<SamplePage>(p => p.Add(c => c.Bill, Bill.Value)), Render<LettersPage>());
        await Shows(list, "#ready ~ ul li :is(.chip, .small)", "▼ Oppose", "0 of 1 sent");

        await Do(Bill, new BillCommand.Observe(OwnBill with
        {
            AsOf = OwnBill.AsOf.AddDays(9),
            Versions = OwnBill.Versions!.Value.Add(new BillVersion("20250AB900198AMD", 98, new DateOnly(2025, 3, 10),
                "Amended Assembly", "Schools: lunch.", null, null, null, null, null, null)),
        }));

        await Shows(page, "section .stale p", "The bill was gutted and amended after this text was written. Cities won’t see a sample until you write one for the current position.");
        await Shows(list, "#ready ~ ul li .muted", "Not offered at the moment");
        await Write("We oppose {bill}.");
        await Shows(page, "section .stale p");
    }

    [Fact]
    public async Task On_the_ballot_the_sample_goes_and_the_reason_stands_there()
    {
        await Offer();
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("ballot"), new PositionCommand.PutOnBallot("Proposition 33")));
        await SignIn(davis);

        await Shows(Region(), ".stale p", LetterRefusals.OnBallot.Sentence);
        Assert.Empty(Region().FindAll("form"));
    }

    [Fact]
    public async Task A_city_records_a_position_of_its_own_and_is_offered_no_sample()
    {
        await Offer();
        await SignIn(davis);
        var own = Render<OwnStand>(p => p.Add(c => c.Id, Davis));
        await own.InvokeAsync(() => own.Find("#own-day").Change("2025-03-04"));
        await own.InvokeAsync(() => own.Find("form").Submit());
        await Shows(own, ".chip", "▲ Support");
        await Send(davis, new LetterCommand.StandApart(new(Voting.Position.SupportIfAmended, "fees stay", ""), new(AuthorityKind.Platform, new(2025, 3, 4))));
        await Shows(own, ".chip", "◆▲ Support if amended");
        var again = Render<OwnStand>(p => p.Add(c => c.Id, Davis));
        await again.WaitForAssertionAsync(() => Assert.Equal(["SupportIfAmended", "fees stay", "Platform", "2025-03-04"], again.FindAll("select, input").Select(field => field.GetAttribute("value"))), Patience);

        var region = Region();
        await region.WaitForElementAsync("form", Patience);
        Assert.Equal("Write our city’s letter", region.Find("form button").TextContent);
        await own.InvokeAsync(() => own.Find("button.quiet").Click());
        await region.WaitForAssertionAsync(() => Assert.Equal("Write our city’s letter", region.Find("form button").TextContent), Patience);
    }

    [Fact]
    public async Task Whoever_begins_a_letter_comes_to_the_draft_for_the_position_that_holds_now()
    {
        await Offer();
        await SignIn(davis);
        var region = Region();
        await Begins("Write our city’s letter", 1);
        await Send(davis, new LetterCommand.StandApart(new(Voting.Position.Support, "", ""), new(AuthorityKind.Council, new(2025, 3, 4))));
        await Begins("Write our city’s letter", 2);
        await Send(davis, new LetterCommand.Rejoin());
        await Begins("Write our city’s letter", 1);

        async Task Begins(string button, int letter)
        {
            await region.WaitForAssertionAsync(() => Assert.Equal(button, region.Find("form button").TextContent), Patience);
            await region.InvokeAsync(() => region.Find("form").Submit());
            await region.WaitForAssertionAsync(() => Assert.EndsWith($"/letters/{Bill}/davis/{letter}", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal), Patience);
        }
    }

    [Fact, OwnHub]
    public async Task Staff_write_the_sample_with_its_preview_and_cities_find_it_in_the_list()
    {
        await Position();
        await SignIn(staff);
        var page = Render<SamplePage>(p => p.Add(c => c.Bill, Bill.Value));
        await page.WaitForElementAsync("#sample", Patience);
        var fields = page.FindComponent<KeptFields>().Instance;
        await page.InvokeAsync(() => fields.Type("text", "We oppose {bill}: {why}"));
        await page.WaitForAssertionAsync(() => Assert.Contains("We oppose AB 9001: [why]", page.Find(".sheet-of-paper").TextContent, StringComparison.Ordinal), Patience);
        await page.InvokeAsync(() => Button(page, "Offer it to cities").Click());
        await page.WaitForAssertionAsync(() => Assert.Contains("Cities can use it now.", page.Markup, StringComparison.Ordinal), Patience);

        // A colleague's text takes the place of one's own that was offered before.
        await Write("A colleague’s text.");
        await Shows(page, ".sheet-of-paper p:nth-of-type(4)", "A colleague’s text.");

        await SignIn(davis);
        var list = Render<LettersPage>();
        await Shows(list, "#ready ~ ul li :is(.chip, .small)", "▼ Oppose", "0 of 1 sent");
        await Position(Voting.Position.Support);
        await Shows(list, "#ready ~ ul li :is(.chip, .muted)", "▲ Support", "Not offered at the moment");
    }

    private static DateOnly Today => California.Day(TestClock.Now);

    /// <summary>The committee hears these, and letters to it are due tomorrow at five.</summary>
    private async Task Hear(params IEnumerable<BillId> bills)
    {
        var hearing = HearingId.Of("CX15", Today.AddDays(6));
        await Do(hearing, new HearingCommand.Observe("Local Government", null, [.. bills.Select(bill => new BillListing(bill, null, HearingStatus.Set, null))]));
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), hearing, new("due"),
            (HearingCommand)new HearingCommand.Arrange(new("", "", "", California.At(Today.AddDays(1), new(17, 0)), false))));
        await Hub.CaughtUp();
    }

    private async Task Position(Voting.Position position = Voting.Position.Oppose, BillId? on = null) =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(on ?? Bill), new($"position-{position}"), new PositionCommand.TakeUnderPolicy(new(position, "", ""), "Summary, p. 12")));

    private async Task Offer()
    {
        await Position();
        await Write($"The {{city}} opposes {{bill}}.\n\n{{{Cost}}}");
    }

    private async Task Write(string sample) => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), SampleLetterId.Of(Bill), new($"sample-{++sent}"), new SampleCommand.Write(sample)));

    private async Task Send(MemberId by, LetterCommand command) => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(by), Davis, new($"letter-{++sent}"), command));

    private static AngleSharp.Dom.IElement Button<T>(IRenderedComponent<T> page, string name) where T : IComponent => page.FindAll("button").Single(button => button.TextContent == name);

    private IRenderedComponent<BillLetters> Region() => Render<BillLetters>(p => p.Add(c => c.Bill, view));

    private IRenderedComponent<LetterPage> Open(string city) => Render<LetterPage>(p => p.Add(c => c.Bill, Bill.Value).Add(c => c.City, city).Add(c => c.Number, "1"));
}
