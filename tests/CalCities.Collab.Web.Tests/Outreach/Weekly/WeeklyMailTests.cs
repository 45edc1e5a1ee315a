using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Accounts;
using CalCities.Collab.Alerts;
using CalCities.Collab.Articles;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Inbox;
using CalCities.Collab.Legislators;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using CalCities.Collab.Records;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Weekly;

/// <summary>The week that begins on December 28, 2026, and its email on January 4, through a real mail server.</summary>
public sealed class WeeklyMailTests : HearingMailSteps
{
    private const string Subject = "Street trees: grants";

    private static readonly HearingId Hearing = HearingId.Of(SomeCommittee.Code, Monday);

    [Fact]
    public async Task A_mayor_without_a_seat_reads_what_the_league_did_and_how_her_legislator_voted_by_email_and_on_Today()
    {
        var (davis, bill) = (await Mayor("Davis", MailChoices.Usual), await Bill(1));
        await Mayor("Fresno", MailChoices.Usual);
        await Take(bill);
        await Pass(bill);
        await Do(Staff, new ArticleId("trees"),
            new ArticleCommand.Publish(new(ArticleKind.News, "Cities plant trees", "A good year.", "Many.", null, null), 0));
        using var desk = await Host.Browser(Staff);
        var preview = await desk.Press(await desk.Read("/admin/week"), "Save and preview", ("text", "Happy <b>new</b> year."));
        var previewed = preview.QuerySelector("iframe")!.GetAttribute("srcdoc");
        Assert.Contains("Happy &lt;b&gt;new&lt;/b&gt; year.", previewed, StringComparison.Ordinal);
        using var phone = await Host.Browser(davis);
        Assert.Empty((await phone.Read("/week")).Says(".from-staff"));

        var mails = await NextMonday();

        Assert.Equal(["davis@city.example", "fresno@city.example"], mails.Select(mail => mail.To));
        Assert.Equal("This week at the league: 1 position taken", mails[0].Subject);
        Assert.StartsWith(
            $"""
            Monday, January 4, 2027
            This week at the league

            Happy <b>new</b> year.

            Positions the league took
            =========================

            AB 1: {Subject}
            League’s position: Support
            Staff, under existing policy, Dec 28, 2026
            https://hub.example/bills/{bill}

            What happened to the league’s bills
            ===================================

            AB 1: {Subject}
            League’s position: Support
            Dec 28, 2026: Assembly Local Government Committee: Passed 9–2 (confirmed by staff).
            Your Assemblymember for District 4 voted aye.
            https://hub.example/bills/{bill}

            News
            ====

            Cities plant trees
            A good year.
            https://hub.example/news/trees
            """, TextOf(mails[0]), StringComparison.Ordinal);
        Assert.DoesNotContain("District 4", mails[1].Text, StringComparison.Ordinal);
        using var later = await Host.Browser(davis);
        var card = (await later.Read("/")).QuerySelector(".league-week")!;
        var onToday = card.Says(".from-staff, h3, li b, li .fact");
        Assert.Equal(10, onToday.Length);
        Assert.All(onToday, words => Assert.Contains(words, mails[0].Text, StringComparison.Ordinal));

        Clock.Later = TimeSpan.FromDays(8);
        Assert.Empty(await Sent());
        Clock.Later = TimeSpan.FromDays(14);
        Assert.Empty(await Sent());
    }

