using CalCities.Collab.Accounts;
using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Front;
using CalCities.Collab.Hearings;
using CalCities.Collab.Inbox;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Sessions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.CityActions;

/// <summary>Davis has recorded its own position on a bill that the league opposes. Woodland has the same legislator.</summary>
public sealed class OwnPositionTests : HearingMailSteps
{
    private const string Legislator = "Assemblymember for District 4";
    private const string Differs = "\"cityPosition\":\"Support\"";

    private static readonly HearingId Hearing = HearingId.Of(SomeCommittee.Code, Monday);
    private static readonly PositionFact Opposed = new("AB 9001", new(Position.Oppose, "", ""), null, "");

    private BillId bill;
    private MemberId mayor;

    [Fact]
    public async Task The_email_and_the_to_do_speak_for_her_city_and_staff_learn_of_it_only_from_her_call()
    {
        await Record(Position.Support);
        await AskForCalls();
        using HttpClient davis = await Host.Browser(mayor), staff = await Host.Browser(Staff);

        var mail = Assert.Single(await Sent()).Text;
        Assert.Contains("Your city’s position: Support. The league’s position: Oppose.", mail, StringComparison.Ordinal);
        Assert.Contains("Please vote yes.", mail, StringComparison.Ordinal);
        Assert.All(["vote no", "Ask for a no", "Trees cost"], words => Assert.DoesNotContain(words, mail, StringComparison.Ordinal));
        var toDo = (await davis.Read("/inbox")).QuerySelector(".queue")!.TextContent;
        Assert.Contains("Your city’s position: Support.", toDo, StringComparison.Ordinal);
        Assert.DoesNotContain("Ask for a no", toDo, StringComparison.Ordinal);
        Assert.DoesNotContain("▼", toDo, StringComparison.Ordinal);
        Assert.Equal(["1", "0", "0", "0", "0"], (await staff.Read($"/alerts/{bill}")).Says(".answers td"));
        Assert.Contains(Differs, await AskApi(mayor, "alerts"), StringComparison.Ordinal);
        Assert.DoesNotContain(Differs, await AskApi(Staff, $"alerts/{bill}"), StringComparison.Ordinal);

        await Do(mayor, AlertId.Of(bill), new AlertCommand.ReportCall(1, new("4"), Heard.Undecided, ""));

        Assert.Equal(["1", "0", "0", "0", "0", "1"], (await staff.Read($"/alerts/{bill}")).Says(".answers td"));
        Assert.Contains(Differs, await AskApi(Staff, $"alerts/{bill}"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "The league asks you to call Assemblymember for District 4 about AB 9001.", "Call about AB 9001")]
    [InlineData(false, "The league asks you to act on AB 9001 and report back.", "Act on AB 9001")]
    public async Task Staffs_subject_and_words_reach_only_cities_that_agree(bool isCall, string sentence, string title)
    {
        const string Subject = "Please vote no on AB 9001";
        await Record(Position.Support);
        var other = await Mayor("Woodland", MailChoices.Usual);
        var call = CallTo(isCall, mayor, other) with { Subject = Subject };

        await Do(Staff, AlertId.Of(bill), call);

        Assert.Equal([sentence, Subject], (await Sent()).Select(mail => mail.Subject));
        using var davis = await Host.Browser(mayor);
        using var woodland = await Host.Browser(other);
        Assert.Equal([title], (await davis.Read($"/alerts/{bill}")).Says("#alert-1"));
        Assert.Equal([title], (await davis.Read($"/bills/{bill}")).Says("#alerts + ul a"));
        Assert.Equal([Subject], (await woodland.Read($"/alerts/{bill}")).Says("#alert-1"));
        Assert.Equal([Subject], (await woodland.Read($"/bills/{bill}")).Says("#alerts + ul a"));
    }

    [Fact]
    public async Task A_call_that_was_stored_without_her_citys_position_counts_for_neither()
    {
        await Record(Position.Support);
        await AskForCalls();

        await AnswerWithoutPosition(new AlertCommand.ReportCall(1, new("4"), Heard.Undecided, ""));

        using var staff = await Host.Browser(Staff);
        var page = await staff.Read($"/alerts/{bill}");
        Assert.Equal(["1", "0", "0", "0", "0", "1"], page.Says(".answers td"));
        Assert.Equal(["Position not recorded"], page.Says(".answers thead th:last-child"));
        Assert.Contains("\"cityPosition\":\"Unknown\"", await AskApi(Staff, $"alerts/{bill}"), StringComparison.Ordinal);
        var record = await Get<CityActionQueries>().On(bill, TestContext.Current.CancellationToken);
        Assert.Empty(record.Contacts(Opposed, []));
        Assert.Empty(record.Disagreeing(Opposed, []));
    }

    [Fact]
    public async Task Such_a_call_still_counts_for_neither_when_she_takes_back_a_later_one()
    {
        await Record(Position.Support);
        var asked = new AskedMember(mayor, "") { Calls = [new(new("4"), Legislator), new(new("5"), "Another")] };
        await Do(Staff, AlertId.Of(bill), CallTo(isCall: true, mayor) with { Members = [asked] });
        await AnswerWithoutPosition(new AlertCommand.ReportCall(1, new("4"), Heard.Undecided, ""));
        Clock.Later += TimeSpan.FromMinutes(1);
        await AnswerWithoutPosition(new AlertCommand.ReportCall(1, new("5"), Heard.Undecided, ""));

        await Do(mayor, AlertId.Of(bill), new AlertCommand.TakeBackCall(1, new("5")));

        await CaughtUp();
        Assert.Contains("\"cityPosition\":\"Unknown\"", await AskApi(Staff, $"alerts/{bill}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_letter_that_was_stored_without_her_citys_position_counts_for_the_one_that_it_had_then()
    {
        await Record(Position.Support);
        await Do(Staff, AlertId.Of(bill), CallTo(isCall: false, mayor));

        await AnswerWithoutPosition(new AlertCommand.Answer(1, AlertAnswer.LetterSent));

        using var staff = await Host.Browser(Staff);
        Assert.Equal(["1", "0", "0", "0", "0", "1"], (await staff.Read($"/alerts/{bill}")).Says(".answers td"));
        Assert.Contains(Differs, await AskApi(Staff, $"alerts/{bill}"), StringComparison.Ordinal);
        var record = await Get<CityActionQueries>().On(bill, TestContext.Current.CancellationToken);
        Assert.Empty(record.Wrote(Opposed, []));
        Assert.Equal(Position.Support, record.Disagreeing(Opposed, [])[new("davis")].Words.Position);
    }

    [Fact]
    public async Task A_call_for_the_league_still_counts_if_her_city_later_disagrees_and_she_adds_a_note()
    {
        await Record(Position.Support);
        var letters = CityLettersId.Of(new("davis"), bill);
        await Do(mayor, letters, new LetterCommand.Rejoin());
        await AskForCalls();
        Clock.Later += TimeSpan.FromMinutes(1);
        await Do(mayor, AlertId.Of(bill), new AlertCommand.ReportCall(1, new("4"), Heard.NotSaid, ""));
        await Do(mayor, letters, StandApart(Position.Support));
        Clock.Later += TimeSpan.FromMinutes(1);

        await Do(mayor, AlertId.Of(bill), new AlertCommand.ReportCall(1, new("4"), Heard.Undecided, ""));

        await CaughtUp();
        var record = await Get<CityActionQueries>().On(bill, TestContext.Current.CancellationToken);
        Assert.Single(record.Contacts(Opposed, []));
    }

    [Fact]
    public async Task The_bills_page_has_her_citys_position_for_its_officials_and_leads_to_the_open_form()
    {
        await Record(Position.Support);
        using var davis = await Host.Browser(mayor);
        using var woodland = await Host.Browser(await Mayor("Woodland", MailChoices.Usual));

        var page = await davis.Read($"/bills/{bill}");

        Assert.Equal(["Your city’s position: Support."], page.Says(".own-position b"));
        Assert.Empty((await woodland.Read($"/bills/{bill}")).Says(".own-position"));
        var form = await davis.Read(page.QuerySelector(".own-position a")!.GetAttribute("href")!);
        Assert.Equal(["Update it"], form.Says("#own ~ details[open] summary"));
        Assert.Empty((await davis.Read($"/letters/{bill}")).Says("#own ~ details[open] summary"));
    }

    [Fact]
    public async Task The_league_clerks_copy_of_a_call_leaves_out_a_position_that_no_letter_has_sent()
    {
        await Record(Position.Support);
        await AskForCalls();
        await Do(mayor, AlertId.Of(bill), new AlertCommand.ReportCall(1, new("4"), Heard.Undecided, ""));
        using var davis = await Host.Browser(mayor);
        using var clerk = await Host.Browser(await Host.Join("league-clerk", "Clerk", null, Duty.Clerk));

        var hers = (await Records.RecordFiles.Download(davis, "/me/record"))["events.json"];
        var clerks = (await Records.RecordFiles.Download(clerk, "/cities/davis/record"))["events.json"];

        Assert.Contains("\"own\"", hers, StringComparison.Ordinal);
        Assert.Contains("alerts.call-reported.v1", clerks, StringComparison.Ordinal);
        Assert.DoesNotContain("\"own\"", clerks, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_neutral_city_is_asked_for_no_call_until_it_takes_the_leagues_position_again()
    {
        await Record(Position.Neutral);
        await AskForCalls();
        using var davis = await Host.Browser(mayor);

        Assert.DoesNotContain("What to say", Assert.Single(await Sent()).Text, StringComparison.Ordinal);
        Assert.Empty((await davis.Read($"/alerts/{bill}")).Says(".call"));
        Assert.Empty((await davis.Read("/inbox")).Says(".queue a.btn[href*='#alert-1']"));
        Assert.Empty((await davis.Read($"/hearings/{Hearing}")).Says("#own-votes a"));

        await Do(mayor, CityLettersId.Of(new("davis"), bill), new LetterCommand.Rejoin());

        Assert.Equal(["I’m calling as Mayor of Davis about AB 9001. Please vote no.", "Trees cost."],
            (await davis.Read($"/alerts/{bill}")).Says(".call ol li"));
    }

    [Fact]
    public async Task At_the_hearing_each_city_calls_and_thanks_for_its_own_position()
    {
        await Record(Position.Support);
        using var davis = await Host.Browser(mayor);
        using var woodland = await Host.Browser(await Mayor("Woodland", MailChoices.Usual));
        Assert.Equal($"Your {Legislator} votes on AB 9001. Ask for an aye.", await Line(davis));
        Assert.Equal($"Your {Legislator} votes on AB 9001. Ask for a no.", await Line(woodland));

        foreach (var mark in SomeCommittee.Marks(bill, ayes: 9, noes: 2))
            await Do(Staff, Hearing, mark);
        await Do(Staff, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.Passed, 9, 2, "")));
        await CaughtUp();

        Assert.Equal($"Your {Legislator} voted aye on AB 9001, with your city.", await Line(davis));
        Assert.Equal($"Your {Legislator} voted aye on AB 9001, against the league.", await Line(woodland));
        var note = (await davis.Read($"/hearings/{Hearing}/note/{bill}")).QuerySelector("main textarea")!.OuterHtml;
        Assert.Contains("Thank you for your vote on AB 9001.", note, StringComparison.Ordinal);

        static async Task<string> Line(HttpClient browser) => (await browser.Read($"/hearings/{Hearing}")).Says("#own-votes b").Single();
    }

    private async Task Record(Position position)
    {
        bill = await Bill(9001);
        mayor = await Mayor("Davis", MailChoices.Usual);
        foreach (var command in SomeCommittee.Commands)
            await Host.Do(LegislatureId.California, command);
        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Oppose, "", ""), "Existing policy"));
        await List(Hearing, SomeCommittee.Name, "Upon adjournment", bill);
        await Do(mayor, CityLettersId.Of(new("davis"), bill), StandApart(position));
        await Sent();
    }

    private static LetterCommand.StandApart StandApart(Position position) =>
        new(new(position, "", ""), new(AuthorityKind.Council, new(2025, 1, 21)));

    /// <summary>As early releases did, it tells the alert nothing of the city.</summary>
    private async Task AnswerWithoutPosition(AlertCommand answer)
    {
        var by = new Actor.Person(mayor, (await Presence.ProfileOf(Host.Grains, mayor))!);
        var alerts = Host.Grains.GetGrain<IAlertGrain>(AlertId.Of(bill).Stream.Key);
        Assert.IsType<Outcome.Recorded>(await alerts.Execute(new($"early-{Guid.NewGuid():N}"), answer, by, []));
        await CaughtUp();
    }

    private async Task<string> AskApi(MemberId member, string path)
    {
        var token = await Host.Grains.GetGrain<ITokenGrain>(member.Value).Make("A test", false, TestClock.Now.AddDays(1));
        using var program = await Host.Browser(null);
        program.DefaultRequestHeaders.Authorization = new("Bearer", token.Secret);
        return await program.GetStringAsync($"/api/v1/{path}");
    }

    private Task AskForCalls() => Do(Staff, AlertId.Of(bill), CallTo(isCall: true, mayor));

    private static AlertCommand.Call CallTo(bool isCall, params MemberId[] members)
    {
        ImmutableArray<CallTarget>? targets = isCall ? [new(new("4"), Legislator)] : null;
        var asked = members.Select(member => new AskedMember(member, "") { Calls = targets });
        return new("Ask for a no.", California.At(Monday, new(23, 0)), ["Davis"], [.. asked])
        {
            Script = isCall ? new(SomeCommittee.Code, "Assembly Local Government Committee", "Trees cost.") : null,
        };
    }
}
