using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Hearings.Reporters;
using CalCities.Collab.Inbox;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Hearings;

/// <summary>A committee's vote, from the room and the extract to followers' pages and mailboxes.</summary>
public sealed partial class HearingResultTests : HearingMailSteps
{
    private static readonly HearingId Hearing = HearingId.Of(SomeCommittee.Code, Monday);
    private static readonly string Page = $"/hearings/{Hearing}";

    [Fact]
    public async Task A_follower_is_emailed_a_result_with_her_legislators_vote_then_that_it_was_undone_then_the_true_one()
    {
        var (bill, _) = await OnCall();

        await Do(Staff, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.Failed, 2, 1, "")));
        var failed = Assert.Single(await Sent());
        Assert.Equal("AB 9001: Failed 2–1; it needed 7.", failed.Subject);
        Assert.Contains("Your Assemblymember for District 4 didn’t vote.", failed.Text, StringComparison.Ordinal);

        await Do(Staff, Hearing, new HearingCommand.Strike(3));
        Assert.Equal($"An earlier notice was taken back: “{failed.Subject}”", Assert.Single(await Sent()).Subject);

        await Publish(SomeCommittee.Roll(Monday, 1, "Do pass.", 9, 2));
        var passed = Assert.Single(await Sent());
        Assert.Equal("Correction: AB 9001: Passed 9–2.", passed.Subject);
        Assert.Contains("Your Assemblymember for District 4 voted aye.", passed.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_is_taken_back_by_email_though_its_update_was_never_sent()
    {
        var (bill, mayor) = await OnCall();
        await Do(Staff, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.Failed, 2, 1, "")));
        var failed = Assert.Single(await Sent());
        await InboxOf(mayor).Choose(MailChoices.Usual with { QuietFrom = 8, QuietUntil = 12 });

        await Do(Staff, Hearing, new HearingCommand.Report(bill, new(MomentKind.ReconsiderationGranted, null, null, "")));
        await Do(Staff, Hearing, new HearingCommand.Strike(3));
        Assert.Empty(await Sent());
        Clock.Later = TimeSpan.FromHours(4);

        Assert.Equal($"An earlier notice was taken back: “{failed.Subject}”", Assert.Single(await Sent()).Subject);
    }

    [Fact]
    public async Task Results_of_one_hearing_that_wait_together_are_one_email()
    {
        var mayor = await Mayor("Davis", MailChoices.Usual with { QuietFrom = 8, QuietUntil = 12 });
        BillId[] bills = [await Bill(1), await Bill(2)];
        await Seat(bills);
        foreach (var bill in bills)
        {
            await Follow(mayor, bill);
            await Do(Staff, Hearing, new HearingCommand.Report(bill, new(MomentKind.Passed, 9, 2, "")));
        }

        Assert.Empty(await Sent());
        Clock.Later = TimeSpan.FromHours(4);

        Assert.Equal("Results of the December 28 Assembly Local Government hearing: 2 updates", Assert.Single(await Sent()).Subject);
    }

    [Fact]
    public async Task In_any_order_a_followers_last_email_is_what_the_hearing_told_last_and_none_comes_twice()
    {
        var stories = Enumerable.Range(0, Effort.Of(10, 100)).Select(seed => new HearingStory(seed, Monday)).ToList();
        await Seat(await Task.WhenAll(stories.Select(story => Bill(story.Seen.Number.Number))));
        foreach (var story in stories)
            await Follow(await Mayor(story.Bill.Value, MailChoices.Usual), story.Bill);
        var last = stories.ToDictionary(story => $"{story.Bill}@city.example", _ => "", StringComparer.OrdinalIgnoreCase);

        while (!stories.TrueForAll(story => story.IsPublished))
        {
            foreach (var story in stories.Concat(stories.Where(one => one.OneIn(2))))
                await Step(story);
            await CaughtUp();
            foreach (var mail in await Sent())
            {
                var words = mail.Subject.Replace("Correction: ", "", StringComparison.Ordinal);
                Assert.NotEqual(last[mail.To], words, StringComparer.Ordinal);
                last[mail.To] = words;
            }

            foreach (var bill in (await View()).Bills)
            {
                var (words, told) = (last[$"{bill.Bill}@city.example"], bill.LatestNews?.Outcome);
                var standing = words.StartsWith("An earlier notice was taken back", StringComparison.Ordinal) ? "" : words;
                Assert.Equal(told is null ? "" : $"{bill.Number}: {told.InWords()}.", standing);
            }
        }

        Assert.Equal(stories.Select(story => story.Truth), (await View()).Bills.Select(bill => bill.Outcome!.InWords()));
    }

    [Fact]
    public async Task On_call_an_official_is_offered_a_call_until_her_legislator_votes_and_the_official_roll_replaces_the_rooms()
    {
        var (bill, mayor) = await OnCall(Position.Oppose);
        using HttpClient davis = await Host.Browser(mayor), arcata = await Host.Browser(await Mayor("Arcata", MailChoices.Usual));

        var page = await davis.Read(Page);
        Assert.Equal(["5 more ayes pass it. The league opposes it.", "2 aye, 1 no, 9 to vote. 7 needed."],
            page.Says("#now :is(.meaning, .standing)"));
        Assert.Equal(["Aye", "Aye"], page.Says(".members.wants-no li:has([href$=yes]) b"));
        Assert.Equal(["AB 9001 is on call, and your Assemblymember for District 4 hasn’t voted yet."], page.Says("#own-votes b"));
        Assert.Equal(["Your Assemblymember for District 2 voted aye on AB 9001."], (await arcata.Read(Page)).Says("#own-votes p"));
        Assert.Equal(["Call the Capitol: (916) 555-0104", "I’m calling as Mayor of Davis about AB 9001. Please vote no."],
            (await davis.Read($"{Page}/call/{bill}")).Says(".dial a, main ol li:first-child"));

        using var watched = await HeardStream.Open(davis, $"{Page}/watch/events");
        await Do(Staff, Hearing, new HearingCommand.MarkVote(bill, 0, "4", Bills.Ballot.No));
        Assert.DoesNotContain("Call the office", await watched.Until("voted no on AB 9001"), StringComparison.Ordinal);
        Assert.Empty((await davis.Read($"{Page}/call/{bill}")).Says(".dial"));

        await Publish(SomeCommittee.Roll(Monday, 1, "Do pass.", 4, 3), SomeCommittee.Roll(Monday, 2, "Reconsideration.", 9, 0));
        Assert.Equal(["Failed; it needed 7. It may be voted on again", "official.", "4–3", "District 4 Aye"],
            (await davis.Read(Page)).Says("#now :is(.headline, .certainty, .figure), li.of-4"));
    }

    [Theory]
    [InlineData(Position.Support, "an aye", "with", "Thank", "Thank you for your vote on AB 9001.")]
    [InlineData(Position.Oppose, "a no", "against", "Write", "I had hoped for a different vote on AB 9001.")]
    public async Task The_card_offers_a_call_before_the_roll_and_a_note_beside_the_score_after_it(
        Position position, string vote, string side, string button, string note)
    {
        const string Legislator = "Assemblymember for District 4", About = $": {Legislator}, about AB 9001";
        var bill = await Bill(9001);
        await Take(bill, position);
        await Seat(bill);
        using HttpClient davis = await Host.Browser(await Mayor("Davis", MailChoices.Usual)), desk = await Host.Browser(Staff);

        var page = await davis.Read(Page);
        Assert.Equal([$"Your {Legislator} votes on AB 9001. Ask for {vote}.", $"Call the office{About}", "On the agenda: AB 9001"],
            page.Says("#now h2, #own-votes p > *"));
        var callPage = await davis.Read(page.QuerySelector("#own-votes a")!.GetAttribute("href")!);
        Assert.Equal("tel:+19165550104", callPage.QuerySelector(".dial a")!.GetAttribute("href"));
        Assert.Empty((await desk.Read(Page)).Says("#own-votes p"));

        await Publish(SomeCommittee.Roll(Monday, 1, "Do pass.", 9, 2));

        page = await davis.Read(Page);
        Assert.Equal([$"Your {Legislator} voted aye on AB 9001, {side} the league.", $"{button}{About}", "9 aye, 2 no, 1 didn’t vote."],
            page.Says("#now .standing, #own-votes p > *"));
        var written = await davis.Read(page.QuerySelector("#own-votes a")!.GetAttribute("href")!);
        Assert.Contains(note, written.QuerySelector("main textarea")!.OuterHtml, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_that_staff_have_not_confirmed_has_its_score_but_offers_no_note()
    {
        var (bill, mayor) = await OnCall(Position.Oppose);
        await Do(Staff, Hearing, new HearingCommand.MarkVote(bill, 0, "4", Bills.Ballot.No));
        var reporter = await Host.Join("reporter", "Committee clerk", null, Duty.Clerk);
        await Do(reporter, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.Failed, 2, 2, "")));
        using var davis = await Host.Browser(mayor);

        Assert.Equal(["Your Assemblymember for District 4 reportedly voted no on AB 9001.", "2 aye, 2 no, 8 didn’t vote."],
            (await davis.Read(Page)).Says("#now .standing, #own-votes p"));
        Assert.Empty((await davis.Read($"{Page}/note/{bill}")).Says("main textarea"));
    }

    [Fact]
    public async Task A_measure_on_the_ballot_offers_no_call_and_no_note()
    {
        var bill = await Bill(9001);
        await Take(bill, Position.Support);
        await Do(Staff, PositionId.Of(bill), new PositionCommand.PutOnBallot("Proposition 33"));
        await Seat(bill);
        using var davis = await Host.Browser(await Mayor("Davis", MailChoices.Usual));
        Assert.Equal(["Your Assemblymember for District 4 sits on this committee."], (await davis.Read(Page)).Says("#own-votes p"));

        await Publish(SomeCommittee.Roll(Monday, 1, "Do pass.", 9, 2));

        Assert.Equal(["Your Assemblymember for District 4 voted aye on AB 9001."], (await davis.Read(Page)).Says("#own-votes p"));
        Assert.Empty((await davis.Read($"{Page}/note/{bill}")).Says("main textarea"));
    }

    [Fact]
    public async Task Staff_name_a_reporter_and_paste_the_streams_link()
    {
        const string Link = "https://video.example/room-447", Save = "Save for Mon, Dec 28: Assembly Local Government";
        var (bill, colleague) = (await Bill(9001), await Host.Join("colleague", "Analyst", null, Duty.Staff));
        await Take(bill, Position.Support);
        await Seat(bill);
        using HttpClient desk = await Host.Browser(Staff), theirs = await Host.Browser(colleague);
        Assert.Contains("Assembly Local Government has no reporter", (await desk.Read("/")).Body!.TextContent, StringComparison.Ordinal);

        var list = await desk.Press(await desk.Read("/hearings/reporters"), Save, ("member", colleague.Value), ("video", Link));

        Assert.Equal(["Analyst will report."], list.Says("main .chip, main form > span"));
        Assert.Equal(Link, (await desk.Read(Page)).QuerySelector("#sitting a")!.GetAttribute("href"));
        Assert.DoesNotContain("no reporter", (await desk.Read("/")).Body!.TextContent, StringComparison.Ordinal);
        Assert.Contains("You report from Assembly Local", (await theirs.Read("/")).Body!.TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(8, 11, true)]   // Friday for Monday
    [InlineData(8, 12, false)]
    [InlineData(15, 19, true)]  // Friday for the Tuesday after a holiday
    [InlineData(12, 12, true)]
    [InlineData(13, 12, false)]
    public void Staff_are_asked_for_a_reporter_from_the_business_day_before(int today, int hearing, bool isAsked) =>
        Assert.Equal(isAsked, ReporterToDos.IsSoon(new(2027, 1, hearing), new(2027, 1, today)));

    [Fact]
    public async Task A_screen_reader_is_told_what_was_taken_back_and_not_the_report_before_it_again()
    {
        using var davis = await Host.Browser((await OnCall(Position.Watch)).Mayor);
        var last = Assert.Single((await View()).Bills, bill => bill.LastReport is not null).LastReport!;

        await Do(Staff, Hearing, new HearingCommand.Strike(last.Number));

        var announced = (await davis.Read(Page)).QuerySelectorAll("[data-says]").Select(part => part.GetAttribute("data-says"));
        Assert.Equal($"AB 9001: taken back: {HearingWords.Of(last.Moment)}.", string.Concat(announced));
    }

    [Fact]
    public async Task A_position_that_asks_for_no_vote_offers_no_call()
    {
        using var davis = await Host.Browser((await OnCall(Position.Watch)).Mayor);
        Assert.Equal(["Your Assemblymember for District 4 sits on this committee."], (await davis.Read(Page)).Says("#own-votes p"));
    }

    [Fact]
    public async Task A_confirmed_result_is_in_a_bills_changes_and_its_letters_until_it_is_undone()
    {
        const string Failed = "Failed 2–1; it needed 7 (confirmed by staff)";
        var (bill, mayor) = await OnCall();

        await Do(Staff, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.Failed, 2, 1, "")));
        Assert.All(await Sentences(), words => Assert.Contains(Failed, words, StringComparison.Ordinal));

        await Do(Staff, Hearing, new HearingCommand.Strike(3));
        Assert.All(await Sentences(), words => Assert.DoesNotContain("Failed", words, StringComparison.Ordinal));

        async Task<string[]> Sentences()
        {
            await CaughtUp();
            var hearings = Get<HearingQueries>();
            var watched = (await Changes.WatchedBill.Read([bill], await ViewerOf(mayor), Monday, Get<LiveTopics>(), hearings, default))[0];
            return
            [
                Changes.ChangeWords.Sentence(watched.Changes(Monday)[^1], watched.Bill),
                BillOutlook.Of(watched.Bill, (await hearings.Of(bill)).Rows, LegislativeCalendar.Empty, Clock.GetUtcNow()).Status.Words,
                LetterWay.Now(watched.Bill, Clock.GetUtcNow(), await hearings.Of(bill)).Words,
            ];
        }
    }

    [Fact]
    public async Task The_page_says_that_nobody_reports_until_staff_take_the_hearing()
    {
        var bill = await Bill(9001);
        await Take(bill, Position.Support);
        await Seat(bill);
        using var desk = await Host.Browser(Staff);
        const string Expected = "Official results are expected late tonight or tomorrow.";
        Assert.Equal([$"Nobody is reporting from the room. {Expected}"], (await desk.Read(Page)).Says("#source"));
        var list = await desk.Read("/hearings/reporters");
        Assert.Equal(["No reporter"], list.Says("main .chip"));

        list = await desk.Press(list, "I’ll report from Mon, Dec 28: Assembly Local Government");

        Assert.Equal(["You will report."], list.Says("main .chip, main form > span"));
        Assert.Equal(
            [$"League staff plan to report from the room. There is no report yet. {Expected}"], (await desk.Read(Page)).Says("#source"));
    }

    private async Task Step(HearingStory story)
    {
        Get<TokenBuckets>().Refill();
        if (!story.IsPublished && story.OneIn(4))
        {
            await Host.Do(story.Bill, story.NextExtract());
            await CaughtUp();
            return;
        }

        var command = story.NextInRoom((await View()).Find(story.Bill)!);
        await Host.Dispatcher.Execute(Caller.InProcess(Staff), Hearing, new($"{Guid.NewGuid():N}"), command);
    }

    private async Task<Viewer> ViewerOf(MemberId member) => new(member, (await Sessions.Presence.ProfileOf(Host.Grains, member))!);

    private async Task<HearingView> View() => (await Get<LiveTopics>().Read(Hearing, await ViewerOf(Staff))).View!;

    private Task Take(BillId bill, Position position) =>
        Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(position, "", ""), "Existing policy"));

    private async Task Seat(params IEnumerable<BillId> bills)
    {
        foreach (var command in SomeCommittee.Commands)
            await Host.Do(LegislatureId.California, command);
        await List(Hearing, SomeCommittee.Name, "8 a.m.", bills);
        await CaughtUp();
    }

    /// <summary>Districts 1 to 3 have voted on a bill that Davis's mayor follows.</summary>
    private async Task<(BillId Bill, MemberId Mayor)> OnCall(Position? position = null)
    {
        var (bill, mayor) = (await Bill(9001), await Mayor("Davis", MailChoices.Usual));
        if (position is { } taken)
            await Take(bill, taken);
        await Seat(bill);
        await Follow(mayor, bill);
        foreach (var mark in SomeCommittee.Marks(bill, 2, 1))
            await Do(Staff, Hearing, mark);
        await Do(Staff, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.OnCall, 2, 1, "")));
        await CaughtUp();
        return (bill, mayor);
    }

    private async Task Publish(params IEnumerable<RollCall> rolls)
    {
        await Host.Do(SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed with { RollCalls = [.. rolls] }));
        await CaughtUp();
    }
}