    [Fact]
    public async Task Staff_s_paragraph_has_a_post_s_links_and_bold_words_in_the_preview_the_email_and_the_hub()
    {
        const string Typed = "Book at www.example.org/hotel by Friday.\nRead [our guide](https://example.org/guide) and **vote**.";
        var davis = await Mayor("Davis", MailChoices.Usual);
        using var desk = await Host.Browser(Staff);
        var preview = await desk.Press(await desk.Read("/admin/week"), "Save and preview", ("text", Typed));

        var mail = Assert.Single(await NextMonday());

        using var phone = await Host.Browser(davis);
        var parser = new HtmlParser();
        using var previewed = await parser.ParseDocumentAsync(preview.QuerySelector("iframe")!.GetAttribute("srcdoc")!);
        using var sent = await parser.ParseDocumentAsync(mail.Message.HtmlBody!);
        IParentNode[] places = [previewed, sent, await phone.Read("/"), await phone.Read("/week")];
        Assert.All(places.Select(place => place.QuerySelector(".from-staff") ?? place.QuerySelector(".words")!), paragraph =>
        {
            Assert.Equal(["www.example.org/hotel", "our guide", "vote"], paragraph.Says("a, strong"));
            Assert.Equal("https://example.org/guide", paragraph.QuerySelectorAll("a")[1].GetAttribute("href"));
        });
        Assert.Contains(Typed, TextOf(mail), StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_has_the_three_most_urgent_things_to_do_each_with_its_link_from_Today()
    {
        var davis = await Mayor("Davis", MailChoices.Usual);
        foreach (var number in Enumerable.Range(1, 4))
        {
            var bill = await Bill(number);
            await Take(bill);
            var due = Clock.GetUtcNow().AddDays(13 - number);
            await Do(Staff, AlertId.Of(bill), new AlertCommand.Call("Call your senator.", due, ["Davis"], [new(davis, "")]));
        }

        var mail = Assert.Single(await NextMonday());

        Assert.Equal("This week at the league: 4 positions taken, 3 things to do", mail.Subject);
        using var phone = await Host.Browser(davis);
        var onToday = (await phone.Read("/")).QuerySelectorAll(".queue li a.btn").Select(link => link.GetAttribute("href"));
        var links = TextOf(mail).Split("Positions the league took")[0].Split('\n')
            .Where(line => line.StartsWith("https://", StringComparison.Ordinal))
            .Select(line => Uri.UnescapeDataString(line["https://hub.example".Length..].Replace("/go?to=", "", StringComparison.Ordinal)));
        Assert.Equal(onToday.Take(3), links, StringComparer.Ordinal);
    }

    [Fact]
    public async Task One_press_stops_it_even_if_it_is_queued_and_the_settings_bring_it_back()
    {
        var davis = await Mayor("Davis", MailChoices.Usual);
        await Mayor("Biggs", MailPreset.Least.ApplyTo(MailChoices.Usual));
        foreach (var week in new[] { 7, 14, 21 })
            await Do(Staff, WeeklyId.League, new WeeklyCommand.WriteParagraph(Monday.AddDays(week), "Hello."));
        var mail = Assert.Single(await NextMonday());
        await InboxOf(davis).Choose(MailChoices.Usual with { DigestHour = 12 });
        Clock.Later = TimeSpan.FromDays(14);
        Assert.Empty(await Sent());

        using var anyone = await Host.Browser(null);
        var stop = new Uri(mail.Message.Headers["List-Unsubscribe"]!.Trim(' ', '<', '>')).PathAndQuery;
        using var click = new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")]);
        using var answer = await anyone.PostAsync(new Uri(stop, UriKind.Relative), click, Xunit.TestContext.Current.CancellationToken);

        Assert.True(await InboxOf(davis).Choices() is { WantsWeekly: false, HasDigest: true });
        Clock.Later += TimeSpan.FromHours(4);
        Assert.Empty(await Sent());
        using var phone = await Host.Browser(davis);
        await phone.Press(await phone.Read("/me/notices"), "Save", ("weekly", "true"));
        Clock.Later = TimeSpan.FromDays(21) + TimeSpan.FromHours(4);
        Assert.Equal("davis@city.example", Assert.Single(await Sent()).To);
    }

    [Fact]
    public async Task It_names_her_groups_meetings_but_no_other_group_s_and_never_a_private_caucus()
    {
        var (eq, rt, caucus) = (new GroupId("eq"), new GroupId("rt"), new GroupId("latino"));
        await Host.Do(eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        await Host.Do(rt, new GroupCommand.Found("Revenue and Taxation", GroupKind.PolicyCommittee, ""));
        await Host.Do(caucus, new GroupCommand.Found("Latino Caucus", GroupKind.Caucus, ""));
        var chair = await Host.Join("chair", "Mayor", "Colma", Duty.None, (eq, Role.Chair), (caucus, Role.Chair));
        await Get<IAccountBook>().Save([(chair, "chair@city.example")]);
        await Get<AccountDirectory>().NoteSignedIn(chair, TestClock.Now);
        var other = await Host.Join("other", "Mayor", "Biggs", Duty.None, (rt, Role.Chair));
        await CaughtUp();
        foreach (var (group, by) in new[] { (eq, chair), (rt, other), (caucus, chair) })
        {
            await Do(by, new MeetingId($"{group}-january"), new MeetingCommand.Schedule(
                group, $"January in {group}", false, Clock.GetUtcNow().AddDays(10), new("1400 K Street", "", "", "", false)));
        }

        Assert.Empty(await NextMonday());
        await Do(Staff, WeeklyId.League, new WeeklyCommand.WriteParagraph(Monday.AddDays(7), "Hello."));
        var mail = await Get<MailPreview>().Write("", new WeeklyMail(chair, Monday.AddDays(7)));

        Assert.Contains("January in eq", mail!.Text, StringComparison.Ordinal);
        Assert.DoesNotMatch("(?i)latino|January in rt", mail.Text + mail.Html);
    }

    [Fact]
    public async Task A_list_of_hearings_that_the_last_release_queued_goes_as_the_week_s_one_email()
    {
        var davis = await Mayor("Davis", MailChoices.Usual with { WeeklyHearings = "mine" });
        await Do(Staff, WeeklyId.League, new WeeklyCommand.WriteParagraph(Monday.AddDays(7), "Hello."));
        await Get<IOutbox>().Send(
            new(davis, "weekly-hearings", "davis@city.example", new ReleasedMail(davis, Monday.AddDays(7)), DateTimeOffset.MaxValue)
            {
                Id = OutgoingMail.IdOf("weekly-hearings/davis/2027-01-04"),
                NotBefore = Clock.GetUtcNow().AddDays(6),
            });
        Clock.Later = TimeSpan.FromDays(6.5);
        Assert.Equal("This week at the league: January 4, 2027", Assert.Single(await Sent()).Subject);

        Assert.Empty(await NextMonday());
    }

    [Fact]
    public async Task A_Board_decision_that_staff_enter_reaches_those_who_debated_the_bill_and_so_does_taking_it_back()
    {
        const string Taken = "The league took a position on AB 1.";
        var (eq, bill, thread) = (new GroupId("eq"), await Bill(1), new ThreadId("trees"));
        await Host.Do(eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        await Host.Do(GroupId.Board, new GroupCommand.Found("Board of Directors", GroupKind.Board, ""));
        var debater = await Host.Join("debater", "Mayor", "Colma", Duty.None, (eq, Role.Member));
        await Get<IAccountBook>().Save([(debater, "debater@city.example")]);
        await Get<AccountDirectory>().NoteSignedIn(debater, TestClock.Now);
        await Mayor("Davis", MailChoices.Usual);
        await CaughtUp();
        await Do(debater, thread, new ThreadCommand.Open(eq, bill, "Trees", Readers.AllMembers));
        await Do(debater, thread, new ThreadCommand.Post(new("p1"), null, null, Stance.None, "We need this.", []));
        await CaughtUp();
        await InboxOf(debater).MarkAllRead(await Get<RecordQueries>().Head(default));

        var print = SomeBills.Observed.Versions!.Value[0].Id;
        await Do(Staff, PositionId.Of(bill), new PositionCommand.EnterDecision(
            GroupId.Board, new(Position.Support, "", ""), Monday, print, "Minutes, p. 2", ForBoard: false));
        Clock.Later = TimeSpan.FromDays(1);
        Assert.Equal([("debater@city.example", Taken)], (await Sent()).Select(mail => (mail.To, mail.Subject)));

        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeBackEntry(1, "The wrong bill."));
        Clock.Later = TimeSpan.FromDays(2);
        Assert.Equal($"An earlier notice was taken back: “{Taken}”", Assert.Single(await Sent()).Subject);
        Assert.Empty(await NextMonday());
    }

    private static string TextOf(ReceivedMail mail) => mail.Text.ReplaceLineEndings("\n");

    /// <summary>The weekly emails alone.</summary>
    private async Task<ReceivedMail[]> NextMonday()
    {
        await Sent();
        Clock.Later = TimeSpan.FromDays(7);
        return [.. (await Sent()).Where(mail => mail.Subject.StartsWith(LeagueWeek.Title, StringComparison.Ordinal))];
    }

    private Task Take(BillId bill) =>
        Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "Urban forests, p. 4"));

    private async Task Pass(BillId bill)
    {
        foreach (var command in SomeCommittee.Commands)
            await Host.Do(LegislatureId.California, command);
        await List(Hearing, SomeCommittee.Name, "8 a.m.", bill);
        await CaughtUp();
        foreach (var mark in SomeCommittee.Marks(bill, 9, 2))
            await Do(Staff, Hearing, mark);
        await Do(Staff, Hearing, new HearingCommand.ReportRoll(bill, 0, new(MomentKind.Passed, 9, 2, "")));
    }

    [MailType("hearings.week.v1")]
    private sealed record ReleasedMail(MemberId Member, DateOnly Monday) : IMailMessage;
}
