using System.Net;
using System.Text.RegularExpressions;
using CalCities.Collab.Accounts;
using CalCities.Collab.Briefings.Emails;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Front;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace CalCities.Collab.Briefings;

/// <summary>Guests and members with nothing but their email, at a briefing with one place.</summary>
public sealed partial class BriefingPagesTests(BriefingPagesTests.MailingLeague league) : IClassFixture<BriefingPagesTests.MailingLeague>
{
    private static readonly int Year = TestClock.Now.Year + 2;

    private readonly BriefingId id = new($"{Guid.NewGuid():N}");

    private string Page => $"/briefings/{id}";

    [Fact]
    public async Task The_calendar_entry_follows_a_new_day_and_hour_and_says_when_it_is_canceled()
    {
        await Announce(id);
        using var guest = await Register("clerk");
        var first = await EntryIn("Registered");
        await league.Staff.Press(
            await league.Staff.Read($"/admin/briefings?id={id}"), "Save and announce", ("day", $"{Year}-01-11"), ("time", "14:00"));
        var moved = await EntryIn("Changed");
        await league.ByStaff(id, new BriefingCommand.CallOff("The bill died."));
        var canceled = await EntryIn("Canceled");

        Assert.Equal(("REQUEST", $"{Year}0110T180000Z"), (first["METHOD"], first["DTSTART"]));
        Assert.Equal((first["UID"], $"{Year}0111T220000Z"), (moved["UID"], moved["DTSTART"]));
        Assert.Equal((first["UID"], "CANCEL", "Canceled: Packaging"), (canceled["UID"], canceled["METHOD"], canceled["SUMMARY"]));
        Assert.Equal(["2", "3", "4"], new[] { first, moved, canceled }.Select(entry => entry["SEQUENCE"]));
    }

    [Fact]
    public async Task A_guest_gets_the_link_and_the_news_that_an_earlier_release_queued()
    {
        await Announce(id);
        using var browser = await Register("clerk");
        var address = $"clerk@{id}.example";
        var guest = AttendeeId.OfGuest(id, address).Value;

        await league.Host.QueueLegacy(guest, "briefing", address, "Your old link: Packaging", "Open this link.");
        await league.Host.QueueLegacy(guest, "briefing", address, "", $"{id} Moved");

        Assert.Equal("Open this link.", (await MailTo("clerk", "Your old link")).TextBody!.TrimEnd());
        Assert.StartsWith("The time or title of this briefing", (await MailTo("clerk", "Changed")).TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_guests_id_is_no_plain_hash_of_their_address_but_an_earlier_guest_keeps_theirs()
    {
        const string Address = "clerk@davis.example";
        var (reception, briefing) = (league.Host.Services.GetRequiredService<Reception>(), new BriefingId("earlier"));
        var plain = new AttendeeId("guest.dd4416af55048b86a8e5");
        Assert.NotEqual(plain, await reception.AttendeeAt(briefing, Address));

        await reception.KeepAddress(plain, Address);

        Assert.Equal(plain, await reception.AttendeeAt(briefing, Address));
    }

    [Fact]
    public void A_guests_email_belongs_to_no_member_and_has_the_id_that_earlier_releases_gave_it()
    {
        var mail = BriefingMails.About(new(42, id, new("guest.abc"), BriefingNews.Moved), "clerk@davis.example");

        Assert.Equal((null, "8f8d5a9ff00cb2028053f9fce30d512b"), (mail.Member?.Value, mail.Id));
    }

    [Fact, Everyday]
    public async Task A_place_given_up_from_the_email_goes_to_the_next_in_line_who_is_told()
    {
        await Announce(id);
        using var first = await Register("clerk");
        using var second = await Register("counsel");
        Assert.Contains("number 1 in line", (await MailTo("counsel", "Waiting list")).TextBody, StringComparison.Ordinal);

        var asked = await first.Read(LinkIn(await MailTo("clerk", "Registered"), "cancel"));
        Assert.Equal(["You are number 1 in line"], (await second.Read(Page)).Says("h2").Take(1));
        await first.Press(asked, "I can’t come");

        Assert.Equal(["You have a place"], (await second.Read(LinkIn(await MailTo("counsel", "You have a place")))).Says("h2").Take(1));
    }

    [Fact]
    public async Task A_pass_opens_the_video_for_one_with_a_place_and_nothing_else_in_the_hub()
    {
        await Announce(id);
        await Announce(new("another"));
        using var seated = await Register("clerk");
        using var waiting = await Register("counsel");
        var elsewhere = LinkIn(await MailTo("clerk", "Registered")).Replace(Page, "/briefings/another", StringComparison.Ordinal);

        Assert.Equal("https://video.example/secret", await Leads(seated, $"{Page}/video"));
        Assert.Equal(Page, await Leads(waiting, $"{Page}/video"));
        Assert.Equal(Page, await Leads(league.Anyone, $"{Page}/video"));
        Assert.Equal("/briefings/another?to=ask-again", await Leads(seated, elsewhere));
        foreach (var closed in new[] { "/bills", $"/admin{Page}", $"/admin{Page}/people.csv" })
            Assert.NotEqual(HttpStatusCode.OK, await seated.StatusOf(closed));
    }

    [Theory]
    [InlineData("treasurer", "suspended", true)]
    [InlineData("assessor", "suspended", false)]
    [InlineData("engineer", "readdressed", false)]
    [InlineData("auditor", "signed out", false)]
    public async Task A_members_link_opens_nothing_once_they_are_shut_out(string office, string how, bool toGuests)
    {
        var link = await LinkOfMember(office, toGuests);
        using var browser = await league.Host.Browser(null);
        await browser.Read(link);
        var room = await browser.Read($"{Page}/live");
        Assert.Equal("https://video.example/secret", await Leads(browser, $"{Page}/video"));

        await ShutOut(office, how);

        Assert.Equal(Page, await Leads(browser, $"{Page}/video"));
        Assert.Equal($"{Page}?to=ask-again", await Leads(browser, link));
        Assert.Equal(HttpStatusCode.NotFound, await browser.StatusOf($"{Page}/calendar.ics"));
        Assert.Empty((await browser.Read(Page)).Says("#own"));
        Assert.Empty((await browser.Read($"{Page}/live")).Says("#words"));
        using var events = await browser.Open($"{Page}/events");
        Assert.StartsWith("event: reload", await events.Text(), StringComparison.Ordinal);
        using var question = new FormUrlEncodedContent(room.QuerySelectorAll("#acts input")
            .ToDictionary(field => field.GetAttribute("name")!, field => field.GetAttribute("value"))
            .Append(new("do", "ask")).Append(new("words", "Who pays?")));
        using var asked = await browser.PostAsync($"{Page}/acts", question);
        Assert.Equal(BriefingRefusals.WhoAreYou.Sentence, await asked.Text());
    }

    [Theory]
    [InlineData("planner", "suspended")]
    [InlineData("librarian", "readdressed")]
    [InlineData("surveyor", "signed out")]
    public async Task A_room_that_is_open_by_a_members_link_closes_when_the_link_ends(string office, string how)
    {
        using var browser = await league.Host.Browser(null);
        await browser.Read(await LinkOfMember(office, toGuests: false));
        using var limit = new CancellationTokenSource(Effort.Patience);
        using var events = new StreamReader(await browser.GetStreamAsync($"{Page}/events", limit.Token));
        var presence = league.Host.Services.GetRequiredService<Presence>();
        await presence.AskAll(limit.Token);
        await league.ByStaff(id, new BriefingCommand.Share(new("Slides", "https://slides.example/")));
        while (!(await events.ReadLineAsync(limit.Token))!.Contains("slides.example", StringComparison.Ordinal))
            continue;

        await ShutOut(office, how);
        await presence.AskAll(limit.Token);

        Assert.EndsWith("event: reload\ndata:\n\n", await events.ReadToEndAsync(limit.Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_briefing_is_not_saved_with_an_impossible_day_or_a_picture_that_was_never_uploaded()
    {
        await Announce(id);
        var form = await league.Staff.Read($"/admin/briefings?id={id}");

        Assert.EndsWith(BriefingRefusals.BadTime.Sentence, await ErrorOf("day", "9999-12-31"), StringComparison.Ordinal);
        Assert.EndsWith(BriefingRefusals.BadClosing.Sentence, await ErrorOf("closes", "9999-12-31"), StringComparison.Ordinal);
        Assert.Equal($"picture: {BriefingRefusals.BadCover.Sentence}", await ErrorOf("cover", new string('a', 64)));

        async Task<string> ErrorOf(string field, string value) =>
            Assert.Single((await league.Staff.Press(form, "Save and announce", (field, value))).Errors());
    }

    [Fact]
    public async Task A_form_that_was_opened_for_someone_else_cancels_nothing()
    {
        await Announce(id);
        using var guest = await Register("clerk");
        var asked = await guest.Read(LinkIn(await MailTo("clerk", "Registered"), "cancel"));

        var page = await guest.Press(asked, "I can’t come", ("attendee", "guest.other"));

        Assert.Equal([BriefingRefusals.WhoAreYou.Sentence], page.Errors());
    }

    [Fact]
    public async Task A_suspended_member_gets_no_email_that_was_owed_and_no_new_link_and_the_page_does_not_tell()
    {
        await LinkOfMember("attorney", toGuests: true);
        var writer = league.Host.Services.GetServices<IMailWriter>().OfType<BriefingMailWriter>().Single();
        var (moved, address) = (new BriefingMail(new($"{id}"), new("attorney"), BriefingNews.Moved), $"attorney@{id}.example");
        Assert.NotNull(await writer.Write(moved));

        await ShutOut("attorney", "suspended");
        await Until(briefing => briefing.Confirmed == 0);
        using var browser = await league.Host.Browser(null);
        var answer = await browser.Press(await browser.Read(Page), "Email me my link", ("email", address));
        using var later = await Register("clerk");
        await MailTo("clerk", "Registered");

        var sent = league.Mails.GetFiles("*.eml").Select(file => MimeMessage.Load(file.FullName)).Where(mail => $"{mail.To}" == address);
        Assert.Equal(["Registered: Packaging"], sent.Select(mail => mail.Subject));
        Assert.Null(await writer.Write(moved));
        Assert.Contains($"Check your email at {address}", answer.Body!.TextContent, StringComparison.Ordinal);
        using var people = await league.Staff.Open($"/admin{Page}/people.csv");
        Assert.Contains(address, await people.Text(), StringComparison.Ordinal);
        using var withNeeds = await league.Staff.Open($"/admin{Page}/people.csv?needs=true");
        Assert.Contains(",Registered,License,", await people.Text(), StringComparison.Ordinal);
        Assert.Contains(",Registered,Needs,License,", await withNeeds.Text(), StringComparison.Ordinal);
    }

    private static async Task<string?> Leads(HttpClient browser, string address)
    {
        using var answer = await browser.Open(address);
        return answer.Headers.Location?.ToString();
    }

    private static string LinkIn(MimeMessage mail, string ending = "") => Regex.Match(mail.TextBody!, $@"/briefings/\S+{ending}").Value;

    private Task Announce(BriefingId briefing, bool toGuests = true)
    {
        var plan = SomeBriefings.At(new(Year, 1, 10, 18, 0, 0, default), places: 1);
        plan = plan with { Admission = plan.Admission with { TakesGuests = toGuests } };
        return league.ByStaff(briefing, new BriefingCommand.Announce(plan, 0));
    }

    /// <summary>A new member takes the place of a new briefing while signed in, and is told by email.</summary>
    private async Task<string> LinkOfMember(string office, bool toGuests)
    {
        await Announce(id, toGuests);
        using var signedIn = await league.Official(office);
        await league.Host.Services.GetRequiredService<IAccountBook>().Save([(new(office), $"{office}@{id}.example")]);
        await signedIn.Press(await signedIn.Read(Page), "Accept and register");
        return LinkIn(await MailTo(office, "Registered"));
    }

    private async Task ShutOut(string office, string how)
    {
        if (how == "suspended")
            await league.ByStaff(new MemberId(office), new MemberCommand.Suspend("Left office."));
        else if (how == "readdressed")
            await league.Host.Services.GetRequiredService<IAccountBook>().Save([(new(office), $"corrected@{id}.example")]);
        else
            (await league.Staff.Post("/admin/accounts", "AccountInput", ("do", "EndSessions"), ("member", office))).Dispose();
    }

    private async Task<HttpClient> Register(string office)
    {
        var browser = await league.Host.Browser(null);
        await browser.Press(await browser.Read(Page), "Email me my link", ("email", $"{office}@{id}.example"));
        var form = await browser.Read(LinkIn(await MailTo(office, "Your link")));
        await browser.Press(form, "Accept and register", ("name", office), ("organization", "Yolo County"));
        return browser;
    }

    private async Task<Dictionary<string, string>> EntryIn(string subject)
    {
        var entry = (await MailTo("clerk", subject)).BodyParts.OfType<TextPart>().First(one => one.ContentType.MediaSubtype == "calendar");
        return Regex.Matches(entry.Text, @"(?m)^([A-Z]+):([^\r\n]*)").DistinctBy(line => line.Groups[1].Value)
            .ToDictionary(line => line.Groups[1].Value, line => line.Groups[2].Value);
    }

    private async Task<MimeMessage> MailTo(string office, string subject)
    {
        using var limit = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (true)
        {
            await league.Host.Services.GetServices<IMailSource>().OfType<BriefingMailSource>().Single().QueueDue(limit.Token);
            var mails = league.Mails.GetFiles("*.eml").Select(file => MimeMessage.Load(file.FullName));
            if (mails.FirstOrDefault(one => $"{one.To} {one.Subject}" == $"{office}@{id}.example {subject}: Packaging") is { } found)
                return found;
            await poll.WaitForNextTickAsync(limit.Token);
        }
    }

    public sealed class MailingLeague : SmallLeague
    {
        public DirectoryInfo Mails { get; } = Directory.CreateTempSubdirectory("collab-mails-");

        protected override string[] Settings =>
            [$"--Mail:PickupFolder={Mails.FullName}", "--Mail:From=hub@league.example", "--Mail:Links=https://hub.example"];

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            Mails.Delete(recursive: true);
        }
    }
}
